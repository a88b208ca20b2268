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
#include "model/facts.h"
#include "sim/trace.h"

namespace assize::checkers {

/// Collects the causes in the replication of each partition:
/// - a follower truncates its log to its own high watermark (KIP-101);
/// - a leader counts the fetch of a follower whose log differs from its own (KIP-279);
/// - a leader counts a fetch of an older leader epoch (KIP-320);
/// - a follower's answer makes a consumer reset its position;
/// - a leader no longer waits for a replica whose removal from the ISR is not confirmed (KIP-497);
/// - a replica joins the ISR by a request from before its restart (KIP-903);
/// - a replica is elected that has lost records in a restart (KIP-966).
class ReplicationCauses {
public:
    using Events =
        EventOf<model::BecameLeader, model::BecameFollower, model::FollowerStateUpdated,
                model::IsrChangeProposed, model::IsrCommitted, model::IsrChangeReverted,
                model::HighWatermarkMoved, model::PartitionChanged, model::BatchAppended,
                model::LogTruncated, model::LogLoaded, model::LogCreated, model::MessageSent,
                model::ConsumerPositionSet, model::TruncationDecided>;

    /// Requires: the arguments outlive this object.
    ReplicationCauses(const sim::Trace& trace, const ProcessHistory& processes,
                      const PartitionHistory& shadows)
        : trace_(trace), processes_(processes), shadows_(shadows) {}

    void on_event(const Events& event);

    /// Returns the causes in the first partition among the subjects that has any.
    std::span<const CausalEvent> about(const std::vector<SubjectRange>& subjects) const;

private:
    struct Replica {
        sim::ProcessId process{0};
        std::int32_t leader_epoch = -1;
        bool follows = false;
        std::int32_t fetched_in = -1;  // The epoch of the leader that counted its last fetch.
        std::int64_t log_end = 0;
        std::optional<WitnessStep> shortened;  // Unless it has appended since.
        bool has_truncated = false;            // That step is a truncation, and not a restart.
        sim::EventId proposed_at{0};           // The request to let it join the ISR ...
        std::int64_t proposed_as = -1;         // ... with this broker epoch ...
        std::int64_t proposed_in = -1;         // ... in this partition epoch.

        // The state of a leader.
        std::map<std::int32_t, std::int64_t> fetched;  // The last fetch offset of each follower.
        sim::EventId shrinks_since{0};                 // The request for a smaller ISR ...
        std::vector<std::int32_t> leaving;             // ... without these, until its answer.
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
    void on(const model::FollowerStateUpdated& fact, sim::EventId event, Partition& partition);
    void on(const model::IsrChangeProposed& fact, sim::EventId event, Partition& partition);
    void on(const model::HighWatermarkMoved& fact, sim::EventId event, Partition& partition);
    void on(const model::TruncationDecided& fact, sim::EventId event, Partition& partition);
    void on(const model::LogTruncated& fact, sim::EventId event, Partition& partition);
    void on(const model::PartitionChanged& fact, sim::EventId event);
    void on(const model::ConsumerPositionSet& fact, sim::ProcessId consumer);
    Partition& find(std::string_view name);

    const sim::Trace& trace_;
    const ProcessHistory& processes_;
    const PartitionHistory& shadows_;
    std::map<std::string, Partition, std::less<>> partitions_;
    std::vector<Partition*> by_name_;  // By NameId; null until it is used.
    std::map<sim::HostId, OutOfRange, std::less<>>
        out_of_range_;  // The last one, by the host that got it.
};

}  // namespace assize::checkers
