#pragma once

#include <cstdint>
#include <optional>

#include "checkers/state/clients/entries.h"
#include "checkers/verdict.h"
#include "model/facts.h"
#include "sim/enum_names.h"

namespace assize::checkers {

/// The kind of cause for which a group repeats or skips records. The names are a contract
/// (docs/reports.md).
enum class CauseKind : std::uint8_t {
    // Repeated records: the next owner began before them.
    kCrashBeforeCommit,  // The consumer died after it had processed them and before it committed.
    kMovedBeforeCommit,  // The partition moved before the consumer committed.
    kNeverCommits,       // The group commits no offsets.
    kCommitRefused,      // The consumer's commit was refused.
    kCommitUnanswered,   // The consumer's commit got no answer in time.
    kZombie,             // The consumer processed them after another had taken the partition over.
    kOffsetLost,         // The committed offset is gone though it was acknowledged.
    kOffsetExpired,      // It expired.
    kOffsetDeleted,      // It was deleted.
    kOffsetWentBack,     // A lower offset was committed afterwards.
    kPositionSetBack,    // A seek, a truncated log, or a position out of range.
    kReadAgain,          // None of these: the same consumer processed them twice.
    // Skipped records: the next owner began after them.
    kCommitBeforeProcessing,  // The offset was committed before the records were processed.
    kCommitAhead,             // An offset was committed above all that was delivered.
    kCommittedFromOutside,    // Somebody who is no member of the group committed the offset.
    kNoOffset,                // There was no committed offset: auto.offset.reset=latest.
    kOutOfRange,              // The position was out of range: auto.offset.reset=latest.
    kPositionMoved,           // A seek, or a truncated log.
    kNotProcessed,            // They were delivered, and later ones were processed.
    kNotDelivered,            // Later ones were delivered.
    // Inputs of pipelines, with two committed results or none.
    kTornTransaction,  // Of the result and the offset, a transaction committed only one.
    kResultAborted,    // The offset was committed outside of the transaction that was aborted.
    kResultLost,       // The result is in no log.
    kResultTwice,      // The result is in the log twice.
};
ENUM_NAMES(CauseKind);

/// Records of one partition that a group repeated or skipped for one cause.
struct Incident {
    GroupAnomaly anomaly;
    CauseKind kind;
    std::uint32_t group;
    std::uint32_t partition;
    std::int64_t first;  // The lowest of their offsets ...
    std::int64_t last;   // ... and the highest.
    std::int64_t records = 0;
    state::SendRef send = {};  // Of the first record.
    /// The read span of the consumer that had processed them, or was to process them. May be null.
    const state::ReadSpan* one = nullptr;
    /// The read span that began before or after them. Null: none did.
    const state::ReadSpan* other = nullptr;
    const state::CommitRequest* request = nullptr;    // The commit that is to blame, if any.
    const state::CommittedOffset* written = nullptr;  // The same, as a coordinator wrote it.
    sim::EventId processed = state::kNoEvent;         // The first record, the first time ...
    sim::EventId again = state::kNoEvent;             // ... and the second.
    sim::EventId began = state::kNoEvent;             // When `other` got its position ...
    std::int64_t began_at = 0;                        // ... and which.
    std::optional<model::PositionReason> position_by = std::nullopt;  // What set that position.
    state::SendRef result = {};  // Of a pipeline: the last result of the first input ...
    std::uint32_t transaction = state::kNoNumber;  // ... and its transaction.
};

}  // namespace assize::checkers
