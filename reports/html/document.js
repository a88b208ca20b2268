"use strict";
// The page of a Document is complete without scripts. They add the theme, the buttons that copy,
// and a plot in the place of each table of points.

const plotted = [...document.querySelectorAll(".plot")].map((place) => {
  const [labels, ...rows] = [...place.querySelectorAll("tr")].map((row) =>
    [...row.cells].map((cell) => cell.textContent));
  // The x value of a category is its place.
  const names = rows.map(([name]) => name);
  const points = rows.map(([, ...values], step) =>
    [step, ...values.map((text) => (text ? Number(text) : null))]);
  return {place, labels, names, points};
});

// Dygraphs inserts labels as markup.
const asMarkup = (text) => element("span", {}, text).innerHTML;

function drawDocumentPlot({place, labels, names, points}) {
  const canvas = element("div", {class: "canvas"});
  const lines = labels.slice(1);
  const {series, samples} = seriesStyles(lines.map(asMarkup), LINE_HUES);
  place.replaceChildren(element("ul", {class: "legend"},
    lines.length > 1 ? lines.map((name, line) => legendItem(samples[line], name)) : ""), canvas);
  const style = plotStyle({series, strokeWidth: 2, pointSize: 3});
  const title = asMarkup(labels[0]);
  style.axes.x = {valueFormatter: (x) => `${title} ${asMarkup(names[x])}`, axisLabelWidth: 90,
                  ticker: () => names.map((name, step) => ({v: step, label: asMarkup(name)}))};
  style.axes.y.axisLabelWidth = 56;
  style.axes.y.axisLabelFormatter = (value) => measured(value);
  new Dygraph(canvas, points, {...style, labels: labels.map(asMarkup), xlabel: title,
                               legend: "follow", rightGap: 16, interactionModel: {},
                               drawPoints: points.length < 30, xRangePad: 40});
}

const drawDocumentPlots = () => plotted.forEach(drawDocumentPlot);

chooseTheme(drawDocumentPlots);
document.title = document.querySelector("h1").textContent;
addCopyButtons(document);
// A plot in a collapsed section has no size until the section is opened.
document.addEventListener("toggle", drawDocumentPlots, true);
// A link to a collapsed section opens it.
const openSection = (hash) => byId(hash.slice(1))?.closest("details")?.setAttribute("open", "");
document.addEventListener("click", (event) => openSection(event.target.hash ?? ""));
openSection(location.hash);
