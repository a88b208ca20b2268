#pragma once

#include <cstdint>
#include <optional>

#include "checkers/state/clients/entries.h"
#include "checkers/verdict.h"
#include "model/events.h"
#include "sim/enum_names.h"

namespace assize::checkers {

/// The reason why a group repeated or skipped records. Do not change the names, because they are
/// part of the report format (docs/reference/files.md).
enum class CauseKind : std::uint8_t {
    // Causes of repeated records. In these cases, the next owner started before the records.
    /// The consumer died after it processed the records but before it committed.
    kCrashBeforeCommit,
    kMovedBeforeCommit,  // The partition moved before the consumer committed.
    kNeverCommits,       // The group commits no offsets.
    kCommitRefused,      // The consumer's commit was rejected.
    kCommitUnanswered,   // The consumer's commit received no response in time.
    /// The consumer processed the records after another consumer had taken over the partition.
    kZombie,
    kOffsetLost,      // The committed offset was lost although it had been acknowledged.
    kOffsetExpired,   // The committed offset expired.
    kOffsetDeleted,   // The committed offset was deleted.
    kOffsetWentBack,  // A lower offset was committed afterwards.
    /// The position moved back because of a seek, a truncated log, or an out-of-range position.
    kPositionSetBack,
    kReadAgain,  // The same consumer processed the records twice, and no other cause applies.
    // Causes of skipped records. In these cases, the next owner started after the records.
    kCommitBeforeProcessing,  // The offset was committed before the records were processed.
    kCommitAhead,             // The committed offset was beyond all delivered records.
    kCommittedFromOutside,    // A client that is not a member of the group committed the offset.
    kNoOffset,                // There was no committed offset, so auto.offset.reset=latest applied.
    kOutOfRange,              // The position was out of range, so auto.offset.reset=latest applied.
    kPositionMoved,           // The position moved because of a seek or a truncated log.
    kNotProcessed,            // The records were delivered, but the application left them out.
    kNotDelivered,            // Only later records were delivered.
    // Causes for pipeline inputs that have two committed results or no committed result.
    kTornTransaction,  // A transaction committed either the result or the offset, but not both.
    /// The transaction was aborted, but the offset was committed outside of the transaction.
    kResultAborted,
    kResultLost,   // The result is not in any log.
    kResultTwice,  // The result is in the log twice.
};
ENUM_NAMES(CauseKind);

/// A set of records in one partition that a group repeated or skipped for the same reason.
struct Incident {
    GroupAnomaly anomaly;
    CauseKind kind;
    std::uint32_t group;
    std::uint32_t partition;
    std::int64_t first;  // The lowest offset of the records.
    std::int64_t last;   // The highest offset of the records.
    std::int64_t records = 0;
    state::SendRef send = {};  // The send of the first record.
    /// The period of reading (ReadSpan) of the first consumer. This consumer processed the records,
    /// or should have processed them. May be null.
    const state::ReadSpan* one = nullptr;
    /// The period of reading of the next consumer. This consumer started before the repeated
    /// records, or after the skipped records. Null if there is no next consumer.
    const state::ReadSpan* other = nullptr;
    /// The commit request that caused the incident, if any.
    const state::CommitRequest* request = nullptr;
    /// The committed offset as the coordinator wrote it.
    const state::CommittedOffset* written = nullptr;
    /// Without the events of nodes: the group's last acknowledged commit, if `other` got no offset
    /// and that commit was older than offsets.retention.minutes by then. Otherwise null.
    const state::CommitRequest* expired = nullptr;
    /// The event at which the first record was processed for the first time.
    sim::EventId processed = state::kNoEvent;
    /// The event at which the first record was processed again.
    sim::EventId again = state::kNoEvent;
    /// The event at which the next consumer (`other`) got its starting position.
    sim::EventId began = state::kNoEvent;
    std::int64_t began_at = 0;  // The position that `other` got.
    /// The reason why `other` got this position.
    std::optional<model::PositionReason> position_by = std::nullopt;
    state::SendRef result = {};  // For a pipeline, the last result of the first input.
    std::uint32_t transaction = state::kNoNumber;  // The transaction that contains `result`.
    /// True if the records precede the group's first position, which came from a deleted topic.
    bool is_inherited = false;
};

}  // namespace assize::checkers
