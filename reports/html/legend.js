"use strict";
// The legend of the diagram. It has the lines and the signs that the current rows use.

function showLegend({lanes, layers, describer, events}) {
  const states = new Set(lanes.shown.flatMap((lane) => lanes.states[lane].state));
  const hasZooKeeper = lanes.shown.some((lane) => lanes.names[lane].startsWith("zookeeper"));
  const partition = lanes.partition + (hasZooKeeper ? ", or of ZooKeeper" : "");
  const lines = Object.entries(LANE_STYLES).filter(([state]) => states.has(state))
    .map(([, {hue, width, dashes, meaning}]) => legendItem(lineSample(color(hue), dashes, width),
      meaning.replace("PARTITION", () => partition)));
  const kinds = new Set(Array.from(layers.upTo, (index) => events.kindOf[index]));
  const marks = new Set([...kinds].flatMap((kind) => describer.marksOfKind(kind)));
  const signs = Object.entries(MARKS).filter(([mark]) => marks.has(mark))
    .map(([, [glyph, hue, meaning]]) => legendItem(signSample(glyph, hue), meaning));
  byId("legend").replaceChildren(...lines, ...signs,
    legendItem(signSample("→", "quiet"), "message"), legendItem(signSample("⇢✕", "bad"), "lost message"),
    legendItem(areaSample("fault"), "a fault is active"),
    ...Object.entries(bandsOf(lanes)).map(([meaning, hue]) => legendItem(signSample("█", hue), meaning)),
    ...lanes.shown.some((lane) => /^reader-\d$/.test(lanes.names[lane]))
      ? [legendItem("", "A reader checks all records at the end of the run.")] : [],
    legendItem(signSample("➊", "bad"), "step of the story"));
}

// Returns the colour of each kind of band in the shown lanes, by its meaning.
function bandsOf(lanes) {
  const meanings = {open: "undecided transaction", committed: "committed transaction",
                    aborted: "aborted transaction", controller: "acts as the controller",
                    generation: "generation", partitions: "assignment"};
  return Object.fromEntries(lanes.periods
    .filter(({kind, lane}) => meanings[kind] && lanes.columnOf(lanes.of.get(lane)) >= 0)
    .map((period) => [meanings[period.kind], lookOfPeriod(period, 0, "").hue]));
}
