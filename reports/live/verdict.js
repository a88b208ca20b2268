"use strict";
// The verdict so far, with the story of a violation. The server makes all its sentences.

function showVerdict() {
  const {report, checked_ns: checked} = live.verdict;
  const {headline, story} = report;
  const title = headline.is_harm ? `${headline.label} ${headline.sentence}`
                                 : headline.sentence || headline.label;
  if (byId("badge").textContent !== headline.label) {
    patch(byId("spoken"), `Verdict: ${title}`);
    patch(byId("badge"), headline.label);
  }
  document.title = `${headline.label} · ${report.scenario}`;
  byId("badge").className = `badge ${headline.tone}`;
  byId("story").className = headline.tone;
  const about = report.properties.find((each) => each.name === headline.property);
  patch(byId("story"), element("h1", {}, title),
    headline.detail ? element("p", {class: "detail"}, headline.detail) : "",
    headline.also.map((text) => element("p", {class: "also"}, text)),
    about ? factList([["guarantee", element("code", {}, about.name)], ["caveat", about.caveat],
                      [about.promised ? "promised" : "not promised", about.reason]]) : "",
    story.length ? element("ol", {class: "steps"}, story.map(storyStep)) : "", numbers(report));
  patch(byId("checked"), `all were last checked at ${inSeconds(checked)}`);
  if (!byId("properties").parentElement.open) return;
  // The events of a witness have no page to link to before the session ends.
  const properties = report.properties.map((each) => ({...each, witness: []}));
  patch(byId("properties"), propertiesTable({...report, properties}));
}

function storyStep({at, who = "", line = "", role}, index, story) {
  return element("li", {},
    element("span", {class: index + 1 === story.length ? "number end" : "number"}, index + 1),
    element("span", {class: "at mono"}, at === undefined ? "" : inSeconds(at, 3)),
    element("div", {class: "told"}, element("span", {class: "who"}, withArrows(who)), " ",
      withArrows(line), role ? element("div", {class: "role"}, withArrows(role)) : ""));
}
