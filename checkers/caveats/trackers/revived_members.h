#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "checkers/core/event_of.h"
#include "checkers/properties/run_state.h"
#include "model/events.h"

namespace assize::checkers {

/// Tracks the removed members of groups that a coordinator loads again, because compaction had
/// removed their tombstones from __consumer_offsets before that broker copied them.
/// Source: Kafka, Cleaner.shouldRetainRecord and ConsumerGroup.updateMember.
class RevivedMembers {
public:
    using Events =
        EventOf<model::BatchAppended, model::LogCleaned, model::CoordinatorLoaded,
                model::GroupMemberAdded, model::GroupMemberRemoved, model::GroupStateChanged>;

    struct Revival {
        std::string group, member;
        sim::ProcessId coordinator;
        sim::EventId from;
        /// The next removal of the member, or the next load of its group.
        std::optional<sim::EventId> until = std::nullopt;
        /// The invariants see a loaded member before this tracker does. A revival therefore starts
        /// with the load, and is dropped if the group turns out not to have the member.
        bool is_confirmed = false;
    };

    /// Requires: `run` outlives this object, and receives each event first.
    explicit RevivedMembers(const RunState& run) : run_(run) {}

    void on_event(const Events& event);

    const std::vector<Revival>& all() const { return all_; }

private:
    struct Removal {
        std::string group, member;
        sim::Instant at;
        bool is_compacted = false;  // True after a cleaning that followed delete.retention.ms.
        std::set<sim::ProcessId> missed_by = {};
    };
    struct Log {
        std::map<sim::ProcessId, std::int64_t> ends;
        /// The key is the last offset of the batch that has the member's tombstones.
        std::multimap<std::int64_t, Removal> removals;
    };

    void on_log(const Events& event);
    void on_load(const std::string& partition, const sim::Event& event);
    Revival* open_revival(std::string_view group, std::string_view member);
    void forget_removal(std::string_view group, std::string_view member);

    const RunState& run_;
    std::map<std::string, Log> logs_;  // By partition of __consumer_offsets.
    std::vector<Revival> all_;
};

}  // namespace assize::checkers
