"use strict";
// Paints the time and the line of each visible row.

const TEXT_FONT = "system-ui, 'DejaVu Sans', sans-serif";
const LINE_HEIGHT = 15;

function drawRowTexts(painter) {
  const {timeline, layout} = painter;
  const {layers, hovered} = timeline;
  if (timeline.pitch >= layout.readable) {
    for (let row = painter.firstRow; row <= painter.lastRow; ++row) {
      if (layers.shows[row] < 0) drawGap(painter, row);
      else drawEventText(painter, row);
    }
    return;
  }
  for (let y = layout.head + 14; y < painter.height; y += 56) {
    const index = layers.upTo[timeline.rowAt(y)];
    if (index !== undefined) drawTime(painter, index, y);
  }
  drawLines(painter, "Zoom in to read, or point at a row.", layout.head + 14, 1, "quiet");
  if (hovered >= 0) drawEventText(painter, layers.rowOf(hovered));
}

function drawEventText(painter, row) {
  const {timeline, layout} = painter;
  const {describer, pitch} = timeline;
  const index = timeline.layers.shows[row];
  const y = painter.middle(row);
  const step = timeline.steps.get(index);
  drawTime(painter, index, y);
  drawLines(painter, `${describer.who(index)}  ${describer.line(index)}`.trim(),
            layout.isNarrow ? y + 18 : y,
            layout.isNarrow ? Math.max(Math.floor((pitch - 22) / LINE_HEIGHT), 1) : 1,
            describer.look(index).hue === "bad" ? "bad" : "ink", step ? "600" : "");
  if (step) drawStep(painter, step, y);
}

function drawGap(painter, row) {
  const {layers: {shows}, events} = painter.timeline;
  const [before, after] = [shows[row - 1], shows[row + 1]];
  const text = `${lasting(events.time[after] - events.time[before])}, ` +
    `${counted(events.id(after) - events.id(before) - 1, "event")} not shown`;
  drawLines(painter, text, painter.timeline.yOf(row + 0.5), 1, "quiet");
}

function drawTime({context, colors, layout, timeline}, index, y) {
  const size = timeline.pitch < 18 || layout.isNarrow ? 11 : 13;
  context.font = `${size}px 'DejaVu Sans Mono', ui-monospace, monospace`;
  context.textAlign = "right";
  context.fillStyle = colors.quiet;
  context.fillText(onClock(timeline.events.time[index], layout.digits), layout.ruler - 6, y);
}

// Draws a text in at most `most` lines. The lanes behind it are covered.
function drawLines(painter, text, y, most, hue, weight = "") {
  const {context, colors, layout, timeline} = painter;
  context.font = `${weight} ${layout.isNarrow ? 12 : timeline.pitch < 18 ? 11 : 13}px ${TEXT_FONT}`;
  context.textAlign = "left";
  wrapped(context, text, painter.width - layout.textLeft - 4, most).forEach((line, i) => {
    const top = y + (i - 0.5) * LINE_HEIGHT;
    if (layout.isNarrow) {
      context.fillStyle = colors.back;
      context.globalAlpha = 0.85;
      context.fillRect(layout.textLeft - 2, top, context.measureText(line).width + 4, LINE_HEIGHT);
      context.globalAlpha = 1;
    }
    context.fillStyle = colors[hue];
    context.fillText(line, layout.textLeft, top + LINE_HEIGHT / 2);
  });
}

// Breaks a text between its words. The last line ends in "…" if the text does not fit.
function wrapped(context, text, width, most) {
  const lines = [];
  for (const word of text.split(" ")) {
    const longer = `${lines.at(-1)} ${word}`;
    const room = lines.length === most ? width - 12 : width;
    if (lines.length && context.measureText(longer).width <= room) lines[lines.length - 1] = longer;
    else if (lines.length < most) lines.push(word);
    else return [...lines.slice(0, -1), `${lines.at(-1)} …`];
  }
  return lines;
}

function drawStep({context, colors}, step, y) {
  context.beginPath();
  context.arc(13, y, 9, 0, 2 * Math.PI);
  context.fillStyle = colors.bad;
  context.fill();
  context.fillStyle = colors.back;
  context.font = `600 12px ${TEXT_FONT}`;
  context.textAlign = "center";
  context.fillText(String(step), 13, y + 0.5);
}
