"use strict";
// An event in a line of plain words: the rules are those of reports/words/event_words.h.

class Describer {
  constructor(run, events) {
    this.run = run;
    this.events = events;
    this.rowsOfKind = events.kinds.map((kind) => (run.words[kind]?.rows ?? []).map(
      ([when, sentence, mark, main]) => ({mark, main, sentence: sentence && templateOf(sentence),
        conditions: when ? when.split("&").map((condition) => condition.split("=")) : []})));
  }

  line(index) {
    const told = this.events.lines[index];
    if (told) return withArrows(told);
    const words = this.wordsFor(index);
    return withArrows(words === undefined ? this.byFields(index) : this.fill(words, index));
  }

  who(index) {
    const {events} = this;
    const process = events.process(index);
    const kind = events.kind(index);
    if (kind === "message_sent") return `${process} → ${this.host(events.field(index, "peer"))}`;
    if (kind === "message_received") {
      return `${this.host(events.field(index, "peer"))} → ${process}`;
    }
    const host = events.field(index, "host");
    return process || (typeof host === "number" ? this.host(host) : "");
  }

  host(number) { return this.run.hosts[number] ?? `host ${number}`; }
  producer(number) { return this.run.producers[number] ?? `producer ${number}`; }
  node(number) { return this.run.nodes[number] ?? String(number); }

  // Returns the rows of its kind that apply to an event.
  rowsFor(index) {
    return this.rowsOfKind[this.events.kindOf[index]].filter(({conditions}) =>
      conditions.every(([field, value]) => {
        const text = String(this.events.field(index, field) ?? "none");
        return value.endsWith("*") ? text.startsWith(value.slice(0, -1)) : text === value;
      }));
  }
  wordsFor(index) { return this.rowsFor(index).find(({sentence}) => sentence)?.sentence; }
  look(index) { return lookOf(this.rowsFor(index)[0]?.mark); }
  marksOfKind(kind) {
    const rows = this.rowsOfKind[kind];
    return rows.length ? rows.map(({mark}) => (mark in MARKS ? mark : "other")) : ["other"];
  }

  // Returns true if the event is a main event on one of these occasions (see run_data.cpp).
  isMain(index, occasions) {
    const fits = (row) => occasions.includes(row?.main);
    return this.rowsOfKind[this.events.kindOf[index]].some(fits) && fits(this.rowsFor(index)[0]);
  }

  // Returns the usual look of each kind, for rows that are too narrow for details.
  looksOfKinds() {
    return this.rowsOfKind.map((rows) => lookOf(rows.at(-1)?.mark));
  }

  byFields(index) {
    const fields = this.events.allFields(index).map(([name, value]) => `${name}=${value ?? "none"}`);
    return [this.events.kind(index).replaceAll("_", " "), ...fields].join(" ");
  }

  // Returns null for an optional part that does not apply.
  fill({parts, flag, isSet, isOptional}, index) {
    if (flag && (this.events.field(index, flag) === true) !== isSet) return null;
    let text = "";
    for (const part of parts) {
      const filled = part.text ?? (part.parts ? this.fill(part, index) ?? "" : this.place(part, index));
      if (filled === null && isOptional) return null;
      text += filled ?? "none";
    }
    return text;
  }

  place({field, form, until, isInclusive}, index) {
    if (field === "of") return this.partition(index) || null;
    const value = this.events.field(index, field);
    if (!until) return this.shown(value, form);
    const last = this.events.field(index, until) - (isInclusive ? 0 : 1);
    return value >= last ? `@${value}` : `@${value}..${last}`;
  }

  shown(value, form) {
    if (value === null || value === "") return null;
    if (Array.isArray(value)) return value.length ? `{${value.join(",")}}` : null;
    if (form === "node") return this.node(value);
    if (form === "host") return this.host(value);
    if (form === "producer") return this.producer(value);
    if (form === "zxid") return `0x${value.toString(16)}`;
    if (form === "acks") return value === -1 ? "all" : String(value);
    if (form === "time") return (value < 0 ? "-" : "") + lasting(Math.abs(value));
    if (form === "words") return value.replaceAll("_", " ");
    return String(value);
  }

  partition(index) {
    const partition = this.events.field(index, "partition");
    if (typeof partition === "string") return partition;
    const topic = this.events.field(index, "topic");
    if (topic !== null && partition !== null) return `${topic}-${partition}`;
    let name = "";
    for (const subject of this.events.subjects(index)) {
      if (!["records", "leader_epoch", "file"].includes(subject.kind)) continue;
      name = subject.name;
      if (name !== "__cluster_metadata-0") break;
    }
    return name;
  }
}

// Parses a sentence once, because a search fills it for thousands of events. A part is a text, a
// place in braces, or an optional part in brackets, which has parts itself.
function templateOf(sentence) {
  const open = [{parts: []}];
  const tokens = /\[(?:([?!])(\w+) )?|\]|\{(\w+)(?::(\w+)|\.\.(=?)(\w+))?\}|[^[\]{]+/g;
  for (const [text, sign, flag, field, form, equals, until] of sentence.matchAll(tokens)) {
    const {parts} = open.at(-1);
    if (text === "]") {
      open.pop();
    } else if (text.startsWith("[")) {
      open.push({parts: [], flag, isSet: sign === "?", isOptional: true});
      parts.push(open.at(-1));
    } else {
      parts.push(field ? {field, form, until, isInclusive: equals === "="} : {text});
    }
  }
  return open[0];
}
