"use strict";
// The verdict so far, with the story of a violation. The server makes all its sentences.

function showVerdict() {
  const {report, checked_ns: checked} = live.verdict;
  const {headline, story} = report;
  if (byId("badge").textContent !== headline.label) {
    patch(byId("spoken"), `Verdict: ${headline.line}`);
    patch(byId("badge"), headline.label);
  }
  document.title = `${headline.label} · ${report.scenario}`;
  byId("badge").className = `badge ${headline.tone}`;
  byId("story").className = headline.tone;
  patch(byId("story"), element("h1", {}, headline.line), ...paragraphs(headline.reasons),
    story.length ? element("ol", {class: "steps"}, story.map((step, i) => stepItem(step, i))) : "",
    ...adviceParagraphs(headline.advice), numbers(report));
  patch(byId("checked"), `all were last checked at ${onClock(checked, 1)}`);
  if (!byId("properties").parentElement.open) return;
  // The events of a witness have no page to link to before the session ends.
  const properties = report.properties.map((each) => ({...each, witness: []}));
  patch(byId("properties"), propertiesTable({...report, properties}));
}
