"use strict";
// sweep.html: each figure against the first key, with a line for each combination of the others.

const sweep = JSON.parse(byId("sweep").textContent);
const FIGURES = {
  acknowledged_per_s: "Records acknowledged in a second",
  processed_per_s: "Records read in a second",
  send_median_ms: "Latency of sends, median, in milliseconds",
  send_p99_ms: "Latency of sends, 99 %, in milliseconds",
  end_to_end_p99_ms: "Latency from end to end, 99 %, in milliseconds",
  outage_ms: "Longest outage of a client, in milliseconds",
  failed: "Sends that were not acknowledged",
  lost: "Lost records",
};
// The value of the first key changes fastest, so the runs of a line follow each other.
const steps = [...new Set(sweep.runs.map((run) => run.values[0]))];
const lines = Array.from({length: sweep.runs.length / steps.length}, (_, line) =>
  sweep.runs.slice(line * steps.length, (line + 1) * steps.length));
const nameOf = ([run]) =>
  run.values.map((value, i) => `${sweep.keys[i]}=${value}`).slice(1).join(" ");
// Dygraphs inserts labels as markup.
const asMarkup = (text) => element("span", {}, text).innerHTML;
const shown = (value) => value < 100 ? String(+value.toPrecision(3)) : grouped(value);

function drawFigure(key, colors) {
  const canvas = element("div", {class: "canvas"});
  byId("plots").append(element("div", {class: "plot"}, element("h3", {}, FIGURES[key]), canvas));
  const rows = steps.map((_, step) => [step, ...lines.map((runs) => runs[step][key])]);
  new Dygraph(canvas, rows, {
    labels: ["step", ...lines.map((runs) => asMarkup(runs[0].values.slice(1).join(" ")) || key)],
    colors, drawPoints: true, pointSize: 3, strokeWidth: 1.5, includeZero: true, xRangePad: 50,
    gridLineColor: color("line"), axisLineColor: color("faint"), interactionModel: {},
    axes: {x: {ticker: () => steps.map((value, step) => ({v: step, label: asMarkup(value)})),
               valueFormatter: (step) => asMarkup(steps[step]), axisLabelWidth: 90},
           y: {axisLabelWidth: 70, axisLabelFormatter: shown, valueFormatter: shown}}});
}

byId("title").textContent = `Runs of ${sweep.scenario}, by ${sweep.keys[0]}`;
byId("runs").append(...sweep.runs.map((run) => element("tr", {},
  element("td", {class: "status"}, run.verdict),
  element("td", {}, element("code", {}, run.reproduce), element("div", {}, run.reason)),
  element("td", {}, copyButton(run.reproduce)))));
chooseTheme(() => {
  const hues = ["leader", "bad", "good", "group", "unsure", "in-sync", "quiet"].map(color);
  byId("lines").replaceChildren(...lines.map((runs, i) =>
    element("li", {style: `color:${hues[i % hues.length]}`}, nameOf(runs))));
  byId("plots").replaceChildren();
  for (const key in FIGURES) if (sweep.runs.some((run) => run[key])) drawFigure(key, hues);
});
