#pragma once

#include <array>
#include <compare>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/audit/operation/operation.h"

namespace assize::scenarios::audit {

/// A harm that a step certainly does, or a weakness that it leaves.
struct Risk {
    /// The most serious kind comes first.
    enum class Kind : std::uint8_t {
        kQuorum,
        kOffline,
        kBelowMinIsr,
        kStuck,  // A move never ends.
        kLeftOnRemovedBroker,
        kFewerReplicas,
        kOneRack,
        kFewerRacks,  // The loss of one rack would now stop the writes.
        kOneMoreFault,
    };
    /// The names for --allow and for audit.json, in the order of Kind.
    static constexpr std::array<std::string_view, 9> kNames{
        "quorum",         "offline",  "below-min-isr", "stuck",         "left-on-removed-broker",
        "fewer-replicas", "one-rack", "fewer-racks",   "one-more-fault"};

    Kind kind;
    std::optional<std::uint32_t> partition;  // An index in ClusterState::partitions.
    /// For the three kinds about a placement, the replicas. For kLeftOnRemovedBroker, the removed
    /// brokers. Otherwise, the nodes that were down or behind before the step.
    BrokerIds nodes = {};
    /// The number of replicas or voters that are left, and the number that there should be.
    std::int32_t left = 0;
    std::int32_t needed = 0;
    bool ends_with_copy = false;  // True if the risk lasts only until the new replicas are in sync.

    std::string_view name() const { return kNames[static_cast<std::size_t>(kind)]; }
};

/// The replicas of a partition before, during and after one step, without the ids of their brokers.
/// Partitions with equal placements react to a further fault in the same way.
struct Placement {
    struct Replica {
        enum class Role : std::uint8_t { kStays, kRestarts, kStops, kLeaves, kJoins };
        enum class Sync : std::uint8_t { kInSync, kBehind, kDown };
        Sync sync;  // Before the step.
        Role role;
        auto operator<=>(const Replica&) const = default;
    };
    std::vector<Replica> replicas;  // Sorted. At least the first replica is in sync.
    std::optional<std::int32_t> min_isr;
    bool is_unclean;

    auto operator<=>(const Placement&) const = default;
};

/// The partitions that have one placement.
struct PlacementGroup {
    struct Member {
        std::uint32_t step;
        std::uint32_t partition;
    };
    Placement placement;
    std::vector<Member> members = {};
};

struct OperationStep {
    enum class Kind : std::uint8_t { kNow, kReassign, kRemove, kRestart };
    struct Traffic {
        std::int64_t sent = 0;
        std::int64_t received = 0;
    };

    Kind kind;
    BrokerIds nodes = {};  // The nodes that stop.
    std::vector<Risk> risks = {};
    std::int64_t partitions = 0;  // The number of partitions whose ISR the step changes.
    /// The number of these partitions whose writes one more stopped broker would stop.
    std::int64_t without_margin = 0;
    std::map<std::int32_t, Traffic> traffic = {};  // The bytes of the moves, by broker.
    std::int64_t unknown_sizes = 0;                // The number of copies that `traffic` omits.
    /// The time that the busiest broker needs at the throttle, if all sizes are known.
    std::optional<std::int64_t> seconds = std::nullopt;

    std::int64_t bytes() const;
};

/// The exact answer for an operation.
struct Steps {
    std::vector<OperationStep> steps = {};  // The first step has the kind kNow.
    ClusterState after = {};
    std::vector<PlacementGroup> groups = {};
    /// Requests for the inputs without which some risks could not be ruled out.
    std::set<std::string> questions = {};
    /// The known bugs whose conditions the operation meets, each with its partitions. A key is the
    /// id of a caveat, or kMoveWaitsForKeptReplica.
    std::map<std::string_view, std::vector<std::uint32_t>> bugs = {};
};

inline constexpr std::string_view kMoveWaitsForKeptReplica = "KAFKA-19975";

/// Computes what each step does to each partition and to the quorum. A replica that is behind stays
/// behind, and each step starts when the other replicas are in sync again.
Steps steps_of(const Operation& operation, const ClusterState& before);

/// Returns the risks of stopping some nodes for a while. Only `partitions` are examined.
std::vector<Risk> risks_of_restart(const BrokerIds& nodes,
                                   const std::vector<std::uint32_t>& partitions,
                                   const ClusterState& state);

}  // namespace assize::scenarios::audit
