#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "checkers/core/event_of.h"
#include "checkers/state/cluster/partition_history.h"
#include "model/events.h"
#include "sim/trace.h"

namespace assize::checkers {

/// Tracks the hosts that got a ListOffsets response or OFFSET_OUT_OF_RANGE from a stale leader. A
/// stale leader is a broker that has been replaced as the leader, but does not know it yet. Kafka's
/// leaders have no lease, so a stale leader may report an end offset that is below committed
/// records.
/// Source: docs/reference/caveats.md.
class StaleEndOffsets {
public:
    using Events = EventOf<model::BecameLeader, model::BecameFollower, model::ReplicaStopped,
                           model::MessageSent>;

    /// Requires: The arguments outlive this object, and `history` receives each event first.
    StaleEndOffsets(const sim::Trace& trace, const PartitionHistory& history)
        : trace_(trace), history_(history) {}

    void on_event(const Events& event);

    /// Returns the last stale response about `topic` that reached `host` between the two events.
    std::optional<sim::EventId> find(std::optional<sim::HostId> host, const std::string& topic,
                                     sim::EventId from, sim::EventId to) const;

private:
    using Incarnation = std::pair<std::uint32_t, std::uint32_t>;  // A process and its incarnation.
    struct Led {
        const PartitionShadow* partition;
        model::LeaderEpoch epoch;
    };

    const sim::Trace& trace_;
    const PartitionHistory& history_;
    /// For each incarnation of a broker, the partitions that the broker believes it leads.
    std::map<Incarnation, std::map<sim::NameId, Led>> led_;
    /// The responses from stale leaders, by the receiving host and the topic.
    std::map<std::pair<std::optional<sim::HostId>, std::string>, std::vector<sim::EventId>>
        reached_;
};

}  // namespace assize::checkers
