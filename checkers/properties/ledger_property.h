#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "checkers/properties/property.h"
#include "checkers/state/ledger.h"
#include "checkers/verdict.h"

namespace assize::checkers {

class GroupDelivery;

// --- These guarantees are checked by searching the ledger, which is the history of all sends,
// appends and deliveries. The checks do not handle events themselves.

/// Checks delivery.at-least-once: the final read must receive each acknowledged send. Each consumer
/// that is running at the end must also receive each acknowledged send from its first position
/// onwards. A consumer group must process each record from its first position onwards. Records that
/// were deleted by retention or on request are excluded.
/// Source: the invariants `acknowledged_is_delivered` and `processing_follows_commits`.
Findings check_at_least_once(const RunState& run, const GroupDelivery& groups);

/// Checks delivery.at-most-once: a send must not be in the log at two offsets, a reader must not
/// receive a send twice, and a consumer group must not process a record twice. A truncated copy,
/// for example on a replaced leader, counts only if one reader received both copies.
/// Source: the invariants `written_at_most_once`, `delivered_at_most_once` and
/// `processing_follows_commits`.
Findings check_at_most_once(const RunState& run, const GroupDelivery& groups);

/// Checks delivery.exactly-once, which combines at-least-once and at-most-once. In addition, a
/// pipeline must have exactly one committed result for each input, and the result must be
/// consistent with all earlier inputs (`one_output_per_input`). In the result, Findings::exposure
/// counts the sends and offsets by outcome. Each send and each offset is counted exactly once.
Findings check_exactly_once(const RunState& run, const GroupDelivery& groups);

/// Checks group.orderly-handover: the next owner of a partition must not repeat any record that the
/// previous owner has processed. We check only handovers in which the previous owner gave up the
/// partition normally. A handover is excluded if a commit for the records failed or got no
/// response. The guarantee is exercised only if a member gave up a partition after processing
/// records.
/// Source: Kafka, ConsumerRebalanceListener.onPartitionsRevoked; enable.auto.commit.
Findings check_orderly_handover(const RunState& run, const GroupDelivery& groups);

/// Checks atomicity.transaction: either all records and offsets of a transaction are committed, or
/// none of them is. The result that the producer received must also be correct. Partitions that
/// have no marker yet are ignored. The guarantee is not exercised if the run has no transactions.
/// Source: the invariants `markers_agree` and `atomic_transactions`.
Findings check_atomicity(const RunState& run);

/// Checks isolation.read-committed: a consumer with isolation.level=read_committed must not receive
/// records of aborted or open transactions, or records beyond the last stable offset. The last
/// stable offset is the start of the first transaction that has no committed marker.
///
/// Other consumers are also checked, although Kafka does not give them this guarantee. The
/// guarantee is not exercised if the run has no transactions.
/// Source: the invariants `reads_only_committed` and `valid_last_stable_offset`.
Findings check_read_committed(const RunState& run);

/// Checks delivery.no-phantom: each delivered record must have been sent with the same key and to
/// the same partition. A record must not be in any log if its producer reported that the record was
/// definitely not written.
/// Source: the invariant `only_sent_is_delivered`;
/// docs/internals/rules.md#what-an-error-says-about-a-record.
Findings check_no_phantom(const RunState& run);

/// Checks order.no-skip: a reader must not skip an existing record between two consecutive
/// deliveries. A record exists if another reader received it or a leader committed it. A reader may
/// skip control records and records that have already been deleted. The ledger shows what each gap
/// contained.
/// Source: the invariant `read_in_offset_order`.
Findings check_no_skip(const RunState& run);

/// Checks order.offset-stable: all readers must always see the same record at a given offset of a
/// partition. If an acknowledgement gave this offset to a record, the readers must see that record.
/// If a topic is created again, its offsets are checked separately.
/// Source: the invariant `one_record_per_offset`.
Findings check_offset_stable(const RunState& run);

/// Checks order.partition: each reader must receive the records of a partition with increasing
/// offsets, and must not receive a record below its first position. The check restarts when the
/// partition is assigned again, or when the position changes because of a seek, auto.offset.reset
/// or a detected truncation. Together with order.offset-stable, this ensures that all readers see
/// the same order.
/// Source: the invariant `read_in_offset_order`.
Findings check_partition_order(const RunState& run);

/// Checks order.producer: the records that a producer sends to a partition must appear in the order
/// in which they were sent. Each incarnation (the time between two restarts) of a producer is
/// checked separately.
/// Source: the invariants `written_in_order` and `delivered_in_order`.
Findings check_producer_order(const RunState& run);

/// Checks group.commit-monotonic: coordinators must accept commits only from the current generation
/// (`only_current_members_commit`). A committed offset may decrease in only two cases. Either the
/// consumer's position decreased because of a seek, a reset or a truncation, or a client outside
/// the group committed the offset.
Findings check_commit_monotonic(const RunState& run);

// --- Queries on the ledger.

/// Returns true if any record was written or delivered. Otherwise, the run has tested nothing.
bool saw_records(const state::Ledger& ledger);

/// Returns true if a reader has isolation.level=read_committed.
bool reads_committed(const RunState& run, const state::Ledger& ledger,
                     const state::ReadSpan& read_span);

/// Returns the Scope (the affected part of the run) for a violation that involves a transaction. If
/// `transaction` is kNoNumber, no field of the result is set.
Scope scope_of_transaction(const state::Ledger& ledger, std::uint32_t transaction);
/// Returns the event after which the outcome of a transaction cannot change. We look for the next
/// committed transaction with the same transactional id, and return the end of that later
/// transaction. Its markers also close any earlier records that are still open. If there is no such
/// transaction, returns the last event of the run.
sim::EventId settled_by(std::uint32_t transaction, const RunState& run);
/// Returns the Scope (the affected part of the run) for a violation that involves a record. The
/// result names the record's location, producer and transaction. `send` may be an unknown SendRef.
Scope scope_of(const state::Ledger& ledger, state::SendRef send,
               const state::RecordLocation& location);
/// Returns the name of the producer of a send, or an empty string if the send is unknown.
std::string producer_of(const state::Ledger& ledger, state::SendRef send);
/// Returns the ledger's information about the copy of a send at the given offset.
state::RecordLocation location_of(const state::Ledger& ledger, state::SendRef send,
                                  std::uint32_t partition, std::int64_t offset);
/// Returns the event that appended the record at `location`. If the append is unknown, returns the
/// event that delivered the record.
sim::EventId appearance_of(const state::Ledger& ledger, const state::RecordLocation& location);
/// Returns the send with which a pipeline worker wrote the result `made`. Returns an unknown
/// SendRef if there is no such send.
state::SendRef result_of(const state::Ledger& ledger, const state::ReadSpan& read_span,
                         const state::Transformation& made);
/// Returns the event that removed a record from `location`. This event is either a deletion or the
/// election of a leader that did not have the record. Returns kNoEvent if the event is unknown.
sim::EventId removal_of(const state::Ledger& ledger, const state::RecordLocation& location);

/// Like removal_of(), for an acknowledged record. A divergent replica can acknowledge a record long
/// after an election has dropped it, and the loss occurs only then.
sim::EventId loss_of(const state::Ledger& ledger, state::SendRef send,
                     const state::RecordLocation& location);

/// Returns the last event that changed whether readers can receive a send. This event is the
/// append, the removal, or the transaction marker. Returns kNoEvent if there was no such event.
sim::EventId last_change_of(state::SendRef send, const RunState& run);

/// Returns the leader epoch of a written batch, or std::nullopt if `written` is kNoNumber.
std::optional<std::int32_t> epoch_of(const state::Ledger& ledger, std::uint32_t written);

/// Adds counters that show how much the run tested the guarantee: "sends", "batches_retried",
/// "answers_lost" and "elections".
void count_risks(Findings& findings, const state::Ledger& ledger);

}  // namespace assize::checkers
