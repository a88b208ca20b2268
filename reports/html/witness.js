"use strict";
// The headline, and the few events that explain it.

function showHead(run) {
  document.title = `${run.headline.label} · ${run.scenario}`;
  byId("badge").textContent = run.headline.label;
  byId("badge").classList.add(run.headline.tone);
  byId("what").textContent = `${run.scenario} · seed ${run.seed}` +
    (run.target ? ` · on a ${run.target}` : "") + (run.replayable ? "" : " · not replayable");
}

const paragraphs = (texts) => texts.filter(Boolean).map((text) => element("p", {}, text));

// The first screen: the result, the picture, what clients saw, and the advice.
function showStory(run) {
  const {headline} = run;
  const part = (title, ...parts) => (parts.length ? [element("h2", {}, title), ...parts] : []);
  const steps = run.story.map((step, index) =>
    stepItem(step, index, step.id === undefined ? step.time : eventLink(step.id, step.time)));
  byId("story").append(element("h1", {class: headline.tone}, headline.line),
    element("div", {class: "answer"}, byId("picture"), element("div", {class: "words"},
      paragraphs(headline.reasons),
      part("What the application logged about errors at that time",
        ...headline.logged_errors.map((line) => element("p", {class: "mono"}, line))),
      part("What clients saw", ...paragraphs(headline.clients)),
      part(headline.dependence_title, ...paragraphs(headline.dependences)),
      part("How to prevent it", ...adviceParagraphs(headline.advice)),
      run.title ? element("p", {class: "quiet"}, `Scenario: ${run.title}`) : "")));
  if (!steps.length) return;
  addToWitness(element("ol", {class: "steps"}, steps));
  addToWitness(...paragraphs([headline.about_steps]));
}

function addToWitness(...parts) {
  byId("witness").hidden = byId("witness-link").hidden = false;
  byId("witness").append(...parts);
}

// A click beside the links of a step follows the link of its time, if it has one.
function stepItem(step, index, time = step.time) {
  const click = ({target}) => { if (!target.closest("a") && getSelection().isCollapsed) time.click?.(); };
  return element("li", {click}, element("span", {class: "number"}, String(index + 1)),
    element("span", {class: "at mono"}, time), element("div", {class: "told"}, step.sentence));
}

function faultsInWords(stats) {
  const faults = stats.faults === 1 ? "fault" : "faults";
  return stats.faults_idle ? `${faults}, ${grouped(stats.faults_idle)} had no effect` : faults;
}

function numbers(run) {
  const {stats} = run;
  const all = [
    [grouped(stats.events), "events"],
    [lasting(stats.virtual_ns), run.real_time ? "of real time" : "of virtual time"],
    [grouped(stats.records_acked), "records acknowledged"],
    [grouped(stats.records_delivered), "delivered"], [grouped(stats.faults), faultsInWords(stats)]];
  return element("ul", {class: "numbers"},
    all.map(([number, what]) => element("li", {}, element("b", {}, number), ` ${what}`)),
    run.cluster ? element("li", {}, run.cluster) : "",
    run.variant ? element("li", {}, `planted bug: ${run.variant}`) : "");
}
