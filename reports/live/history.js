"use strict";
// The growing timeline: a lane for each process, the plots, and the latest events.

const KEPT_EVENTS_MOST = 200;
const PLOT_LINES_MOST = 5;
// The title and the options of each plot of /api/timeline. `order` fixes the colours of its lines.
const LIVE_PLOTS = {
  sends: ["Sends a second", {order: ["sent", "acknowledged", "failed or unknown"]}],
  reads: ["Records read a second", {}],
  latency: ["Worst latency of sends, in milliseconds",
            {order: ["unknown", "acknowledged", "failed"], logscale: true, drawPoints: true}],
  replicas: ["Unhealthy partitions", {stepPlot: true}],
  lag: ["Records that a consumer has not read yet", {stepPlot: true}],
  groups: ["Records that a group has not committed or processed yet", {stepPlot: true}],
  stable: ["Records between last stable offset and high watermark", {stepPlot: true}],
};

let keptEvents = [];
const graphs = new Map();  // By plot: {graph, legend}.

// Returns the shown time as [from, to] in nanoseconds. It is ten seconds at least.
function shownTime() {
  const to = Math.max(live.timeline.now_ns, 10e9);
  return [Math.max(to - Number(byId("window").value) * 1e9, 0), to];
}

function showEvents(events) {
  keptEvents = [...keptEvents, ...events].slice(-KEPT_EVENTS_MOST);
  patch(byId("event-list"), table(["#Time", "Process", "Event"],
    [...keptEvents].reverse().map(({id, at, who, line}) => element("tr", {"data-key": id},
      element("td", {class: "number mono"}, onClock(at)), cell(who),
      element("td", {class: "bytes"}, withArrows(line))))));
}

function showLanes() {
  const [from, to] = shownTime();
  const place = (time) => 100 * (Math.max(time, from) - from) / (to - from);
  const lanes = new Map([["", []]]);
  for (const span of live.timeline.spans) {
    if ((span.to ?? to) >= from) addTo(lanes, span.lane, span);
  }
  const names = [...lanes.keys()].sort((a, b) => a.localeCompare(b, "en", {numeric: true}));
  const [shown, pager] = paged("lanes", names, 12);
  const bar = ({kind, text, from: begin, to: end}) => {
    const words = text || kind;
    const width = place(end ?? live.timeline.now_ns) - place(begin);
    return element("span", {class: `span ${kind}`, style: `left:${place(begin)}%;width:${width}%`,
      title: `${words}: from ${onClock(begin)}${end === null ? "" : ` to ${onClock(end)}`}`},
      words);
  };
  const unit = 10 ** Math.floor(Math.log10((to - from) / 5));
  const step = unit * [1, 2, 5, 10].find((times) => unit * times * 5 >= to - from);
  const ticks = [];
  const first = timeZero + Math.ceil((from - timeZero) / step) * step;
  for (let at = first; place(at) < 93; at += step) {
    ticks.push(element("span", {style: `left:${place(at)}%`}, onClock(at, 0)));
  }
  patch(byId("lanes"), pager, shown.map((name) => element("div", {class: "lane", "data-key": name},
    element("span", {}, clientLabel(name) || "faults"),
    element("div", {}, rowsOf(lanes.get(name)).map((row) =>
      element("div", {class: "time-bar"}, row.map(bar)))))),
    element("div", {class: "lane quiet"}, element("span"),
      element("div", {class: "time-axis"}, ticks)));
}

// Puts spans that overlap into different rows.
function rowsOf(spans) {
  const rows = [[]];
  for (const span of [...spans].sort((a, b) => a.from - b.from)) {
    const free = rows.find((row) => !row.length || (row.at(-1).to ?? Infinity) <= span.from);
    if (free) free.push(span);
    else rows.push([span]);
  }
  return rows;
}

function showLivePlots() {
  const {top, bottom} = byId("plots").getBoundingClientRect();
  const isInSight = top <= innerHeight && bottom >= 0;
  for (const [plot, [title, {order, ...options}]] of Object.entries(LIVE_PLOTS)) {
    if (graphs.has(plot) && !isInSight) continue;
    const lines = live.timeline.plots[plot] ?? {};
    const highest = Object.keys(lines).map((name) => [name, Math.max(...lines[name])])
      .sort((a, b) => b[1] - a[1]).slice(0, PLOT_LINES_MOST).map(([name]) => name).sort();
    const {names, rows} = outlineRows(live.timeline, plot, order ?? highest);
    // The last step is not over, so its counts would look like a drop.
    if (rows.length < 3) continue;
    const shown = (plot === "sends" || plot === "reads" ? overLastSecond(rows) : rows).slice(0, -1);
    drawLivePlot(plot, title, names, shown, options, Object.keys(lines).length);
  }
}

// Returns rates over the last second: in one short step, a burst would flatten all the rest.
function overLastSecond(rows) {
  const steps = Math.max(Math.round(1e9 / live.timeline.step_ns), 1);
  return rows.map((row, i) => row.map((value, column) => column === 0 || value === null ? value :
    rows.slice(Math.max(i + 1 - steps, 0), i + 1)
      .reduce((sum, each) => sum + each[column], 0) / steps));
}

function drawLivePlot(plot, title, names, ofTrace, options, lineCount) {
  const rows = ofTrace.map(([time, ...values]) => [time - seconds(timeZero), ...values]);
  // Dygraphs inserts labels as markup, so it gets numbers, and the legend is our own.
  const labels = names.map((_, i) => `line ${i}`);
  const {series, samples} = seriesStyles(labels, LINE_HUES);
  const data = {labels: ["seconds", ...labels], dateWindow: shownTime().map(onAxis), series};
  // Without a visible value, Dygraphs takes a range from 0, which has no logarithm.
  data.logscale = Boolean(options.logscale) && rows.some(([time, ...values]) =>
    time >= data.dateWindow[0] && values.some((value) => value > 0));
  if (graphs.has(plot)) {
    graphs.get(plot).graph.resize();
    graphs.get(plot).graph.updateOptions({...data, file: rows});
  } else {
    const legend = element("ul", {class: "legend"});
    const canvas = element("div", {class: "canvas", role: "img", "aria-label": title});
    byId("plots").append(element("div",
      {class: "plot", style: `order:${Object.keys(LIVE_PLOTS).indexOf(plot)}`},
      element("h3", {}, title), canvas, legend));
    graphs.set(plot, {legend, graph: new Dygraph(canvas, rows, {
      ...plotStyle(options), ...data, legend: "never", interactionModel: {}, strokeWidth: 1.6,
      underlayCallback: drawLiveFaults})});
  }
  patch(graphs.get(plot).legend, names.map((name, i) => legendItem(samples[i], `${name} `,
      element("b", {}, rows.at(-1)[i + 1] === null ? "" : measured(rows.at(-1)[i + 1])))),
    lineCount > names.length ? element("li", {}, `the highest of ${lineCount} lines`) : "");
}

const onAxis = (time) => seconds(time - timeZero);

function drawLiveFaults(context, area, graph) {
  drawFaultBands(context, area, graph, live.timeline.spans.filter(({kind}) => kind === "fault")
    .map(({from, to}) => ({from: onAxis(from), to: onAxis(to ?? live.timeline.now_ns)})));
}

function removePlots() {
  for (const {graph} of graphs.values()) graph.destroy();
  graphs.clear();
  byId("plots").replaceChildren();
}
