#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "checkers/properties/property.h"
#include "checkers/state/ledger.h"
#include "checkers/verdict.h"

namespace assize::checkers {

class GroupDelivery;

// --- The properties that are decided by a search of the ledger, and need no events of their own.

/// delivery.at-least-once: each acknowledged send is delivered to the final read, and to each
/// consumer that runs at the end, from its first position on. Records that were deleted by
/// retention or on request do not count. A consumer group processes each record from its first
/// position on. Source: C3 and C7.
Findings check_at_least_once(const RunState& run, const GroupDelivery& groups);

/// delivery.at-most-once: no send is in the log at two offsets, and no reader gets one twice.
/// Truncated copies, such as those of a replaced leader, only count if one reader got both.
/// A consumer group processes no record twice. Source: P6, C5 and C7.
Findings check_at_most_once(const RunState& run, const GroupDelivery& groups);

/// delivery.exactly-once: at least once and at most once. A pipeline has exactly one committed
/// result for each input, which follows from all inputs before it (T12). The exposure is the
/// balance of the ledger: each send and each offset is counted in exactly one row.
Findings check_exactly_once(const RunState& run, const GroupDelivery& groups);

/// group.orderly-handover: if a member gives a partition back in order, and none of its commits for
/// the records fails or goes unanswered, the next owner repeats nothing that it has processed.
/// Vacuous if no member that had processed records gave a partition back.
/// Source: Kafka, ConsumerRebalanceListener.onPartitionsRevoked; enable.auto.commit.
Findings check_orderly_handover(const RunState& run, const GroupDelivery& groups);

/// atomicity.transaction: all records and offsets of a transaction are committed, or none of them,
/// and the result that the producer got is correct. Partitions without a marker do not count yet.
/// Vacuous without transactions. Source: T5 and T6.
Findings check_atomicity(const RunState& run);

/// isolation.read-committed: a consumer with isolation.level=read_committed gets no record of an
/// aborted or open transaction, and none above the last stable offset, which is the start of the
/// first transaction without a committed marker. Other consumers are checked as well, but without a
/// promise. Vacuous without transactions. Source: T7 and T8.
Findings check_read_committed(const RunState& run);

/// delivery.no-phantom: each delivered record was sent, with the same key and to the same
/// partition. Records that were certainly not written according to their producer are in no log.
/// Source: C1, and docs/kafka/rules.md#what-an-error-says-about-a-record.
Findings check_no_phantom(const RunState& run);

/// order.no-skip: a reader does not skip existing records while it reads from one to the next. A
/// record exists if another reader got it or a leader committed it. Control records and records
/// that were deleted by then may be skipped. Source: C4; the gaps are proved by the ledger.
Findings check_no_skip(const RunState& run);

/// order.offset-stable: an offset of a partition always has the same record, for all readers, and
/// for the producer that got the offset in a response. A topic that is created again starts from
/// the beginning. Source: C2.
Findings check_offset_stable(const RunState& run);

/// order.partition: each reader gets the records of a partition with increasing offsets, and none
/// below its first position, until the partition is assigned again or its position is changed (by a
/// seek, auto.offset.reset, or a truncation that it detected). order.offset-stable
/// checks that all readers get the same record at an offset. Together, both guarantee the same
/// order for all readers. Source: C4.
Findings check_partition_order(const RunState& run);

/// order.producer: the records that one incarnation of a producer sends to a partition are there in
/// the order of their sends. Source: P7 and C6.
Findings check_producer_order(const RunState& run);

/// group.commit-monotonic: coordinators only accept commits of the current generation (G3), and a
/// committed offset only decreases if the position of the consumer did (by a seek, a reset, or a
/// truncated log), or if it was committed from outside of the group.
Findings check_commit_monotonic(const RunState& run);

// --- Questions about the ledger.

/// Returns true if any record was written or delivered. Otherwise nothing was tested.
bool saw_records(const state::Ledger& ledger);

/// Returns true if a reader has isolation.level=read_committed.
bool reads_committed(const RunState& run, const state::Ledger& ledger,
                     const state::ReadSpan& read_span);

/// Returns the scope of a transaction; an empty one for kNoNumber.
Scope scope_of_transaction(const state::Ledger& ledger, std::uint32_t transaction);
/// Returns the event by which the outcome of a transaction is final: the end of the next committed
/// one with its transactional id, whose markers close all that is still open.
sim::EventId settled_by(std::uint32_t transaction, const RunState& run);
/// Returns the scope of a record: its place, its producer and its transaction. `send` may be
/// unknown.
Scope scope_of(const state::Ledger& ledger, state::SendRef send,
               const state::RecordLocation& location);
/// Returns the name of the producer of a send; empty if that is unknown.
std::string producer_of(const state::Ledger& ledger, state::SendRef send);
/// Returns what is known of a send at an offset.
state::RecordLocation location_of(const state::Ledger& ledger, state::SendRef send,
                                  std::uint32_t partition, std::int64_t offset);
/// Returns the append of a record at a place, or its delivery if the append is unknown.
sim::EventId appearance_of(const state::Ledger& ledger, const state::RecordLocation& location);
/// Returns the send that has a result of a worker. It is unknown if there is no such send.
state::SendRef result_of(const state::Ledger& ledger, const state::ReadSpan& read_span,
                         const state::Transformation& made);
/// Returns the event that removed a record from its place: the election of a leader without it, or
/// a deletion. kNoEvent if that is unknown.
sim::EventId removal_of(const state::Ledger& ledger, const state::RecordLocation& location);

/// Returns the last event that changed what readers get of a send: its append, its removal, or the
/// marker of its transaction. kNoEvent if there was none.
sim::EventId last_change_of(state::SendRef send, const RunState& run);

/// Returns the leader epoch of a written batch, or nothing for kNoNumber.
std::optional<std::int32_t> epoch_of(const state::Ledger& ledger, std::uint32_t written);

/// Adds the exposure to risks: "sends", "batches_retried", "answers_lost", "elections".
void count_risks(Findings& findings, const state::Ledger& ledger);

}  // namespace assize::checkers
