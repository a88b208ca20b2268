"use strict";
// The headline, and the few events that explain it.

function showHead(run) {
  document.title = `${run.headline.label} · ${run.scenario}`;
  byId("badge").textContent = run.headline.label;
  byId("badge").classList.add(run.headline.tone);
  byId("what").textContent = `${run.scenario} · seed ${run.seed}` +
    (run.target ? ` · on a ${run.target} · not replayable` : "");
}

function showStory(run, select) {
  const about = run.properties.find((each) => each.name === run.headline.property);
  const section = byId("story");
  const {headline} = run;
  section.append(element("h1", {}, headline.is_harm ? `${headline.label} ${headline.sentence}`
                                                    : headline.sentence || headline.label));
  if (headline.detail) section.append(element("p", {class: "detail"}, headline.detail));
  for (const each of headline.also ?? []) section.append(element("p", {class: "also"}, each));
  if (about) section.append(propertyInWords(about));
  else if (run.title) section.append(element("p", {class: "quiet"}, run.title));
  section.append(numbers(run));
  if (!run.story.length) return;
  addToWitness(element("ol", {class: "steps"},
                       run.story.map((step, index) => stepItem(run, step, index, select))));
}

// Steps and faults can be many. They follow the timeline, so that it begins on the first screen.
function addToWitness(part) {
  byId("witness").hidden = byId("witness-link").hidden = false;
  byId("witness").append(part);
}

function propertyInWords(about) {
  const rows = [["guarantee", element("code", {}, about.name)]];
  if (about.caveat) rows.push(["caveat", element("b", {}, about.caveat)], ...about.cause);
  const promise = about.promised ? "promised" : "not promised";
  rows.push([about.caveat ? "in this run" : promise, about.reason]);
  if (about.expected) rows.push(["expected", about.expected], ["observed", about.observed]);
  if (about.cases > 1) rows.push(["cases", `${grouped(about.cases)}; this is the first`]);
  if (!about.caveat) return factList(rows);
  // With all rows the timeline would begin below the first screen.
  const isFirst = ([name]) =>
    ["guarantee", "caveat", "cause", "versions", "workaround"].includes(name);
  addToWitness(factList(rows.filter((row) => !isFirst(row))));
  return factList(rows.filter(isFirst));
}

function factList(rows) {
  return element("dl", {class: "facts"}, rows.filter(([, text]) => text).flatMap(([name, text]) =>
    [element("dt", {}, name), element("dd", {}, text)]));
}

function stepItem(run, step, index, select) {
  const last = index + 1 === run.story.length;
  const changes = (step.changes ?? []).map(([what, before, after]) =>
    element("span", {}, `${what} `, element("b", {}, before ? `${before} → ${after || "gone"}`
                                                            : after)));
  return element("li", {"data-step": index, tabindex: 0, title: "Show it in the timeline",
                        click: () => select(index),
                        keydown: (event) => { if (event.key === "Enter") select(index); }},
    element("span", {class: last ? "number end" : "number"}, String(index + 1)),
    element("span", {class: "at mono"}, step.at === undefined ? "" : moment(step.at)),
    element("div", {class: "told"},
      element("span", {class: "who"}, withArrows(step.who ?? "")), step.who ? "  " : "",
      withArrows(step.line ?? "this event was not kept"), " ",
      element("span", {class: "quiet mono"}, `#${step.id}`),
      step.role ? element("div", {class: "role"}, withArrows(step.role)) : "",
      changes.length ? element("div", {class: "changes"}, changes) : ""));
}

// Lists the faults, once the events are read.
function showFaults(timeline) {
  const {faults, events} = timeline;
  if (!faults.length) return;
  const rows = faults.map((fault) => element("tr", {},
    element("td", {class: "number"}, moment(events.time[fault.from])),
    element("td", {class: "number"}, fault.ended
      ? lasting(events.time[fault.to] - events.time[fault.from]) : "to the end"),
    element("td", {}, element("a", {href: `#e${events.id(fault.from)}`},
                              withArrows(fault.what)))));
  addToWitness(element("details", {open: faults.length <= 8},
    element("summary", {}, element("h3", {}, `Faults (${grouped(faults.length)})`)),
    element("table", {class: "narrow"}, element("thead", {}, element("tr", {},
      element("th", {class: "number"}, "at / ms"), element("th", {class: "number"}, "for"),
      element("th", {}, "what"))), element("tbody", {}, rows))));
}

function faultsInWords(stats) {
  const faults = stats.faults === 1 ? "fault" : "faults";
  return stats.faults_idle ? `${faults}, ${grouped(stats.faults_idle)} had no effect` : faults;
}

function numbers(run) {
  const {stats} = run;
  const all = [
    [grouped(stats.events), "events"],
    [lasting(stats.virtual_ns), run.target ? "of real time" : "of virtual time"],
    [grouped(stats.records_acked), "records acknowledged"],
    [grouped(stats.records_delivered), "delivered"], [grouped(stats.faults), faultsInWords(stats)]];
  return element("ul", {class: "numbers"},
    all.map(([number, what]) => element("li", {}, element("b", {}, number), ` ${what}`)),
    run.headline.rest.map((phrase) => element("li", {}, phrase)),
    run.cluster ? element("li", {}, run.cluster) : "",
    run.variant ? element("li", {}, `planted bug: ${run.variant}`) : "");
}
