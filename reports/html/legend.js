"use strict";
// The legend of the diagram. It has the lines and the signs that the current rows use.

function showLegend({lanes, layers, describer, events}) {
  const states = new Set(lanes.shown.flatMap((lane) => lanes.states[lane].state));
  const lines = Object.entries(LANE_STYLES).filter(([state]) => states.has(state))
    .map(([, {hue, width, dashes, meaning}]) => legendItem(lineSample(color(hue), dashes, width),
      meaning.replace("PARTITION", () => lanes.partition)));
  const kinds = new Set(Array.from(layers.upTo, (index) => events.kindOf[index]));
  const marks = new Set([...kinds].flatMap((kind) => describer.marksOfKind(kind)));
  const signs = Object.entries(MARKS).filter(([mark]) => marks.has(mark))
    .map(([, [glyph, hue, meaning]]) => legendItem(signSample(glyph, hue), meaning));
  byId("legend").replaceChildren(...lines, ...signs,
    legendItem(signSample("→", "quiet"), "message"), legendItem(signSample("⇢✕", "bad"), "lost message"),
    legendItem(areaSample("fault"), "a fault is active"),
    legendItem(areaSample("period"), "generation, assignment or transaction"),
    legendItem(signSample("➊", "bad"), "step of the story"));
}
