"use strict";
// The details of one event: its fields, the things that it is about, and its direct causes.

const RECORDS_NAMED_MOST = 8;

function showDetails(timeline, index) {
  const {events, describer} = timeline;
  const panel = byId("details");
  const close = element("button", {type: "button", "aria-label": "Close the details", click: () => {
    timeline.deselect();
    byId("view").focus({preventScroll: true});
  }}, "✕");
  panel.replaceChildren(close,
    element("h3", {}, `#${events.id(index)} at ${onClock(events.time[index], 6)}: ` +
                      `${describer.who(index)} ${describer.line(index)}`),
    element("div", {class: "columns"}, ...relatedLists(timeline, index), factsList(events, index)));
  linkNames(panel, events.tags, index);
  panel.hidden = false;
  panel.scrollTop = 0;
}

function factsList(events, index) {
  const facts = [["kind", events.kind(index)],
                 ["changed something", events.changed[index] ? "yes" : "no"],
                 ...events.allFields(index).filter(([name]) => !isForWording(events.kind(index), name))];
  if (events.message(index) !== null) facts.push(["message", events.message(index)]);
  const prefixes = {group: "group:", topic: "topic:", transactional_id: "transaction:"};
  return element("dl", {}, facts.map(([name, value]) =>
    element("div", {}, element("dt", {}, name), element("dd", {},
      prefixes[name] && value ? aboutLink(prefixes[name] + value, value) : fieldText(value)))));
}

// These fields of a fault only tell the reports how to describe and draw it.
const isForWording = (kind, field) =>
  kind.startsWith("fault_") && ["area", "lasting", "label", "sentence", "arguments"].includes(field);

function fieldText(value) {
  if (value === null) return "none";
  if (Array.isArray(value)) return `{${value.join(",")}}`;
  return value === "" ? "(empty)" : String(value);
}

function relatedLists({events, describer, otherEnd}, index) {
  const {tags} = events;
  const things = tags.of(index).flatMap((tag) => tags.bySend(tag, RECORDS_NAMED_MOST))
    .map((tag) => tags.textOf(tag)).filter((name) => !name.startsWith("outcome:"));
  const eventItem = (each) => [eventLink(events.id(each)),
    ` ${onClock(events.time[each], 6)} ${describer.who(each)} ${describer.line(each)}`];
  return [
    ["Follow", things.slice(0, 3 * RECORDS_NAMED_MOST).map((name) =>
      aboutLink(name, name.replace(/^process:/, "")))],
    ["Other end", otherEnd.has(index) ? [eventItem(otherEnd.get(index))] : []],
    ["Causes", events.causes(index).map((id) => events.find(id)).filter((each) => each >= 0)
      .map(eventItem)],
  ].filter(([, items]) => items.length).map(([heading, items]) => element("p", {},
    element("b", {}, `${heading}: `), ...items.flatMap((item, i) => [i ? " · " : "", item])));
}
