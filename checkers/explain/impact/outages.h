#pragma once

#include <cstdint>
#include <iterator>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "checkers/core/checker_assert.h"
#include "checkers/core/event_of.h"
#include "checkers/core/run_impact.h"
#include "checkers/explain/impact/fault_times.h"
#include "checkers/properties/run_state.h"
#include "model/facts.h"
#include "sim/trace.h"

namespace assize::checkers {

/// The longest time without a leader that is no outage: a clean change of leaders takes as long.
inline constexpr sim::Duration kHandover = sim::Duration::milliseconds(100);

/// Measures how long the cluster had no active controller, and how long partitions had no leader,
/// too few replicas in sync, or records that their ISR did not take. Counts elections.
///
/// A partition has a leader while a process that runs leads it, in its own view: from a crash on
/// it has none, although the controller may take seconds to notice. The same goes for controllers,
/// which also need a majority of the voters, or a leader of the ZooKeeper ensemble. Nothing counts
/// before the first leader or controller, nor after the deletion of a topic. If nodes are not
/// seen, the view of the controller takes the place of that of a leader.
class Outages {
public:
    using Events =
        EventOf<sim::ProcessStarted, sim::ProcessDied, sim::ProcessPaused, sim::ProcessResumed,
                model::BecameLeader, model::IsrCommitted, model::MinIsrChanged,
                model::BecameFollower, model::ReplicaStopped, model::PartitionChanged,
                model::BrokerFencingChanged, model::TopicDeleted, model::BatchAppended,
                model::HighWatermarkMoved, model::ControllerActivated, model::ControllerResigned,
                model::ZabStateChanged, model::GroupStateChanged, model::GroupMemberAdded,
                model::GroupMemberRemoved>;
    using Brokers = std::vector<std::int32_t>;

    /// The times in which something was so.
    struct Stopwatch {
        sim::Duration ignores = sim::Duration::zero();  // Times up to this length.
        std::optional<sim::Instant> since = std::nullopt;
        std::vector<TimeSpan> ended = {};

        void set(bool is_on, sim::Instant now);
        /// Returns them in order. One that lasts counts up to `now`.
        std::vector<TimeSpan> times(sim::Instant now) const;
    };
    /// A partition in the view of the leader of its latest epoch.
    struct State {
        sim::Instant since;
        std::int32_t leader;
        Brokers replicas;
        Brokers isr;
        std::int32_t min_isr;
    };
    struct Partition {
        std::string name = {};
        std::string topic_id = {};              // Empty once it is deleted.
        std::set<sim::ProcessId> leaders = {};  // Also processes that are paused.
        std::optional<sim::ProcessId> last_leader = std::nullopt;
        std::int32_t leader_epoch = -1;
        std::vector<State> states = {};  // In order; never empty.
        std::int64_t uncommitted_end =
            -1;  // The leader's log end, while it is above its high watermark.
        Stopwatch without_leader = {};
        Stopwatch below_min_isr = {};
        /// With a leader and enough replicas in sync, and yet the high watermark stood still.
        /// After a change of leaders a follower may back off for a second.
        Stopwatch uncommitted = {.ignores = sim::Duration::milliseconds(1500)};
        std::int64_t elections = 0;
        std::int64_t unclean_elections = 0;

        const State& state_at(sim::Instant at) const;
    };
    /// A consumer group, as its coordinators tell.
    struct Group {
        bool is_classic = true;
        bool is_static = false;
        std::int32_t generation = 0;                 // The highest one with members.
        std::int64_t generations = 0;                // Those with members.
        std::vector<sim::Instant> expirations = {};  // Of the sessions of members.
    };

    /// Requires: all outlive this, and have seen each event before.
    Outages(const RunState& run, const FaultTimes& faults) : run_(run), faults_(faults) {}

    void on_event(const Events& event);

    /// Returns the partitions of users that were without a leader for longer than kHandover, or
    /// below min.insync.replicas, or that had elections. The longest outage comes first.
    std::vector<PartitionOutage> summarize() const;
    /// Returns the number of elections in all partitions of users.
    std::int64_t elections() const;
    /// Returns the same before the first fault, if a controller took a broker for dead by then.
    std::int64_t elections_without_fault() const { return is_unstable_ ? calm_elections_ : 0; }

    /// Returns all that had a leader, also the internal ones.
    const std::map<sim::NameId, Partition>& partitions() const { return partitions_; }
    /// Returns null if the partition never had a leader.
    const Partition* find(std::string_view name) const;
    Group group(const std::string& id) const {
        return groups_.contains(id) ? groups_.at(id) : Group();
    }
    /// Returns RunImpact::rebalances.
    std::map<std::string, std::int64_t> rebalances() const;
    std::vector<TimeSpan> without_controller() const {
        return without_controller_.times(run_.now());
    }
    /// Returns the process that became the controller last. Requires: one had by then.
    const std::string& controller_at(sim::Instant at) const {
        CHECKER_ASSERT(activations_.upper_bound(at) != activations_.begin(),
                       "a controller was active");
        return std::prev(activations_.upper_bound(at))->second;
    }

private:
    Partition* find(const sim::Event& event, std::string_view topic_id);
    void on(const model::BecameLeader& fact, const sim::Event& event, sim::ProcessId process);
    void on_view(const model::PartitionChanged& fact, const sim::Event& event);
    void on_isr(const Events& event);
    void on_log(const Events& event);
    void on_end_of_lead(const Events& event);
    void on_controller(const Events& event);
    void on_group(const Events& event);
    void on_process(const Events& event);
    void on_deleted(const model::TopicDeleted& fact);
    void update(Partition& partition);
    bool runs_any(const std::set<sim::ProcessId>& processes) const;

    const RunState& run_;
    const FaultTimes& faults_;
    std::map<sim::NameId, Partition> partitions_;
    std::set<sim::ProcessId> controllers_;
    std::set<sim::ProcessId> ensemble_leaders_;
    std::map<sim::Instant, std::string> activations_;  // Of controllers.
    Stopwatch without_controller_;
    std::map<std::string, Group> groups_;
    std::set<std::pair<std::string, std::int32_t>> unclean_;  // Topic ids with index, and epochs.
    std::int64_t calm_elections_ = 0;
    bool is_unstable_ = false;
};

}  // namespace assize::checkers
