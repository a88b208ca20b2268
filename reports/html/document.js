"use strict";
// The page of a Document is complete without scripts. They add the theme, the buttons that copy,
// and a plot in the place of each table of points.

const plotted = [...document.querySelectorAll(".plot")].map((place) => {
  const [labels, ...rows] = [...place.querySelectorAll("tr")].map((row) =>
    [...row.cells].map((cell) => cell.textContent));
  return {place, labels, rows: rows.map((row) => row.map((text) => (text ? Number(text) : null)))};
});

function drawDocumentPlots() {
  const colors = ["leader", "bad", "good", "group", "unsure", "out-of-sync"].map(color);
  for (const {place, labels, rows} of plotted) {
    const canvas = element("div", {class: "canvas"});
    place.replaceChildren(canvas);
    const style = plotStyle({colors, strokeWidth: 2, pointSize: 3});
    style.axes.x = {valueFormatter: (x) => `${labels[0]} ${grouped(x)}`,
                    axisLabelFormatter: (x) => axisNumber(x, {})};
    style.axes.y.axisLabelWidth = 56;
    new Dygraph(canvas, rows, {...style, labels, xlabel: labels[0], legend: "follow", rightGap: 16,
                               interactionModel: {}, drawPoints: rows.length < 30, xRangePad: 8});
  }
}

chooseTheme(drawDocumentPlots);
document.title = document.querySelector("h1").textContent;
addCopyButtons(document);
// A plot in a collapsed section has no size until the section is opened.
document.addEventListener("toggle", drawDocumentPlots, true);
