#pragma once

#include <cstdint>
#include <optional>

#include "model/log/leader_epoch_cache.h"
#include "model/types.h"
#include "sim/enum_names.h"

namespace assize::model::replication {

/// The reason for which a follower truncates its log.
enum class TruncationCause : std::uint8_t {
    kDivergence,         // The leader returned the epoch and offset at which the logs diverge.
    kUnknownEpoch,       // The leader knows none of our epochs: truncate to the high watermark.
    kLeaderEndsBefore,   // OFFSET_OUT_OF_RANGE: after an unclean election.
    kLeaderStartsAfter,  // OFFSET_OUT_OF_RANGE: the leader deleted records that we lack.
};
ENUM_NAMES(TruncationCause);

/// The offsets of a follower's log.
struct FollowerLog {
    Offset start;
    Offset end;
    Offset high_watermark;
};

/// The truncation of a follower's log, as it follows from the leader's response about an epoch.
struct Truncation {
    enum class Then : std::uint8_t {
        kFetch,     // The logs agree now.
        kAskAgain,  // The leader does not know our epoch. Fetch again to find an earlier one.
    };
    Offset to;  // If at or above the log end, nothing is truncated.
    Then then;
    TruncationCause cause;

    bool operator==(const Truncation&) const = default;
};

/// Returns the truncation of a follower's log. `leaders` is the end, in the leader's log, of the
/// follower's latest epoch, or of the greatest earlier epoch that the leader knows; unset if there
/// is none.
/// Source: AbstractFetcherThread.getOffsetTruncationState; KIP-101, KIP-279.
Truncation truncation_for(const std::optional<log::EpochEnd>& leaders,
                          const log::LeaderEpochCache& own_epochs, const FollowerLog& own);

/// The action of a follower after OFFSET_OUT_OF_RANGE.
struct OutOfRangeAction {
    enum class Kind : std::uint8_t { kTruncateTo, kStartAt, kFetch };
    Kind kind;
    Offset at;  // The offset to truncate to, to restart the empty log at, or to fetch from.

    bool operator==(const OutOfRangeAction&) const = default;
};
OutOfRangeAction action_when_out_of_range(Offset leader_start, Offset leader_end,
                                          const FollowerLog& own);

}  // namespace assize::model::replication
