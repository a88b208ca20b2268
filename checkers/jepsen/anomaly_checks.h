#pragma once

#include "checkers/jepsen/anomaly.h"
#include "checkers/jepsen/logs.h"

namespace assize::checkers {

// This file declares one check for each family of anomalies. Each check adds its anomalies in the
// order of the history. A check takes linear time in the size of the history, unless its comment
// says otherwise.
// Source: jepsen.tests.kafka, except for the checks that are marked "not in Jepsen".

/// Finds inconsistent-offsets: two different values appear at one offset.
void check_inconsistent_offsets(const Logs& logs, HistoryFindings& findings);
/// Finds duplicate: a value appears at two offsets. Polling an offset twice is not a duplicate.
void check_duplicates(const Logs& logs, HistoryFindings& findings);

/// Finds G1a and aborted-read-in-aborted-reader: a value was polled although its send definitely
/// failed.
void check_aborted_reads(const Logs& logs, HistoryFindings& findings);
/// Finds garbage-read (not in Jepsen): a value was polled but never sent.
void check_garbage_reads(const Logs& logs, HistoryFindings& findings);
/// Finds precommitted-read: one operation both sends and polls a value. Reports at most one anomaly
/// for each operation.
void check_precommitted_reads(const Logs& logs, HistoryFindings& findings);

/// Finds lost-write: a value was definitely sent but never polled, although a later value was
/// polled.
void check_lost_writes(const Logs& logs, HistoryFindings& findings);
/// Finds unseen: values were acknowledged, but no successful operation had polled them when the
/// history ended. These values are either lost or late. Reports one anomaly for all such values.
void check_unseen(const Logs& logs, HistoryFindings& findings);

/// Finds the anomalies within a single operation: int-poll-skip, int-nonmonotonic-poll,
/// int-send-skip and int-nonmonotonic-send.
void check_within_operations(const Logs& logs, HistoryFindings& findings);
/// Finds the anomalies between consecutive operations of a process: poll-skip, nonmonotonic-poll
/// and nonmonotonic-send.
/// Departs: Unlike Jepsen's checker, we keep the known position when a poll returns an empty list.
void check_along_processes(const Logs& logs, HistoryFindings& findings);

/// Finds group-loses-records, group-delivers-twice and committed-offset-regress (not in Jepsen).
/// The check compares polls with the offsets that a group committed.
///
/// If the history names its groups, the check uses the commit operations. Otherwise, the check
/// assumes that consumers behave as in Jepsen's workload. In that workload, a subscribed consumer
/// commits the returned messages as part of each successful poll.
void check_groups(const Logs& logs, HistoryFindings& findings);

/// Finds append-not-linearizable (not in Jepsen): message A was acknowledged before message B was
/// sent, but B has the lower offset. Jepsen classifies this case as G0-realtime and allows it.
void check_append_order(const Logs& logs, HistoryFindings& findings);

/// Finds G0, G1c, G0-realtime and G1c-realtime. These anomalies are cycles in which each operation
/// must come before the next operation. The check reports at least one short cycle for each
/// strongly connected component that contains a cycle.
/// Departs: We classify a cycle only by its own edges. A cycle that does not depend on the order of
/// appends is always reported as an anomaly, regardless of the option ww-deps.
void check_cycles(const Logs& logs, WwDeps ww_deps, HistoryFindings& findings);

}  // namespace assize::checkers
