#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "checkers/event_of.h"
#include "checkers/processes.h"
#include "checkers/verdict.h"
#include "model/facts.h"
#include "sim/trace.h"

namespace assize::checkers {

/// Collects the steps of replication that often precede a broken promise, so that its witness shows
/// the cause and not only the harm:
/// - a follower truncates its log to its own high watermark (KIP-101);
/// - a leader counts a fetch of an older leader epoch (KIP-320);
/// - a follower's answer makes a consumer reset its position;
/// - a replica joins the ISR by a request from before its restart (KIP-903);
/// - a replica is elected that has lost records in a restart (KIP-966), or a controller after such
///   a loss of metadata.
///
/// They decide no verdict.
class Precursors {
public:
    using Events =
        EventOf<model::BecameLeader, model::BecameFollower, model::FollowerStateUpdated,
                model::IsrChangeProposed, model::PartitionChanged, model::BatchAppended,
                model::LogTruncated, model::LogLoaded, model::LogCreated, model::MessageSent,
                model::ConsumerPositionSet, model::KraftElectionWon, model::TruncationDecided>;

    /// Requires: the arguments outlive this object.
    Precursors(const sim::Trace& trace, const Processes& processes)
        : trace_(trace), processes_(processes) {}

    void on_event(const Events& event);

    /// Adds the last two precursors of the harm, in its partition, to the witness of a broken
    /// promise. They replace its first steps, but not the acknowledgement, if there is no room.
    /// A truncation alone counts only if there is nothing else: all followers make one after an
    /// election, which would hide the cause.
    void add_to(PropertyVerdict& verdict) const;

private:
    struct Precursor {
        enum class Kind : std::uint8_t { kOther, kTruncation, kElectionAfterTruncation };

        std::vector<WitnessStep> steps;
        Kind kind = Kind::kOther;
    };
    struct Replica {
        sim::ProcessId process{0};
        std::int32_t leader_epoch = -1;
        bool follows = false;
        bool has_fetched_late = false;  // In this epoch.
        std::int64_t log_end = 0;
        std::optional<WitnessStep> shortened;  // Unless it has appended since.
        bool has_truncated = false;            // That step is a truncation, and not a restart.
        sim::EventId proposed_at{0};           // The request to let it join the ISR ...
        std::int64_t proposed_as = -1;         // ... with this broker epoch ...
        std::int64_t proposed_in = -1;         // ... in this partition epoch.
    };
    struct Partition {
        std::map<std::int32_t, Replica> replicas;
        std::vector<Precursor> precursors;  // By the time of their last steps.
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
    void on(const model::TruncationDecided& fact, sim::EventId event, Partition& partition);
    void on(const model::PartitionChanged& fact, sim::EventId event);
    void on(const model::ConsumerPositionSet& fact, sim::ProcessId consumer);
    void on_controller_elected(sim::ProcessId controller, sim::EventId event);
    static std::vector<WitnessStep> last_two(std::span<const Precursor> precursors);
    const Partition* partition_of_violation(const PropertyVerdict& verdict) const;
    Partition& find(std::string_view name);

    const sim::Trace& trace_;
    const Processes& processes_;
    std::map<std::string, Partition, std::less<>> partitions_;
    std::vector<Partition*> by_name_;                  // By NameId; null until it is used.
    std::map<std::int64_t, OutOfRange> out_of_range_;  // The last one, by the host that got it.
};

/// Adds the steps by which a partition got two owners to the promises that broke later in the same
/// generation of that group.
void add_second_owner(std::vector<PropertyVerdict>& properties);

}  // namespace assize::checkers
