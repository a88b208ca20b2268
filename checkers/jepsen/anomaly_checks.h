#pragma once

#include "checkers/jepsen/anomaly.h"
#include "checkers/jepsen/logs.h"

namespace assize::checkers {

// One check per family of anomalies. Each adds what it finds, in the order of the history, in time
// linear in the history unless it says otherwise.
// Source: jepsen.tests.kafka, where not said to be ours.

/// inconsistent-offsets: an offset holds two values.
void check_inconsistent_offsets(const Logs& logs, HistoryFindings& findings);
/// duplicate: a value lies at two offsets. Polling one offset twice is none.
void check_duplicates(const Logs& logs, HistoryFindings& findings);

/// G1a and aborted-read-in-aborted-reader: what surely failed to be sent is polled.
void check_aborted_reads(const Logs& logs, HistoryFindings& findings);
/// garbage-read (ours): what nobody sent is polled.
void check_garbage_reads(const Logs& logs, HistoryFindings& findings);
/// precommitted-read: one operation sends a value and polls it. Once per operation.
void check_precommitted_reads(const Logs& logs, HistoryFindings& findings);

/// lost-write: a value was surely sent, a later one was polled, and it was not.
void check_lost_writes(const Logs& logs, HistoryFindings& findings);
/// unseen: values acknowledged that no operation which ended well had polled at the end: lost, or
/// late. One finding for all of them.
void check_unseen(const Logs& logs, HistoryFindings& findings);

/// int-poll-skip, int-nonmonotonic-poll, int-send-skip, int-nonmonotonic-send: within one
/// operation.
void check_within_operations(const Logs& logs, HistoryFindings& findings);
/// poll-skip, nonmonotonic-poll, nonmonotonic-send: from one operation of a process to its next.
/// Departs: a poll of an empty list does not make Jepsen's checker's position unknown.
void check_along_processes(const Logs& logs, HistoryFindings& findings);

/// group-loses-records, group-delivers-twice, committed-offset-regress (ours): checked against the
/// offsets that a group committed. In a history that names groups these are its commits. Otherwise
/// a poll that ended well after `subscribe` has committed what it returned, as in Jepsen's
/// workload.
void check_groups(const Logs& logs, HistoryFindings& findings);

/// append-not-linearizable (ours): what was sent after another's acknowledgement lies before it.
/// Jepsen sees it as G0-realtime, and allows that.
void check_append_order(const Logs& logs, HistoryFindings& findings);

/// G0, G1c, G0-realtime, G1c-realtime: circles of operations of which each must come before the
/// next. Finds at least one in each strongly connected component that has one, and shows a short
/// one.
/// Departs: a cycle is classified by its own edges. One without the order of appends is found, and
/// is an anomaly, whatever ww-deps says.
void check_cycles(const Logs& logs, WwDeps ww_deps, HistoryFindings& findings);

}  // namespace assize::checkers
