"use strict";
// Plots over the time of the run, by dygraphs. Zooming one zooms all. Faults are bands behind them.

function showPlots(run, events, faults, describer) {
  // The page of a long run has too few events for plots: its outline has their lines.
  const of = (plot, ofEvents, order) =>
    run.outline ? outlineRows(run.outline, plot, order) : ofEvents();
  const none = () => ({names: [], rows: []});
  const outcomes = ["sent", "acknowledged", "failed or unknown"];
  const results = ["acknowledged", "failed", "unknown"];
  const sends = of("sends", () => ({rows: rateRows(events)}), outcomes);
  const latency = of("latency", () => ({rows: fewerPoints(latencyRows(events))}), results);
  const reads = of("reads", none);
  const endToEnd = of("end_to_end", none);
  const groups = of("groups", () => groupLagRows(events, describer));
  const lag = of("lag", () => lagRows(events, describer));
  const stable = of("stable", () => stableOffsetRows(events, describer));
  const isr = isrRows(events);
  const hues = ["leader", "good", "unsure", "in-sync", "quiet"].map(color);
  const plots = [
    ["Sends a second", sends.rows, outcomes,
     {colors: [color("faint"), color("good"), color("bad")]}],
    ["Records read a second", reads.rows, reads.names, {colors: hues}],
    [`${run.outline ? "Worst latency" : "Latency"} of sends, in milliseconds`, latency.rows, results,
     {colors: [color("good"), color("bad"), color("unsure")], drawPoints: true, strokeWidth: 0,
      pointSize: 2, logscale: true}],
    ["Worst time from the send to the reading of sampled records, in milliseconds",
     endToEnd.rows, endToEnd.names,
     {colors: hues, drawPoints: true, strokeWidth: 0, pointSize: 2, logscale: true}],
    ["Records that a consumer has not read yet", lag.rows, lag.names,
     {colors: hues, stepPlot: true, fillGraph: lag.names.length === 1}],
    ["Records that a group has not committed or processed yet", groups.rows, groups.names,
     {colors: ["group-text", "leader", "bad", "in-sync", "good"].map(color), stepPlot: true}],
    ["Records between last stable offset and high watermark", stable.rows, stable.names,
     {colors: hues, stepPlot: true}],
    ["Replicas in the smallest ISR of each topic", isr.rows, isr.names,
     {colors: hues, stepPlot: true, valueRange: [0, null], strokeWidth: 1.6}],
  ];
  const end = seconds(events.time[events.size - 1] ?? 0);
  const drawn = plots.filter(([, rows, names]) => rows.length && names.length)
    .map((plot) => drawPlot(plot, events, faults, end, seconds(run.origin_ns)));
  for (const each of drawn) zoomTogether(each, drawn);
  if (!drawn.length) byId("plots").append(element("p", {class: "quiet"}, "There is nothing to plot."));
  return drawn;
}

// Times are plotted from `origin`, the start of the faults phase, as in the steps.
function drawPlot([title, rows, names, options], events, faults, end, origin) {
  const canvas = element("div", {class: "canvas"});
  const key = (name, fill) => element("li", {}, element("i", {style: `background:${fill}`}), name);
  const legend = element("ul", {class: "legend"},
    ...names.map((name, i) => key(name, options.colors[i % options.colors.length])),
    faults.length ? key("a fault is active", color("band")) : "");
  byId("plots").append(element("div", {class: "plot"}, element("h3", {}, title), canvas, legend));
  const bands = faults.map(({from, to}) =>
    [from, to].map((index) => seconds(events.time[index]) - origin));
  return new Dygraph(canvas, rows.map(([time, ...values]) => [time - origin, ...values]), {
    labels: ["seconds", ...names], legend: "follow", dateWindow: [-origin, end - origin],
    ...plotStyle(options),
    underlayCallback: (context, area, graph) => drawFaults(context, area, graph, bands)});
}

// Returns the options of a plot over seconds, with the given ones in place of the defaults.
function plotStyle(options) {
  return {
    axisLabelFontSize: 12, gridLineColor: color("line"), axisLineColor: color("faint"),
    strokeWidth: 1.3, highlightCircleSize: 3, xRangePad: 4, includeZero: !options.logscale,
    axes: {x: {valueFormatter: (value) => `${value.toFixed(3)} s`,
               axisLabelFormatter: (value) => `${+value.toFixed(3)} s`},
           y: {axisLabelWidth: 46, axisLabelFormatter: (value) => axisNumber(value, options),
               valueFormatter: (value) => grouped3(value)}},
    ...options};
}

// Counts have no fractions.
const axisNumber = (value, options) =>
  options.logscale || Number.isInteger(value) ? grouped3(value) : "";
const grouped3 = (value) => value < 100 ? String(+value.toPrecision(3)) : grouped(value);

function drawFaults(context, area, graph, bands) {
  context.fillStyle = color("band");
  for (const band of bands) {
    const from = Math.max(graph.toDomXCoord(band[0]), area.x);
    const to = Math.min(graph.toDomXCoord(band[1]), area.x + area.w);
    if (to > area.x && from < area.x + area.w) {
      context.fillRect(from, area.y, Math.max(to - from, 1.5), area.h);
    }
  }
}

function zoomTogether(plot, all) {
  let busy = false;
  plot.updateOptions({drawCallback: (graph, initial) => {
    if (busy || initial) return;
    busy = true;
    const dateWindow = graph.xAxisRange();
    for (const other of all) {
      const [from, to] = other.xAxisRange();
      if (other !== graph && (from !== dateWindow[0] || to !== dateWindow[1])) {
        other.updateOptions({dateWindow});
      }
    }
    busy = false;
  }}, true);
}
