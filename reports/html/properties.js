"use strict";
// The table of all guarantees, the plan, and the commands that repeat the run.

function propertiesTable(run) {
  const rank = {violated: 0, undecided: 1, held: 2, vacuous: 3};
  const sorted = [...run.properties].sort((a, b) =>
    rank[a.status] - rank[b.status] || b.promised - a.promised || (a.name < b.name ? -1 : 1));
  const rows = sorted.map((each) => element("tr",
    {class: isFine(run, each) ? `fine${each.promised ? "" : " off"}` : ""},
    element("td", {}, element("span", {class: "name"}, each.name),
      each.meaning ? element("div", {class: "quiet"}, each.meaning) : ""),
    element("td", {}, element("span", {class: `status ${each.status}`}, statusText(run, each))),
    element("td", {}, each.promised ? "yes" : "no",
      each.reason ? element("div", {class: "quiet"}, each.reason) : ""),
    element("td", {}, ...whatCameOut(each)),
    element("td", {}, each.exposure.map(([name, count]) =>
      element("div", {}, `${grouped(count)} ${name.replaceAll("_", " ")}`)))));
  for (const name of run.not_checked) {
    rows.push(element("tr", {class: "fine off"},
      element("td", {}, element("span", {class: "name"}, name)),
      element("td", {}, element("span", {class: "status vacuous"}, "not checked")),
      element("td", {colspan: 3}, "It needs events from inside the nodes.")));
  }
  return element("div", {class: "scroll"}, element("table", {},
    element("thead", {}, element("tr", {},
      ["Guarantee", "Status", "Applies", "Result", "Tested with"].map((text) =>
        element("th", {}, text)))),
    element("tbody", {}, rows)));
}

const isFine = (run, {name, status}) => ["held", "vacuous"].includes(status) &&
  run.expectations.every(({property, met}) => property !== name || met);

// On paper, this paragraph replaces the rows of the guarantees that need no attention.
function otherGuarantees(run) {
  const named = (status) => run.properties.filter((each) => each.status === status && isFine(run, each))
    .map(({name}) => name);
  return element("div", {id: "other-guarantees"},
    Object.entries({Held: named("held"), "Not exercised": named("vacuous"), "Not checked": run.not_checked})
      .map(([status, names]) => names.length
        ? element("p", {}, element("b", {}, `${status}: `), `${names.join(", ")}.`) : ""));
}

function statusText(run, property) {
  const expected = run.expectations.find((each) => each.property === property.name);
  const word = property.status === "vacuous" ? "not exercised" : property.status;
  if (!expected) return word;
  return expected.met ? `${word}, as expected` : `${word}, expected: ${expected.expected}`;
}

function whatCameOut(property) {
  const parts = [];
  if (property.summary) parts.push(element("div", {}, property.summary));
  parts.push(...property.caveats.map((label) => element("div", {}, element("b", {}, label))));
  if (property.expected) {
    parts.push(element("div", {class: "quiet"}, `expected: ${property.expected}`),
               element("div", {class: "quiet"}, `observed: ${property.observed}`));
  }
  if (property.witness.length) {
    parts.push(element("div", {}, property.witness.flatMap((id) =>
      [eventLink(id), " "])));
  }
  return parts;
}

function showConfiguration(run) {
  byId("configuration").append(element("p", {class: "quiet"},
    `plan.toml: the scenario ${run.path || run.scenario} with all random choices made. `,
    "Save it as a file to run it again."), element("pre", {class: "plan"}, run.plan || "(not kept)"));
}

function showReproduction(run) {
  const folder = forShell(run.folder ?? "");
  const commands = [[run.replayable ? "Run the scenario again, with the same seed"
                                    : "Make another attempt; this run cannot be repeated exactly",
                     run.reproduce]];
  if (run.folder && run.replayable) {
    commands.push(["Replay exactly this plan, and verify the trace",
                   `assize replay ${folder}${run.permissions}`]);
  }
  if (run.folder) {
    commands.push(["See one event", `assize log ${folder} --event ${run.story[0]?.id ?? 1}`],
                  ["Draw the timeline", `assize timeline ${folder} -o timeline.svg`]);
  }
  const section = byId("reproduction");
  for (const [what, command] of commands) {
    section.append(element("h3", {}, what), element("div", {class: "command"},
      element("code", {}, command), copyButton(command)));
  }
  section.append(element("p", {class: "quiet"},
    `assize ${run.version} (${run.git}) · trace `, element("code", {}, run.trace_hash),
    run.deterministic ? " · run twice, with the same trace" : ""));
}
