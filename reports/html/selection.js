"use strict";
// The events that a view selects: those about any of its things, within its period, that match all
// of its words. A word is kind:KIND, by:PROCESS, #38, changed, or a part of the event's line.

// Splits the text of the search field into the things that it names, and other words.
function parseSearch(query, tags) {
  const number = /^transaction (\d+)$/i.exec(query.trim())?.[1];
  const transactions = number ? tags.transactionsNumbered(number) : [];
  if (transactions.length) return {about: transactions, words: []};
  const all = tags.parse(query.trim()) ? [query.trim()] : query.split(/[\s,]+/).filter(Boolean);
  return {about: all.filter((word) => tags.parse(word)),
          words: all.filter((word) => !tags.parse(word))};
}

const selects = ({about, words, from, to}) =>
  about.length > 0 || words.length > 0 || from !== null || to !== null;

// Returns {indexes, partitions, others}. `indexes` is null if the view selects nothing.
async function selectEvents(view, events, describer) {
  if (!selects(view)) return {indexes: null, partitions: [], others: []};
  const {tags} = events;
  const named = view.about.map((text) => tags.parse(text)).filter(Boolean);
  const set = tags.expand(named);
  const tests = view.words.map((word) => testOfWord(word.toLowerCase(), events, describer));
  if (view.about.length) tests.unshift((index) => tags.isIn(set, index));
  const [begin, end] = indexesOfPeriod(view, events);
  const indexes = [];
  for (let index = begin; index < end; ++index) {
    // Words need the line of each event, which takes long enough to block the page.
    if (view.words.length && index % 20000 === 19999) {
      await new Promise((resume) => { setTimeout(resume); });
    }
    if (tests.every((test) => test(index))) indexes.push(index);
  }
  return {indexes, partitions: tags.partitionsIn(set), others: tags.othersAt(named, set)};
}

// The period includes all events whose time is rounded to its start or its end.
function indexesOfPeriod({from, to}, events) {
  const at = (time, more) => lowerBound(events.time, timeZero + Math.round(time * 1e9) + more);
  return [from === null ? 0 : at(from, -5e5), to === null ? events.size : at(to, 5e5)];
}

function testOfWord(word, events, describer) {
  if (word === "changed") return (index) => events.changed[index] === 1;
  if (/^#\d+$/.test(word)) return (index) => events.id(index) === Number(word.slice(1));
  const [, key, value] = /^(kind|by):(.+)$/.exec(word) ?? [];
  if (key) {
    const [names, column] =
      key === "kind" ? [events.kinds, events.kindOf] : [events.processes, events.processOf];
    // A whole name selects only itself, so broker-2 does not select broker-20.
    const lower = names.map((name) => name.toLowerCase());
    const fits = lower.map((name) => (lower.includes(value) ? name === value : name.includes(value)));
    return (index) => fits[column[index]];
  }
  return (index) => `${describer.who(index)} ${describer.line(index)} ${events.kind(index)}`
    .toLowerCase().includes(word);
}
