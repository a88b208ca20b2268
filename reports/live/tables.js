"use strict";
// The lists of the page: faults, topics, records, groups and transactions.

const partitionName = ({topic, partition}) => `${topic}-${partition}`;

function showFaultList() {
  const isOver = (fault) => fault.state === "over";
  const current = ["active", "waiting"].flatMap((state) =>
    live.faults.filter((fault) => fault.state === state).reverse());
  const [shown, pager] = paged("faults", current, 6);
  const past = live.faults.filter(isOver).sort((a, b) => b.ended_ns - a.ended_ns).slice(0, 3);
  patch(byId("fault-list"), current.length ? "" : quiet("No fault is active."),
    element("ul", {}, [...shown, ...past].map((fault) =>
      element("li", {class: fault.state, "data-key": fault.id},
        element("div", {}, element("b", {}, fault.what),
          element("span", {class: "quiet"}, ` · ${faultProgress(fault)}`),
          fault.error ? element("div", {class: "also"}, `Failed: ${fault.error}`) : ""),
        isOver(fault) ? "" : actButton(["end", fault.id], {"aria-label": `End ${fault.what}`},
                                       "End")))), pager);
}

function faultProgress({state, reason, hits, began_ns: began, ended_ns: ended}) {
  if (state === "waiting") return reason ? `waiting: ${reason}` : "waiting";
  if (began === null) return "never began";
  const time = state === "active" ? `since ${onClock(began, 1)}`
                                  : `over at ${onClock(ended ?? began, 1)}`;
  return `${time} · ${reason ?? counted(hits, "hit")}`;
}

// Returns the class and the words for the state of a partition.
function healthOf({leader, isr, replicas, high_watermark: highWatermark}, topic) {
  if (isUnknown(topic)) return ["undecided", "unknown"];
  if (leader === null) return ["violated", "offline"];
  if (highWatermark === null) return ["violated", "leader not running"];
  if (isr.length < Math.min(topic.min_insync_replicas, replicas.length)) {
    return ["violated", "under min ISR"];
  }
  return isr.length < replicas.length ? ["undecided", "under-replicated"] : ["held", "in sync"];
}

// Returns all partitions, each with its name, its topic and its health.
const allPartitions = () => live.cluster.topics.flatMap((topic) => topic.partitions.map((each) =>
  ({...each, topic, name: `${topic.name}-${each.partition}`, health: healthOf(each, topic)})));

function filteredPartitions() {
  const text = byId("filter").value.trim().toLowerCase();
  const [withInternal, onlyUnhealthy] = ["with-internal", "only-unhealthy"].map(byId);
  return allPartitions().filter(({name, topic, health}) => name.toLowerCase().includes(text) &&
    (withInternal.checked || !topic.internal) && (!onlyUnhealthy.checked || health[0] !== "held"));
}

function showTopics(partitions) {
  const [shown, pager] = paged("partitions", partitions, 20);
  const rows = shown.flatMap((each, i) =>
    [each.topic === shown[i - 1]?.topic ? "" : topicRow(each.topic), partitionRow(each)]);
  const hasTopics = live.cluster.topics.some((topic) => !topic.internal);
  patch(byId("topic-list"), pager, shown.length
    ? table(["Partition", "State", "Leader", "#Epoch", "ISR", "Replicas and their log ends",
             "#Log start", "#Last stable", "#High watermark", "Records"], rows)
    : quiet(hasTopics ? "No partition matches the filter."
      : live.cluster.metadata_from === null ? "The topics are unknown, because no node is running."
      : "There is no topic yet."));
}

function topicRow(topic) {
  const settings =
    Object.entries({"min.insync.replicas": topic.min_insync_replicas, ...topic.config});
  return element("tr", {class: "topic", "data-key": `topic ${topic.name}`},
    element("td", {colspan: 10},
      menuButton(["topic", topic.name], {class: "more"}, topic.name), " ",
      element("span", {class: "quiet"}, [counted(topic.partitions.length, "partition"),
        ...settings.map(([key, value]) => `${key}=${value}`)].join(" · ")),
      unknownNote(topic, "no node is running")));
}

function partitionRow(partition) {
  const {name, health, leader, isr, elr} = partition;
  return element("tr", {"data-key": name},
    cell(menuButton(["partition", name], {class: "more"}, name)),
    cell(element("span", {class: `status ${health[0]}`}, health[1])),
    cell(leader === null ? "none" : brokerName(leader)), numberCell(partition.leader_epoch),
    cell(`{${isr}}`, elr.length ? element("span", {class: "quiet"}, ` ELR {${elr}}`) : ""),
    cell(partition.replicas.map((id) => {
      const {role, text} = replicaOf(partition, id, id);
      return element("span", {class: `replica ${role}`}, text);
    })),
    [partition.log_start, partition.last_stable_offset, partition.high_watermark].map(numberCell),
    cell(actButton(["records", partition.topic.name, partition.partition],
                   {"aria-label": `Show the last records of ${name}`}, "Show")));
}

let recordsQuery = "";  // Of the partition in the dialog.

function openRecords(topic, partition) {
  recordsQuery = new URLSearchParams({topic, partition, last: 20});
  patch(byId("records-title"), `Last records of ${partitionName({topic, partition})}`);
  patch(byId("record-list"), quiet("Reading…"));
  byId("last-records").showModal();
  refreshNow();
}

async function refreshRecords(get) {
  const query = recordsQuery;
  const parts = await get(`records?${query}`).then(recordTable, (error) => [quiet(error.message)]);
  if (query === recordsQuery) patch(byId("record-list"), parts);
}

function recordTable({broker, high_watermark: highWatermark, records, stopped}) {
  const shown = (bytes) => bytes === null ? "null" : (bytes.text ?? `0x${bytes.hex}`) +
    (bytes.truncated ? `… (${counted(bytes.bytes, "byte")})` : "");
  const bytesCell = (text) => element("td", {class: "mono bytes"}, text);
  const rows = [...records].reverse().map((record) => element("tr", {"data-key": record.offset},
    numberCell(record.offset), bytesCell(record.control ? "" : shown(record.key)),
    bytesCell(record.control ? "" : shown(record.value)),
    bytesCell(record.headers.map(({key, value}) => `${shown(key)}=${shown(value)}`).join("\n")),
    cell([record.control ? `${record.control} marker` : record.transactional && "transactional",
          record.offset >= highWatermark && "above the high watermark"]
      .filter(Boolean).join(", "))));
  return [quiet(`The log of ${brokerName(broker)}, the latest record first. ` +
                `The high watermark is ${grouped(highWatermark)}.`),
          rows.length ? table(["#Offset", "Key", "Value", "Headers", "Notes"], rows)
                      : quiet("The log is empty."),
          stopped ? quiet(`Older records were not read: ${stopped}`) : ""];
}

function showGroups() {
  const [shown, pager] = paged("groups", live.cluster.groups, 5);
  patch(byId("group-list"), pager, shown.length
    ? table(["Group and members", "Client id", "Assignment", "#Lag"], shown.flatMap(groupRows))
    : quiet(lacksCoordinator(live.cluster, "groups")
      ? "The groups are unknown, because a coordinator is down." : "There is no group."));
}

function groupRows(group) {
  const lags = new Map(group.offsets.map((each) => [partitionName(each), each.lag]));
  const lagOf = (names) => {
    const known = names.map((name) => lags.get(name) ?? null);
    return isUnknown(group) || known.includes(null) ? null : known.reduce((sum, lag) => sum + lag, 0);
  };
  const processes = new Map(Object.entries(live.timeline?.member_ids ?? {})
    .map(([process, id]) => [id, process]));
  const nameOf = ({id}) => processes.get(id) ?? id;
  const [members, pager] = paged(`members of ${group.name}`, group.members.toSorted((a, b) =>
    nameOf(a).localeCompare(nameOf(b), "en", {numeric: true})), 10);
  const wide = (...children) => element("td", {colspan: 3}, ...children);
  return [
    element("tr", {class: "topic", "data-key": JSON.stringify([group.name])},
      wide(menuButton(["group", group.name], {class: "more"}, group.name), " ",
        element("span", {class: "quiet"}, [group.state, counted(group.members.length, "member"),
          `${group.protocol} protocol`, `coordinator ${brokerName(group.coordinator)}`]
          .join(" · ")), unknownNote(group, "its coordinator is down"), pager),
      numberCell(lagOf([...lags.keys()]))),
    ...members.map(({id, client_id: clientId, assignment}) => {
      const names = assignment.map(partitionName);
      return element("tr", {"data-key": JSON.stringify([group.name, id])},
        element("td", {class: "bytes", title: id}, nameOf({id})),
        element("td", {class: "bytes"}, clientId),
        element("td", {class: "bytes"}, firstOf(names, 12) || "none"),
        numberCell(lagOf(names)));
    })];
}

function showTransactions() {
  const [shown, pager] = paged("transactions", live.cluster.transactions, 10);
  const rows = shown.map((each) => element("tr", {"data-key": each.transactional_id},
    element("td", {class: "bytes"}, each.transactional_id),
    cell(each.state, unknownNote(each, "its coordinator is down")),
    cell(brokerName(each.coordinator)), numberCell(each.producer_id),
    numberCell(each.producer_epoch),
    cell(`${milliseconds(each.open_ms)} of ${milliseconds(each.timeout_ms)}`),
    element("td", {class: "bytes"}, firstOf(each.partitions.map(partitionName), 8))));
  patch(byId("transaction-list"), pager, rows.length
    ? table(["Transactional id", "State", "Coordinator", "#Producer id", "#Epoch", "Open for",
             "Partitions"], rows)
    : quiet(lacksCoordinator(live.cluster, "transactions")
      ? "The open transactions are unknown, because a coordinator is down."
      : "No transaction is open."));
}
