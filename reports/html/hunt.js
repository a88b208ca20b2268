"use strict";
// hunt.html is complete without scripts, except for the plot of its growth.

// `points` are [runs, features]; `failures` are the runs that found a new kind.
const growth = JSON.parse(byId("growth-data").textContent);

function drawGrowth() {
  const title = "Features reached", rows = growth.points;
  if (!rows.length) return;
  const canvas = element("div", {class: "canvas"});
  byId("plots").append(element("div", {class: "plot"}, element("h3", {}, title), canvas));
  const style = plotStyle({colors: [color("leader")], fillGraph: true, strokeWidth: 2,
                           pointSize: 3});
  style.axes.x = {valueFormatter: (run) => `run ${grouped(run)}`,
                  axisLabelFormatter: (run) => axisNumber(run, {})};
  style.axes.y.axisLabelWidth = 56;
  new Dygraph(canvas, rows, {
    ...style, labels: ["run", title], legend: "follow", interactionModel: {}, rightGap: 16,
    dateWindow: [0, 1.02 * Math.max(rows.at(-1)[0], 1)], drawPoints: rows.length === 1,
    underlayCallback: (context, area, graph) => {
      context.fillStyle = color("bad");
      for (const run of growth.failures) context.fillRect(graph.toDomXCoord(run), area.y, 1, area.h);
    }});
}

completeStaticPage(() => {
  byId("plots")?.replaceChildren();
  drawGrowth();
});
