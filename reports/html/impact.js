"use strict";
// The account of the run: what became of the records, which sends failed, when partitions could not be
// used, how long sends took, and which configuration would have prevented the harm.

function showAccount(run) {
  byId("account").append(recordsBar(run.account), element("div", {class: "side-by-side"},
    recordsTable(run.account), failuresTable(run.account), ratesTable(run.account),
    latencyTable("latency", "Latency of acknowledged sends", run.account.latency),
    latencyTable("end-to-end", "Latency from send to processing", run.account.end_to_end ?? [])),
    throttledTable(run.account), ...harmsTable(run), refusalsTable(run.account),
    clientErrorsTable(run.account), ...adviceTable(run.advice), waitsTable(run),
    causesTable(run), ...outagesChart(run));
}

function plainTable(id, title, heads, rows) {
  if (!rows.length) return "";
  const isNumber = rows[0].map((cell) => typeof cell === "number");
  const cellOf = (cell, i) => isNumber[i] ? grouped(cell) : cell;
  return element("div", {id}, element("h3", {}, title), element("div", {class: "scroll"},
    element("table", {class: "narrow"},
      element("thead", {}, element("tr", {}, heads.map((head, i) =>
        element("th", {class: isNumber[i] ? "number" : ""}, head)))),
      element("tbody", {}, rows.map((row) => element("tr", {}, row.map((cell, i) =>
        element("td", {class: isNumber[i] ? "number" : cell.length < 10 ? "short" : ""}, cellOf(cell, i)))))))));
}

// --- Records.

const failedSends = (account) => account.failed.reduce((sum, {records}) => sum + records, 0);

// All records that were sent, by their fate.
function recordsBar(account) {
  const parts = [["acknowledged", account.acknowledged - account.lost, "good"],
                 ["acknowledged, then lost", account.lost, "bad"],
                 ["failed", failedSends(account), "unsure"],
                 ["no response", account.unanswered, "quiet"]].filter(([, records]) => records > 0);
  if (!parts.length) return element("p", {class: "quiet"}, "No records were sent.");
  return element("div", {class: "fates"},
    element("div", {class: "bar-of-parts", role: "img",
                    "aria-label": parts.map(([what, records]) => `${records} ${what}`).join(", ")},
      parts.map(([what, records, hue]) => element("span", {title: `${grouped(records)} ${what}`,
        class: `area ${hue}`, style: `flex-grow:${records}`}))),
    element("ul", {class: "legend"}, parts.map(([what, records, hue]) =>
      legendItem(areaSample(hue), element("b", {}, grouped(records)), ` ${what}`))));
}

function recordsTable(account) {
  const rows = [[account.sent, "sent"], [account.acknowledged, "acknowledged"],
                [account.lost, "acknowledged, and lost from the log"],
                [account.repeated, "in the log more than once"],
                [account.reordered, "read in another order than written"],
                [account.skipped, "skipped by a consumer"],
                ...account.deleted_unread.map(({limit, records}) =>
                  [records, `deleted by ${limit} before a consumer read them`])];
  return plainTable("records", "Records", ["", ""], rows);
}

function failuresTable(account) {
  return plainTable("failures", "Sends that failed", ["Error", "Records", "In the log nevertheless"],
    account.failed.map(({error, records, in_log: inLog}) => [error, records, inLog]));
}

// --- Harms, and what would have prevented them.

// Matches the labels of the headline (reports/story/headline.cpp).
function anomalyName({harm, property}) {
  if (harm === "repeated") return "duplicated";
  if (property === "isolation.read-committed") return "aborted read";
  return property === "order.offset-stable" ? "offset conflict" : harm;
}

function harmsTable(run) {
  const rows = run.account.harms.map((harm) => {
    const verdict = run.properties.find(({name}) => name === harm.property);
    const first = verdict?.witness[0];
    return element("tr", {},
      element("td", {}, element("span", {class: "status violated"}, anomalyName(harm))),
      element("td", {}, `${grouped(harm.records)} of ${grouped(harm.of)} ${harm.what}`),
      element("td", {}, harm.sentence || verdict?.summary || "",
        verdict ? element("div", {class: "quiet"},
          `${verdict.promised ? "Guaranteed" : "Not guaranteed"}: ${verdict.reason} `,
          first ? eventLink(first, "see it") : "") : ""));
  });
  if (!rows.length) return [];
  return [element("h3", {}, "Effects on records"), element("div", {class: "scroll"},
    element("table", {id: "harms"}, element("tbody", {}, rows)))];
}

function refusalsTable(account) {
  return plainTable("refusals", "Rejected logins and requests", ["Reason", "Times", "Fix", ""],
    (account.refusals ?? []).map(({reason, times, remedy, first}) => [reason, times, remedy,
      eventLink(first, "see it")]));
}

function clientErrorsTable(account) {
  return plainTable("client-errors", "Errors that applications got",
    ["Client", "Call", "Error", "Times", "Cause", ""],
    (account.client_errors ?? []).map(({client, call, topic, error, times, cause, first}) =>
      [client, topic ? `${call} (${topic})` : call, error, times, cause,
       eventLink(first, "see it")]));
}

function adviceTable(advice) {
  if (!advice.length) return [];
  const code = (text) => element("code", {}, text);
  return [plainTable("advice", "Proposed changes of the configuration",
    ["Where", "Key", "In this run", "Change it to", "Cost", "Tested"],
    advice.map((each) => [each.where, code(each.key), code(each.present), code(each.proposed),
                          each.cost, each.tested ? "yes" : "no"]))];
}

// --- Latency.

function ratesTable({throughput}) {
  return plainTable("rates", "Throughput", ["Records", "Number"],
    throughput?.acknowledged_per_second ? [
      ["acknowledged a second", Math.round(throughput.acknowledged_per_second)],
      ["processed a second by the slowest reader", Math.round(throughput.processed_per_second)],
      ["behind when the producers stopped", throughput.lag]] : []);
}

function latencyTable(id, title, periods) {
  const most = Math.max(...periods.map((each) => each.worst_ms), 1);
  // On a scale of powers of ten, from a tenth of a millisecond on.
  const place = (value) => 100 * Math.max(0, Math.log10(value * 10) / Math.log10(most * 10));
  const scale = (each) => element("div", {class: "range", title: "median, p99 and slowest"},
    element("i", {style: `left:${place(each.median_ms)}%;` +
                         `width:${place(each.worst_ms) - place(each.median_ms)}%`}),
    element("b", {style: `left:${place(each.p99_ms)}%`}));
  return plainTable(id, title,
    ["Faults", "Sends", "Median", "p99", "Slowest", "From median to slowest, p99 marked"], periods.map((each) =>
      [each.period, each.sends, milliseconds(each.median_ms), milliseconds(each.p99_ms),
       milliseconds(each.worst_ms), scale(each)]));
}

function throttledTable(account) {
  return plainTable("throttled", "Clients that were throttled",
    ["User", "Client id", "Quota", "Requests", "In all", "Longest"],
    account.throttled.map((each) => [each.user, each.client_id, each.quota, each.requests,
                                     milliseconds(each.total_ms), milliseconds(each.longest_ms)]));
}

// --- Outages.

const lengthAndBegin = ([from, to]) => [milliseconds(to - from), onClock(Math.round(from * 1e6))];

function waitsTable(run) {
  const {longest_write_outage: write, longest_read_outage: read,
         longest_commit_outage: commit} = run.account;
  return plainTable("waits", "Longest waits of clients", ["Wait", "For", "From", "Meanwhile"],
    [[write, "could not write to"], [read, "got nothing from"],
     [commit, "could not commit its offset of"]].filter(([wait]) => wait)
      .map(([wait, what]) => [`${wait.client} ${what} ${wait.partition}`,
                              ...lengthAndBegin(wait.span_ms), wait.cause]));
}

function causesTable(run) {
  const all = run.account.cluster_outages ?? [];
  // The longest of each kind is always there.
  const shown = all.filter(({kind}, i) =>
    i < OUTAGES_SHOWN || all.findIndex((other) => other.kind === kind) === i);
  const title = shown.length < all.length ? `Outages (${shown.length} of ${all.length})` : "Outages";
  return plainTable("outage-causes", title, ["Outage", "Longest", "From", "Times", "Meanwhile"],
    shown.map((each) =>
      [each.what, ...lengthAndBegin(each.longest_ms), each.times, each.cause]));
}

// --- Partitions that could not be used, as bars over the time of the run.

const OUTAGES_SHOWN = 16;

function outagesChart(run) {
  const {outages} = run.account;
  if (!outages.length) return [];
  const end = run.stats.virtual_ns / 1e6;
  const rows = outages.slice(0, OUTAGES_SHOWN).map((outage) => element("tr", {},
    element("td", {class: "name"}, outage.partition),
    element("td", {class: "wide"}, element("div", {class: "time-bar"},
      spansIn(outage.below_min_isr_ms, end, "area unsure few", "too few replicas in sync"),
      spansIn(outage.without_leader_ms, end, "area bad none", "no leader"))),
    element("td", {class: "number"}, outageText(outage.longest_without_leader_ms)),
    element("td", {class: "number"}, outageText(outage.longest_below_min_isr_ms)),
    element("td", {class: "number"}, grouped(outage.elections) +
      (outage.unclean_elections ? `, ${grouped(outage.unclean_elections)} unclean` : ""))));
  const more = outages.length - rows.length;
  const colors = element("ul", {class: "legend"}, [["bad", "no leader"],
    ["unsure", "fewer replicas in sync than min.insync.replicas: acks=all is rejected"],
    ["fault", "a fault is active"]].map(([pattern, what]) => legendItem(areaSample(pattern), what)));
  return [element("h3", {}, "Partitions without a leader or below min.insync.replicas"),
    element("div", {class: "scroll"}, element("table", {id: "outages"},
      element("thead", {}, element("tr", {}, element("th", {}, "Partition"),
        element("th", {}, element("div", {class: "time-axis"},
          [0, 0.25, 0.5, 0.75, 1].map((part) => element("span", {style: `left:${100 * part}%`},
            onClock(end * part * 1e6, 1))))),
        ["Longest without leader", "Longest below minimum", "Elections"].map((text) =>
          element("th", {class: "number"}, text)))),
      element("tbody", {}, rows))), colors,
    more > 0 ? element("p", {class: "quiet"}, `${counted(more, "more partition")} not shown.`) : ""];
}

const outageText = (value) => value > 0 ? milliseconds(value) : "";

function spansIn(spans, end, kind, what) {
  return spans.map(([from, to]) => element("i", {class: kind,
    title: `${what} for ${milliseconds(to - from)}`,
    style: `left:${100 * from / end}%;width:${100 * (to - from) / end}%`}));
}

// Faults lie behind the bars, once the events are read.
function showFaultsInAccount({events, faults}) {
  const end = events.time[events.size - 1] || 1;
  for (const bar of document.querySelectorAll("#outages .time-bar")) {
    bar.prepend(...faults.map((fault) => element("i", {class: "area fault", title: fault.what,
      style: `left:${100 * events.time[fault.from] / end}%;` +
             `width:${100 * (events.time[fault.to] - events.time[fault.from]) / end}%`})));
  }
}
