"use strict";
// The sizes of the diagram, in pixels. A wide diagram has the text of an event beside the lanes, and
// a narrow one below the event's sign.

const HEAD_FONT = "11px system-ui, 'DejaVu Sans', sans-serif";
const HEAD_ANGLE = Math.PI / 3;  // Of names that are wider than their lanes.
const NAME_WIDTH_MOST = 130;     // A longer name is condensed.

function layoutOf({canvas, lanes, events}) {
  const width = canvas.clientWidth;
  const isNarrow = width < 700;
  const digits = isNarrow ? 3 : 6;
  const ruler = 30 + (isNarrow ? 6.7 : 7.9) * (onClock(events.time.at(-1), digits).length + 1);
  const context = canvas.getContext("2d");
  context.font = `650 ${HEAD_FONT}`;
  const longest = Math.min(NAME_WIDTH_MOST, lanes.shown.reduce((most, lane) =>
    Math.max(most, context.measureText(lanes.names[lane]).width), 0));
  const room = Math.max((isNarrow ? width - longest / 3 : width * 0.48) - ruler, 30);
  const count = Math.max(lanes.shown.length, 1);
  const laneWidth = Math.max(22, Math.min(Math.max(longest + 10, 70), room / count));
  const lanesWidth = Math.min(count * laneWidth, room);
  const isSlanted = longest + 6 > laneWidth;
  return {
    isNarrow, isSlanted, digits, ruler, laneWidth, lanesWidth,
    overflow: Math.round(count * laneWidth - lanesWidth),  // The width of the lanes out of sight.
    textLeft: isNarrow ? 6 : ruler + lanesWidth + 10,
    head: isSlanted ? Math.ceil(longest * Math.sin(HEAD_ANGLE)) + 16 : 30,
    pitch: isNarrow ? 56 : 24,     // The usual height of a row.
    readable: isNarrow ? 37 : 13,  // The height that a row needs for its text.
  };
}
