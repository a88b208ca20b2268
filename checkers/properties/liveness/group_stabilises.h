#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "checkers/core/event_of.h"
#include "checkers/core/run_clock.h"
#include "checkers/invariants/replication/loss_oracle.h"
#include "checkers/properties/property.h"
#include "checkers/state/cluster/group_states.h"
#include "model/events.h"

namespace assize::checkers {

/// Checks liveness.group-stabilises: after the faults, each group that has a running member must
/// become stable, and each of its partitions must have a running owner. Members discover a new
/// partition when they refresh their metadata, which takes at most metadata.max.age.ms.
///
/// The result is undecided if the cluster did not recover, or if the run ended without waiting for
/// the consumers.
/// Source: docs/internals/rules.md#classic-groups.
class GroupStabilises final : public PropertyChecker {
public:
    using Events =
        EventOfAll<GroupStates::Events,
                   EventOf<model::PartitionAssigned, model::PartitionRevoked, model::TopicDeleted,
                           model::PhaseBegan, model::ConsumersAwaited, sim::ProcessStarted>>;

    /// Requires: The arguments must outlive this object.
    GroupStabilises(const sim::Trace& trace, const RunConfig& setup, const RunClock& clock,
                    const LossOracle& losses);

    void on_event(const Events& event);
    Findings finish(const RunState& run) override;

    /// Returns true if a group that has a running member is not stable yet, or is no longer stable.
    bool is_pending(const RunState& run) const override;

private:
    using Partition = std::pair<std::string, std::size_t>;  // The topic and the number.
    struct Group {
        std::map<std::string, std::set<std::string>> subscribers = {};  // By topic.
        sim::Duration metadata_max_age = sim::Duration::zero();
        /// The consumers that own each partition.
        std::map<std::string, std::set<std::string>> owners = {};
        std::int64_t rebalances = 0;
        std::optional<sim::Instant> unstable_since = {};
        /// The longest time between two stable states.
        sim::Duration longest = sim::Duration::zero();
        /// The first time after the faults at which the group was stable.
        std::optional<sim::Instant> stable_at = {};
        /// Some partitions that had no owner. While one still has none, no search is needed.
        std::vector<Partition> waiting = {};
    };

    void on(const model::GroupStateChanged& payload, const sim::Event& event);
    void on_process_died(const sim::Event& event);
    void look_at_groups(const sim::Event& event);
    /// Returns true if the coordinator's state for the group is Stable. If the run has no events
    /// from the nodes, returns true if every partition has an owner.
    bool is_stable(const std::string& id, const Group& group) const;
    void add_partition(const model::PartitionChanged& event, sim::Instant at);
    /// Returns the partitions that the group should be reading at time `at` but that have no owner.
    std::vector<Partition> unowned(const Group& group, sim::Instant at) const;
    bool is_unowned(const Group& group, const Partition& partition, sim::Instant at) const;
    void explain(const std::string& id, const Group& group, PropertyVerdict& verdict) const;

    const sim::Trace& trace_;
    const RunConfig& setup_;
    const RunClock& clock_;
    const LossOracle& losses_;
    GroupStates states_{trace_};
    std::map<std::string, Group, std::less<>> groups_;
    /// The partitions of a topic. Their number comes from the controller's events if possible, and
    /// otherwise from the configuration. The configuration is less reliable, because it includes
    /// partitions that were requested but may not exist.
    struct Topic {
        std::size_t created = 0;
        /// The creation time of each partition. An entry is std::nullopt if the partition existed
        /// before the clients started.
        std::vector<std::optional<sim::Instant>> added = {};
        std::size_t count() const { return created > 0 ? created : added.size(); }
    };
    std::map<std::string, Topic, std::less<>> topics_;
    /// The processes that have ended by themselves. Their subscriptions no longer count.
    std::set<std::string> departed_;
    bool clients_run_ = false;
    std::optional<sim::EventId> healed_at_;
    std::optional<sim::EventId> waited_until_;
};

}  // namespace assize::checkers
