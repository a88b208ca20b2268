"use strict";
// What the page does not know. The API omits the groups and transactions of a coordinator that is
// down, and all topics while no node has metadata. The page keeps them, marked as unknown.

const STATE_TOPICS = {groups: "__consumer_offsets", transactions: "__transaction_state"};

// Returns true if a coordinator of "groups" or of "transactions" cannot say what it has.
function lacksCoordinator(cluster, kind) {
  const isRunning = (id) => ["up", "paused", "stopping"].includes(
    cluster.nodes.find((node) => node.id === id)?.state);
  const partitions = cluster.topics.find(({name}) => name === STATE_TOPICS[kind])?.partitions ?? [];
  return cluster.metadata_from === null || !partitions.every(({leader}) => isRunning(leader));
}

// Returns the state of the cluster with the entries of the earlier state that are now unknown. Such
// an entry has `known_ns`, the time at which it was last seen.
function withLastKnown(cluster, earlier) {
  const keep = (kind, key) => {
    const present = new Set(cluster[kind].map((each) => each[key]));
    const gone = (earlier?.[kind] ?? []).filter((each) => !present.has(each[key]));
    cluster[kind].push(...gone.map((each) => ({known_ns: earlier.now_ns, ...each})));
    cluster[kind].sort((a, b) => (a[key] < b[key] ? -1 : 1));
  };
  if (cluster.metadata_from === null) keep("topics", "name");
  if (lacksCoordinator(cluster, "groups")) keep("groups", "name");
  if (lacksCoordinator(cluster, "transactions")) keep("transactions", "transactional_id");
  return cluster;
}

const isUnknown = (entry) => entry.known_ns !== undefined;

const unknownNote = (entry, why) => !isUnknown(entry) ? "" : element("div", {class: "status undecided"},
  `Unknown, because ${why}. This was its state at ${onClock(entry.known_ns, 1)}.`);
