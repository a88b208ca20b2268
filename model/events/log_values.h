#pragma once

// The values of fields in the events about logs and their replication.

#include <cstdint>

#include "sim/enum_names.h"

namespace assize::model {

/// An offset that no log reaches. It is small enough that a sum over partitions does not overflow.
inline constexpr std::int64_t kLargestOffset = std::int64_t{1} << 48;

/// Returns true if a log can have this offset. A real client can commit any other number too, but
/// such a commit has no lag.
constexpr bool is_possible_offset(std::int64_t offset) {
    return 0 <= offset && offset <= kLargestOffset;
}

/// Source from which a leader learned the committed ISR.
enum class IsrSource : std::uint8_t { kAlterPartition, kMetadata };
ENUM_NAMES(IsrSource);

enum class AppendedBy : std::uint8_t { kClient, kCoordinator, kReplication, kRaftLeader };
ENUM_NAMES(AppendedBy);

/// Reason why retention deleted a segment.
enum class RetentionReason : std::uint8_t { kTime, kSize, kLogStart };
ENUM_NAMES(RetentionReason);

/// Reason why the log start offset moved up.
enum class LogStartReason : std::uint8_t {
    kRetention,      // Segments were deleted.
    kDeleteRecords,  // A client asked for it.
    kLeader,         // A follower adopts the leader's log start.
    kSnapshot,       // The metadata log has a snapshot up to that offset.
};
ENUM_NAMES(LogStartReason);

/// Reason why a high watermark changed.
enum class HighWatermarkReason : std::uint8_t {
    kLeader,      // Computed by the leader from the log ends of the replicas.
    kFollower,    // Received from the leader, limited to the log. Can decrease.
    kTruncation,  // The log was truncated below it.
    kLogStart,    // The log start moved above it.
};
ENUM_NAMES(HighWatermarkReason);

}  // namespace assize::model
