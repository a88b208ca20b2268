"use strict";
// The plots of a report. They share one time axis, on which the milestones are marked. A period that
// the reader selects in one of them becomes the period of the view (address.js).

class ReportPlots {
  constructor(timeline, milestones) {
    const {run, events, describer} = timeline;
    const onAxis = (index) => seconds(events.time[Math.min(index, events.size - 1)] - timeZero);
    this.whole = [seconds(-timeZero), onAxis(events.size)];
    this.period = this.whole;
    this.marks = milestones.map(({kind, from, to = from}) =>
      ({kind, from: onAxis(from), to: onAxis(to)}));
    this.plots = plotsOf(run, events, describer).filter(({rows, names}) => rows.length && names.length);
    this.graphs = [];
    const kinds = new Set(milestones.map(({kind}) => kind));
    byId("marks").replaceChildren(
      kinds.has("fault") ? legendItem(areaSample("fault"), "a fault is active") : "",
      ...Object.entries(MILESTONE_KINDS).filter(([kind]) => kinds.has(kind))
        .map(([, {glyph, hue, name}]) => legendItem(signSample(glyph, hue), name)));
    byId("period").addEventListener("submit", (event) => {
      event.preventDefault();
      const [from, to] = ["from", "to"].map((id) => (byId(id).value ? Number(byId(id).value) : null));
      const isReversed = from !== null && to !== null && to < from;
      changeView({...(isReversed ? {from: to, to: from} : {from, to}), place: "timeline"});
    });
    this.draw();
  }

  draw() {
    for (const graph of this.graphs) graph.destroy();
    byId("graphs").replaceChildren(
      this.plots.length ? "" : element("p", {class: "quiet"}, "There is nothing to plot."));
    this.graphs = this.plots.map((plot) => this.drawPlot(plot));
  }

  showPeriod({from, to}) {
    byId("from").value = from ?? "";
    byId("to").value = to ?? "";
    const start = from ?? this.whole[0];
    const period = [start, Math.max(to ?? this.whole[1], start + 0.001)];
    if (String(period) === String(this.period)) return;
    this.period = period;
    for (const graph of this.graphs) graph.updateOptions({dateWindow: period});
  }

  drawPlot({title, rows, names, hues, options}) {
    const canvas = element("div", {class: "canvas", role: "img", "aria-label": title});
    const {series, samples} = seriesStyles(names, hues, options);
    byId("graphs").append(element("div", {class: "plot"}, element("h3", {}, title), canvas,
      element("ul", {class: "legend"}, names.map((name, i) => legendItem(samples[i], name)))));
    // Without the handlers for touches, a swipe scrolls the page.
    const {mousedown, willDestroyContextMyself} = Dygraph.defaultInteractionModel;
    const inMilliseconds = (time) => Number(time.toFixed(3));
    return new Dygraph(canvas, rows.map(([time, ...values]) => [time - seconds(timeZero), ...values]), {
      labels: ["seconds", ...names], legend: "follow", dateWindow: this.period, series,
      ...plotStyle(options),
      interactionModel: {mousedown, willDestroyContextMyself,
                         dblclick: () => changeView({from: null, to: null})},
      zoomCallback: (from, to) =>
        changeView({from: inMilliseconds(from), to: inMilliseconds(to)}),
      underlayCallback: (context, area, graph) => this.drawMarks(context, area, graph)});
  }

  drawMarks(context, area, graph) {
    drawFaultBands(context, area, graph, this.marks.filter(({kind}) => kind === "fault"));
    context.font = "11px 'DejaVu Sans', 'Segoe UI Symbol', sans-serif";
    context.textAlign = "center";
    Object.entries(MILESTONE_KINDS).forEach(([kind, {glyph, hue}], row) => {
      context.fillStyle = color(hue);
      const places = new Set(this.marks.filter((mark) => mark.kind === kind)
        .map(({from}) => Math.round(graph.toDomXCoord(from))));
      for (const x of places) {
        if (x < area.x || x > area.x + area.w) continue;
        context.globalAlpha = 0.3;
        context.fillRect(x, area.y, 1, area.h);
        context.globalAlpha = 1;
        context.fillText(glyph, x, area.y + 10 + 11 * row);
      }
    });
  }
}

function plotsOf(run, events, describer) {
  // The page of a long run has too few events for plots: its outline has their lines.
  const of = (plot, ofEvents, order) =>
    run.outline ? outlineRows(run.outline, plot, order) : {names: order, ...ofEvents()};
  const none = () => ({names: [], rows: []});
  const points = {drawPoints: true, strokeWidth: 0, pointSize: 2, logscale: true, yRangePad: 6};
  const plot = (title, data, options = {}, hues = LINE_HUES) => ({title, ...data, options, hues});
  return [
    plot("Sends a second", of("sends", () => ({rows: rateRows(events)}),
      ["sent", "acknowledged", "failed or unknown"]), {}, ["faint", "good", "bad"]),
    plot("Records read a second", of("reads", none)),
    plot(`${run.outline ? "Worst latency" : "Latency"} of sends, in milliseconds`,
      of("latency", () => ({rows: fewerPoints(latencyRows(events))}),
         ["acknowledged", "failed", "unknown"]), points, ["good", "bad", "unsure"]),
    plot("Worst time from the send to the reading of sampled records, in milliseconds",
      of("end_to_end", none), points),
    plot("Records that a consumer has not read yet", of("lag", () => lagRows(events, describer)),
      {stepPlot: true}),
    plot("Records that a group has not committed or processed yet",
      of("groups", () => groupLagRows(events, describer)), {stepPlot: true}),
    plot("Records between last stable offset and high watermark",
      of("stable", () => stableOffsetRows(events, describer)), {stepPlot: true}),
    plot("Replicas in the smallest ISR of each topic", isrRows(events),
      {stepPlot: true, valueRange: [0, null], strokeWidth: 1.6}),
  ];
}
