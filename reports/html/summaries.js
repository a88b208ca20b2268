"use strict";
// The accounts of deliveries, consumer groups, pipelines, and requests that ended with an error.

function showAccounts(run) {
  fillSection("deliveries", run.deliveries,
    ["From", "To", "Guarantee", "Once", "Duplicated", "Lost or skipped", "Of these by the cluster",
     "Not delivered yet", "Not checked", "Outputs without input", "Without identity"],
    (each) => [each.from || "the application", each.to || `group ${each.group}`, each.guarantee,
               each.once, each.repeated, each.lost, each.lost_by_cluster, each.behind,
               each.unchecked, each.without_input, each.without_identity],
    run.deliveries.flatMap((each) => each.causes.map((cause) =>
      element("p", {}, `${each.to || each.group}: ${cause}.`))));
  for (const {sentence, lines} of run.missing_checks) {
    const section = run.not_checked.length ? "story" : "deliveries";
    if (section === "deliveries") byId(section).hidden = byId("deliveries-link").hidden = false;
    byId(section).append(element("p", {}, `Undecided: ${sentence}`),
      ...(lines.length ? [element("pre", {}, lines.join("\n"))] : []));
  }
  fillSection("readers", run.readers,
    ["Reader", "Topic", "Acknowledged",
     run.clients ? "Processed, or fetched by a real client" : "Processed",
     "Before its start", "Skipped", "Lost",
     "Deleted", "Aborted", "Pending", "Not checked"],
    (each) => [each.kind === "consumer" ? each.reader
      : `${each.kind.replace("_", " ")} ${each.reader}`,
      each.topic,
               each.acknowledged, each.processed, each.before_start, each.skipped, each.lost,
               each.deleted, each.aborted, each.pending, each.unchecked], []);
  fillSection("groups", run.groups,
    ["Group", "Processed once", "Duplicated", "Skipped", "Deleted before it read them",
     "Not processed yet", "From before it began"],
    (each) => [each.group, each.processed_once, each.repeated, each.skipped, each.never_seen,
               each.behind, each.before_start ?? 0],
    [...backlogsOf(run.groups), ...causesOf(run.groups, "Records", "skipped")]);
  fillSection("pipelines", run.pipelines,
    ["Group", "Writes", "Inputs that took effect once", "Duplicated", "Lost", "Not processed yet",
     "Wrong results", "Transactions committed", "Aborted"],
    (each) => [each.group, each.output, each.processed_once, each.repeated, each.lost, each.behind,
               each.wrong_folds, each.committed, each.aborted],
    [...backlogsOf(run.pipelines), ...causesOf(run.pipelines, "Inputs", "lost")]);
  fillSection("errors", run.errors.filter(({outcome}) => outcome !== "ok"),
    ["Request", "Error", "Told the client", "Took effect", "Did not", "Not known"],
    (each) => [each.request.replaceAll("_", " "), each.error || "none", OUTCOMES[each.outcome],
               each.applied, each.not_applied, each.undecided], []);
  if (run.clients) showRealClients(run.clients);
}

function showRealClients({warnings, groups, transactions, ids, requests}) {
  const table = (rows, heads) => fillSection("clients", rows, heads, (row) => row, []);
  byId("clients").append(...warnings.map((each) => element("p", {}, `Warning: ${each.text}.`)));
  table(groups.map((each) => [
    each.group, each.members_most, each.members, each.rebalances,
    Object.entries(each.committed).map((pair) => pair.join("@")).join(" "), each.lag,
    each.before_start]),
    ["Group", "Members at most", "At the end", "Rebalances", "Committed", "Lag",
     "Records from before it began"]);
  table(transactions.flatMap((each) => Object.entries(each.outcomes).map(([outcome, count]) => [
    each.transactional_id, outcome.replaceAll("_", " "), count.transactions, count.records,
    each.timeout_ms])),
    ["transactional.id", "Outcome", "Transactions", "Records", "transaction.timeout.ms"]);
  table(Object.entries(ids), ["Name in this report", "client.id"]);
  table(Object.entries(requests), ["API", "Requests"]);
}

const OUTCOMES = {fail: "failed", info: "unknown"};

// Fills a section with a table of accounts, if there are any: texts first, then counts.
function fillSection(id, accounts, heads, cellsOf, more) {
  if (!accounts.length) return;
  byId(id).hidden = false;
  byId(`${id}-link`).hidden = false;
  const isCount = cellsOf(accounts[0]).map((cell) => typeof cell === "number");
  const rows = accounts.map((each) => element("tr", {}, cellsOf(each).map((cell, i) =>
    element("td", {class: isCount[i] ? "number" : "name"}, isCount[i] ? grouped(cell) : cell))));
  byId(id).append(element("div", {class: "scroll"}, element("table", {class: "narrow"},
    element("thead", {}, element("tr", {}, heads.map((head, i) =>
      element("th", {class: isCount[i] ? "number" : ""}, head)))),
    element("tbody", {}, rows))), ...more);
}

function backlogsOf(accounts) {
  return accounts.filter((each) => each.backlog).map(({group, backlog}) => element("p", {},
    `${group} is slow, not stuck: it needs ${milliseconds(backlog.needs_ms)} more, ` +
    `and processes ${measured(backlog.processed_per_second)} a second of ` +
    `${measured(backlog.written_per_second)} written.${retentionOf(backlog)}`));
}

function retentionOf({retention, is_overtaken: isOvertaken, retention_after_ms: after}) {
  if (!retention) return "";
  if (isOvertaken) return ` ${retention} would delete records first.`;
  return ` It would catch up before ${retention} deletes any` +
    `${after ? `, but not after ${milliseconds(after)} of such load` : ""}.`;
}

function causesOf(accounts, things, skipped) {
  const rows = accounts.flatMap((account) => account.causes.map((cause) => element("tr", {},
    element("td", {}, element("span", {class: "name"}, account.group)),
    element("td", {class: "number"}, grouped(cause.records)),
    element("td", {}, cause.anomaly === "skipped" ? skipped : cause.anomaly),
    element("td", {}, cause.cause,
      element("div", {class: "quiet"}, cause.witness.flatMap((id) =>
        [eventLink(id), " "]))),
    element("td", {}, cause.promised ? element("span", {class: "status violated"}, "violated")
                                     : "none violated"))));
  if (!rows.length) return [];
  return [element("h3", {}, "Causes"), element("div", {class: "scroll"}, element("table", {},
    element("thead", {}, element("tr", {},
      element("th", {}, "Group"), element("th", {class: "number"}, things),
      ["", "Cause", "Guarantee"].map((head) => element("th", {}, head)))),
    element("tbody", {}, rows)))];
}
