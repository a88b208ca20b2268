#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "checkers/core/event_of.h"
#include "checkers/core/run_clock.h"
#include "checkers/invariants/replication/loss_oracle.h"
#include "checkers/properties/property.h"
#include "checkers/state/cluster/group_states.h"
#include "model/facts.h"

namespace assize::checkers {

/// liveness.group-stabilises: after the faults, each group with a running member becomes stable,
/// and each of its partitions has a running owner. Members learn of a new partition when they
/// refresh their metadata, after metadata.max.age.ms at the latest.
///
/// Undecided if the cluster did not recover, or the run ended before consumers were awaited.
/// Source: docs/kafka/rules.md#classic-groups.
class GroupStabilises final : public PropertyChecker {
public:
    using Events =
        EventOfAll<GroupStates::Events,
                   EventOf<model::PartitionAssigned, model::PartitionRevoked, model::TopicDeleted,
                           model::PhaseBegan, model::ConsumersAwaited>>;

    /// Requires: all outlive this.
    GroupStabilises(const sim::Trace& trace, const RunConfig& setup, const RunClock& clock,
                    const LossOracle& losses);

    void on_event(const Events& event);
    Findings finish(const RunState& run) override;

    /// Returns true if a group has to become stable, and has not been since the faults ended.
    bool is_pending(const RunState& run) const override;

private:
    struct Group {
        std::set<std::string> topics = {};
        sim::Duration metadata_max_age = sim::Duration::zero();
        std::map<std::string, std::set<std::string>> owners = {};  // Consumers, by partition.
        std::int64_t rebalances = 0;
        std::optional<sim::Instant> unstable_since = {};
        sim::Duration longest = sim::Duration::zero();  // Between two stable states.
        std::optional<sim::Instant> stable_at = {};     // For the first time after healing.
    };

    void on(const model::GroupStateChanged& fact, const sim::Event& event);
    void on_process_died(const sim::Event& event);
    void look_at_groups(const sim::Event& event);
    /// Asks the coordinator, or the members if nodes are not seen.
    bool is_stable(const std::string& id, const Group& group) const;
    void add_partition(const model::PartitionChanged& fact, sim::Instant at);
    /// Returns the partitions that the group should read at that time, but that no member owns.
    std::vector<std::string> unowned(const Group& group, sim::Instant at) const;
    void explain(const std::string& id, const Group& group, PropertyVerdict& verdict) const;

    const sim::Trace& trace_;
    const RunConfig& setup_;
    const RunClock& clock_;
    const LossOracle& losses_;
    GroupStates states_{trace_};
    std::map<std::string, Group, std::less<>> groups_;
    /// The partitions of a topic. The setup also has those that an operator only asks for, so the
    /// number that a controller created counts, if the trace has it.
    struct Topic {
        std::size_t created = 0;
        /// The creation time of each. Unset: it existed before the clients started.
        std::vector<std::optional<sim::Instant>> added = {};
        std::size_t count() const { return created > 0 ? created : added.size(); }
    };
    std::map<std::string, Topic, std::less<>> topics_;
    bool clients_run_ = false;
    std::optional<sim::EventId> healed_at_;
    std::optional<sim::EventId> waited_until_;
};

}  // namespace assize::checkers
