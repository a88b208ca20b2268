#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <set>
#include <vector>

#include "checkers/state/ledger.h"
#include "model/facts.h"

namespace assize::checkers {

/// A part of a read span in which the consumer went on from record to record.
struct Stretch {
    const state::ReadSpan* read_span;
    std::uint32_t read_span_index;                // In GroupPartition::read_spans.
    const state::ReadSpan::Turn* turn = nullptr;  // Set its position. Null: that is not known.
    bool replaces_turn = false;    // Another position was set just before, and was out of range.
    sim::EventId began;            // When it got its position.
    sim::EventId first_delivered;  // `began` if no record was.
    std::int64_t begin;            // That position.
    std::int64_t end;              // After the last record that was delivered.

    std::optional<model::PositionReason> set_by() const {
        return turn ? std::optional(turn->reason) : std::nullopt;
    }
    /// The time at which the offsets were in force that decided on its position.
    sim::EventId decided() const;
};

/// The course of one consumer group in one partition: who read which records, in order of time.
/// Invariant: `stretches` are in the order in which they began.
struct GroupPartition {
    std::uint32_t group;
    std::uint32_t partition;
    const state::Commits::OfPartition* commits;
    std::vector<const state::ReadSpan*> read_spans = {};
    std::vector<Stretch> stretches = {};
    std::vector<std::vector<std::uint32_t>> stretches_of = {};  // By the index of the read span.
    /// The records that its application processed, in order of time; by the index of the read span.
    std::vector<const state::PackedVector<state::Processing>*> processed = {};
    /// The same of a pipeline, if `processed` refers to it.
    std::vector<state::PackedVector<state::Processing>> inputs = {};
    /// The inputs of a pipeline with a result whose transaction has no marker yet.
    std::set<std::int64_t> undecided = {};
    /// True if its consumers do not get the records of aborted transactions.
    bool reads_committed = false;
    /// The event from which on the group had to read the partition, although it got a position
    /// there only later, by auto.offset.reset=latest. None if it had one from its first generation
    /// on.
    std::optional<sim::EventId> due_since = std::nullopt;

    /// Returns the latest stretch of a read span that has the offset and began before the event, or
    /// else its first. Null if it has none. `read_span` is an index in `read_spans`.
    const Stretch* stretch_with(std::size_t read_span, std::int64_t offset,
                                sim::EventId before) const;
};

/// Returns the histories of all groups, by group and partition.
std::vector<GroupPartition> histories_of(const state::Ledger& ledger);

}  // namespace assize::checkers
