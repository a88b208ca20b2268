#pragma once

// A race is a pair of an asynchronous step and a change of something that the step depends on. The
// swarm draws races from these tables, and the hunt counts the races that its runs have reached.
// See docs/internals/swarm.md#races.

#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "model/events/delay_points.h"

namespace assize::scenarios::races {

/// The kind of partition that a step works on. For the last two, the leader is a coordinator.
enum class Log : std::uint8_t { kData, kGroups, kTransactions };

/// A process that takes part in a step. kLeader and kFollower refer to the step's Log.
enum class Role : std::uint8_t {
    kLeader,
    kFollower,
    kBroker,  // Any broker.
    kController,
    kVoter,  // A member of the KRaft quorum or of the ZooKeeper ensemble.
    kProducer,
    kConsumer,
};

/// The changes up to kHighWatermarkMoves concern the step's Log.
enum class RacingChange : std::uint8_t {
    kLeaderMoves,
    kLeaderReturns,  // The leadership moves away and back.
    kLeaderIsRemoved,
    kLeaderIsFenced,
    kLeaderRestarts,
    kFollowerRestarts,
    kIsrShrinks,
    kIsrGrows,
    kLogIsTruncated,
    kLogStartMoves,
    kHighWatermarkMoves,
    kDataLeaderMoves,
    kTransactionCoordinatorMoves,
    kControllerChanges,
    kTopicIsRecreated,
    kPartitionsAreAdded,
    kProducerEpochRises,
    kTransactionAborts,
    kGenerationRises,
    kMemberExpires,
    kConnectionIsReset,
};

/// An asynchronous step: work that waits at a delay point, or a message in flight.
struct Step {
    std::string name;  // For example "groups.coordinator_load" or "data.Produce-response".
    Log log;
    std::optional<model::DelayPoint> point;
    std::string_view api;  // Empty if the step has a `point`.
    bool is_response;
    Role at;    // The process with the delay point, or the sender of the message.
    Role peer;  // The receiver of the message. Equal to `at` for a delay point.
    /// The changes that can happen while the step is open, and that the step must cope with.
    std::vector<RacingChange> changes;
    /// The change that makes the step happen. Empty if ordinary traffic does that.
    std::optional<RacingChange> cause;
};

std::span<const Step> all_steps();

/// Returns a name such as "race.groups.coordinator_load/leader-returns".
std::string name_of(const Step& step, RacingChange change);
/// Returns the names of the step's changes for which `reached` does not have the name of the race.
std::vector<std::string_view> missing_changes(const Step& step,
                                              const std::map<std::string, std::int64_t>& reached);

}  // namespace assize::scenarios::races
