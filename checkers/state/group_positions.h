#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <set>
#include <vector>

#include "checkers/state/ledger.h"
#include "model/events.h"

namespace assize::checkers {

/// A period in which a consumer read consecutive records without a jump in its position. One
/// assignment of a partition to the consumer (a ReadSpan) can contain several such periods.
struct Stretch {
    const state::ReadSpan* read_span;
    std::uint32_t read_span_index;  // An index into GroupPartition::read_spans.
    /// The change of the consumer's position that started this period, or null if it is unknown.
    const state::ReadSpan::Turn* turn = nullptr;
    /// True if the consumer first tried another starting position, which was out of range.
    bool replaces_turn = false;
    sim::EventId began;  // The event at which the consumer got its starting position.
    /// The first delivery of a record, or `began` if no record was delivered.
    sim::EventId first_delivered;
    std::int64_t begin;  // The starting position.
    std::int64_t end;    // The offset after the last delivered record.

    std::optional<model::PositionReason> set_by() const {
        return turn ? std::optional(turn->reason) : std::nullopt;
    }
    /// Returns true if the stretch started because the consumer's position was out of range. A
    /// reset has only one other cause, which is that the consumer had no position.
    bool follows_out_of_range() const {
        return set_by() == model::PositionReason::kReset &&
               (turn->had_position || replaces_turn || turn->index > 0);
    }
    /// Returns the event at which the starting position was determined. The offsets that were
    /// committed at this event are the ones that apply to the stretch.
    sim::EventId decided() const;
};

/// The history of one consumer group in one partition. It shows which consumer read which records,
/// in chronological order.
/// Invariant: `stretches` is sorted by Stretch::began.
struct GroupPartition {
    std::uint32_t group;
    std::uint32_t partition;
    const state::Commits::OfPartition* commits;
    std::vector<const state::ReadSpan*> read_spans = {};
    std::vector<Stretch> stretches = {};
    /// For each read span, the indexes of its entries in `stretches`.
    std::vector<std::vector<std::uint32_t>> stretches_of = {};
    /// For each read span, the records that the application processed, in chronological order.
    std::vector<const state::PackedVector<state::Processing>*> processed = {};
    /// For each ReadSpan, the input records that a pipeline processed. If the group belongs to a
    /// pipeline, the pointers in `processed` point to the elements of `inputs`.
    std::vector<state::PackedVector<state::Processing>> inputs = {};
    /// The offsets of a pipeline's inputs whose output is in a transaction that has no marker yet.
    std::set<std::int64_t> undecided = {};
    /// True if the group's consumers do not receive the records of aborted transactions.
    bool reads_committed = false;
    /// Set if the group started to read this partition late: it had no position in its first
    /// generation, and got one later through auto.offset.reset=latest. The value is the event at
    /// which the group should have started to read the partition. It is kNoEvent if all records
    /// are due, because the group started at a position from a deleted topic.
    std::optional<sim::EventId> due_since = std::nullopt;

    /// Returns the latest stretch of a read span that contains `offset` and started before the
    /// event `before`. If no stretch matches, returns the first stretch of the read span. Returns
    /// null if the read span has no stretches. `read_span` is an index into `read_spans`.
    const Stretch* stretch_with(std::size_t read_span, std::int64_t offset,
                                sim::EventId before) const;
};

/// Returns the history of each group in each partition, sorted by group and partition.
std::vector<GroupPartition> histories_of(const state::Ledger& ledger);

}  // namespace assize::checkers
