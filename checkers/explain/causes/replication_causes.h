#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "checkers/core/event_of.h"
#include "checkers/explain/causes/cause.h"
#include "checkers/state/cluster/partition_history.h"
#include "checkers/state/cluster/process_history.h"
#include "checkers/verdict.h"
#include "model/events.h"
#include "sim/cached_map.h"
#include "sim/trace.h"

namespace assize::checkers {

/// Collects the possible causes of violations in the replication of each partition:
/// - A follower truncates its log to its own high watermark (KIP-101).
/// - A leader counts a fetch from a follower whose log differs from the leader's log (KIP-279).
/// - A leader counts a fetch from an older leader epoch (KIP-320).
/// - A follower's response makes a consumer reset its position.
/// - A leader stops waiting for a replica before its removal from the ISR is confirmed (KIP-497).
/// - A replica joins the ISR through a request that was sent before its restart (KIP-903).
/// - A replica is elected after it lost records in a restart (KIP-966).
class ReplicationCauses {
public:
    using Events =
        EventOf<model::BecameLeader, model::BecameFollower, model::FollowerStateUpdated,
                model::IsrChangeProposed, model::IsrCommitted, model::IsrChangeReverted,
                model::HighWatermarkMoved, model::PartitionChanged, model::BatchAppended,
                model::LogTruncated, model::LogLoaded, model::LogCreated, model::MessageSent,
                model::ConsumerPositionSet, model::TruncationDecided, model::TopicDeleted>;

    /// Requires: the arguments outlive this object.
    ReplicationCauses(const sim::Trace& trace, const ProcessHistory& processes,
                      const PartitionHistory& shadows)
        : trace_(trace), processes_(processes), shadows_(shadows) {}

    void on_event(const Events& event);

    /// Returns the causes of the first partition in `subjects` that has causes. If the topic was
    /// deleted before the event `impact`, the causes from before the deletion are left out.
    std::span<const CausalEvent> about(const std::vector<SubjectRange>& subjects,
                                       sim::EventId impact) const;

private:
    struct Replica {
        sim::ProcessId process{0};
        std::int32_t leader_epoch = -1;
        bool follows = false;
        /// The leader epoch in which the leader counted this replica's last fetch.
        std::int32_t fetched_in = -1;
        /// The truncation or restart that last shortened the log. Reset when the replica appends
        /// again.
        std::optional<WitnessStep> shortened;
        /// True if `shortened` is a truncation, and false if it is a restart.
        bool has_truncated = false;
        sim::EventId proposed_at{0};    // The request to add this replica to the ISR.
        std::int64_t proposed_as = -1;  // The replica's broker epoch in that request.
        std::int64_t proposed_in = -1;  // The partition epoch of that request.

        // The following fields are used while the replica is the leader.
        std::map<std::int32_t, std::int64_t> fetched;  // The last fetch offset of each follower.
        sim::EventId shrinks_since{0};                 // The request to shrink the ISR.
        /// The replicas that the pending request to shrink the ISR removes. The list is cleared
        /// when the response arrives.
        std::vector<std::int32_t> leaving;
    };
    struct Partition {
        std::string name;
        std::map<std::int32_t, Replica> replicas = {};
        std::vector<CausalEvent> causes = {};
    };
    /// A response with OFFSET_OUT_OF_RANGE.
    struct OutOfRange {
        sim::ProcessId sender;
        sim::EventId event;
    };

    void on_role(const Events& event, Partition& partition);
    void on_log(const Events& event, Partition& partition);
    void on(const model::FollowerStateUpdated& payload, sim::EventId event, Partition& partition);
    void on(const model::IsrChangeProposed& payload, sim::EventId event, Partition& partition);
    void on(const model::HighWatermarkMoved& payload, sim::EventId event, Partition& partition);
    void on(const model::TruncationDecided& payload, sim::EventId event, Partition& partition);
    void on(const model::LogTruncated& payload, sim::EventId event, Partition& partition);
    void on(const model::PartitionChanged& payload, sim::EventId event);
    void on(const model::ConsumerPositionSet& event, sim::ProcessId consumer);
    Partition& find(std::string_view name);

    const sim::Trace& trace_;
    const ProcessHistory& processes_;
    const PartitionHistory& shadows_;
    sim::CachedMap<std::string, Partition> partitions_;
    std::vector<Partition*> by_name_;  // Indexed by NameId. An entry is null until its first use.
    /// The last OFFSET_OUT_OF_RANGE response that each host received.
    std::map<sim::HostId, OutOfRange, std::less<>> out_of_range_;
};

}  // namespace assize::checkers
