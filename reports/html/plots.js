"use strict";
// The style of the plots on all pages, which dygraphs draws. Lines differ in their dashes, and points
// in their shapes, so that a plot can be read without colour.

const LINE_HUES = ["leader", "good", "bad", "group-text", "unsure"];
const LINE_DASHES = [[], [7, 3], [2, 3], [9, 3, 2, 3], [4, 7], [14, 4]];
const POINT_SIGNS = ["•", "✕", "○", "△", "+", "□"];

// Returns the `series` option for the labels, and a sample of each series for the legend.
function seriesStyles(labels, hues, {strokeWidth} = {}) {
  const styles = labels.map((_, i) => {
    const [hue, dashes, sign] = [hues, LINE_DASHES, POINT_SIGNS].map((all) => all[i % all.length]);
    return strokeWidth === 0
      ? [{color: color(hue), ...(i > 0 && {drawPointCallback: pointDrawer(sign)})}, signSample(sign, hue)]
      : [{color: color(hue), strokePattern: dashes}, lineSample(color(hue), dashes)];
  });
  return {series: Object.fromEntries(labels.map((label, i) => [label, styles[i][0]])),
          samples: styles.map(([, sample]) => sample)};
}

const pointDrawer = (sign) => (graph, name, context, x, y, fill) => {
  Object.assign(context, {fillStyle: fill, font: "10px 'DejaVu Sans', sans-serif",
                          textAlign: "center", textBaseline: "middle"});
  context.fillText(sign, x, y);
};

// Returns the options of a plot over seconds, with the given ones in place of the defaults.
function plotStyle(options) {
  return {
    axisLabelFontSize: 12, gridLineColor: color("line"), axisLineColor: color("faint"),
    strokeWidth: 1.3, highlightCircleSize: 3, xRangePad: 4, includeZero: !options.logscale,
    pixelRatio: document.body.matches(".printing") ? 3 : null,
    axes: {x: {valueFormatter: (value) => onClock(timeZero + value * 1e9),
               axisLabelFormatter: (value) => `${+value.toFixed(3)} s`},
           y: {axisLabelWidth: 46, pixelsPerLabel: 22, drawGrid: !options.logscale,
               axisLabelFormatter: (value) => axisNumber(value, options),
               valueFormatter: (value) => measured(value)}},
    ...options};
}

// Counts have no fractions.
const axisNumber = (value, options) =>
  options.logscale || Number.isInteger(value) ? measured(value) : "";

// `bands` have `from` and `to` in the unit of the axis.
function drawFaultBands(context, area, graph, bands) {
  context.beginPath();  // One path, so that faults that overlap do not hide the lines.
  for (const {from, to} of bands) {
    const left = Math.max(graph.toDomXCoord(from), area.x);
    const right = Math.min(graph.toDomXCoord(to), area.x + area.w);
    if (left <= right) context.rect(left, area.y, Math.max(right - left, 1.5), area.h);
  }
  context.fillStyle = color("band");
  context.fill();
  context.strokeStyle = color("band-edge");
  context.lineWidth = 0.5;
  context.stroke();
}
