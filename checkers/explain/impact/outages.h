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
#include "checkers/run/run_state.h"
#include "model/events.h"
#include "sim/cached_map.h"
#include "sim/trace.h"

namespace assize::checkers {

/// A period without a leader counts as an outage only if it is longer than this duration. Even a
/// clean leader change can take this long.
inline constexpr sim::Duration kHandover = sim::Duration::milliseconds(100);

/// Measures how long the cluster had no active controller. For each partition, measures how long it
/// had no leader, too few in-sync replicas, or records that the ISR did not replicate. Also counts
/// elections.
///
/// A partition has a leader while a running process considers itself the leader. After the leader
/// crashes, the partition therefore has no leader, although the controller may take seconds to
/// notice. If the events of the nodes are not visible, the controller's view is used instead. A
/// new leader then counts only after its log says that it leads, provided that the log of an
/// earlier leader has said so.
///
/// Similarly, the cluster has an active controller while a running process considers itself active.
/// The controller also needs a majority of the voters, or a leader of the ZooKeeper ensemble.
///
/// Time before the first leader or controller does not count, and neither does time after a topic
/// is deleted.
class Outages {
public:
    using Events =
        EventOf<sim::ProcessStarted, sim::ProcessDied, sim::ProcessPaused, sim::ProcessResumed,
                model::BecameLeader, model::IsrCommitted, model::MinIsrChanged,
                model::BecameFollower, model::ReplicaStopped, model::PartitionChanged,
                model::BrokerFencingChanged, model::TopicDeleted, model::BatchAppended,
                model::HighWatermarkMoved, model::ControllerActivated, model::ControllerResigned,
                model::ZabStateChanged, model::GroupStateChanged, model::GroupMemberRemoved>;
    using Brokers = std::vector<std::int32_t>;

    /// Records the periods in which a condition was true.
    struct Stopwatch {
        sim::Duration ignores = sim::Duration::zero();  // Periods up to this length are ignored.
        std::optional<sim::Instant> since = std::nullopt;
        std::vector<TimeSpan> ended = {};

        void set(bool is_on, sim::Instant now);
        /// Returns the periods in chronological order. An ongoing period counts up to `now`.
        std::vector<TimeSpan> times(sim::Instant now) const;
    };
    /// The state of a partition, as seen by the leader of the latest epoch.
    struct State {
        sim::Instant since;
        std::int32_t leader;
        Brokers replicas;
        Brokers isr;
        std::int32_t min_isr;
        /// The time at which `leader` stopped leading. The state remains the latest one until
        /// another epoch has a leader, which may never happen.
        sim::Instant led_until = sim::Instant::never();
    };
    struct Partition {
        std::string name = {};
        std::string topic_id = {};  // The string is cleared when the topic is deleted.
        /// The processes that consider themselves the leader, including paused processes.
        std::set<sim::ProcessId> leaders = {};
        std::optional<sim::ProcessId> last_leader = std::nullopt;
        std::int32_t leader_epoch = -1;
        std::vector<State> states = {};  // In chronological order. Never empty.
        /// The leader's log end offset while that offset is above the high watermark. Otherwise -1.
        std::int64_t uncommitted_end = -1;
        Stopwatch without_leader = {};
        Stopwatch below_min_isr = {};
        /// The periods in which the high watermark did not advance although the partition had a
        /// leader and enough in-sync replicas. Short periods are ignored, because a follower may
        /// back off for a second after a leader change.
        Stopwatch uncommitted = {.ignores = sim::Duration::milliseconds(1500)};
        std::int64_t elections = 0;
        std::int64_t unclean_elections = 0;
        bool awaits_log = false;  // The log of `last_leader` does not say yet that it leads.

        const State& state_at(sim::Instant at) const;
    };
    /// A consumer group, as reported by its coordinators.
    struct Group {
        std::int32_t generation = 0;   // The highest generation that had members.
        std::int64_t generations = 0;  // The number of generations that had members.
        /// The end of the session of a member that has sent no heartbeat.
        struct Expiration {
            sim::Instant at;
            std::string member;
        };
        std::vector<Expiration> expirations = {};
    };

    /// Requires: The arguments outlive this object and receive each event first.
    Outages(const RunState& run, const FaultTimes& faults) : run_(run), faults_(faults) {}

    void on_event(const Events& event);

    /// Returns the user partitions that had no leader for longer than kHandover, were below
    /// min.insync.replicas, or had elections. The longest outage comes first.
    std::vector<PartitionOutage> summarize() const;
    /// Returns the total number of elections in user partitions.
    std::int64_t elections() const;
    /// Returns the number of elections before the first fault, provided that a controller
    /// considered a broker dead before that fault. Otherwise, returns 0.
    std::int64_t elections_without_fault() const { return is_unstable_ ? calm_elections_ : 0; }

    /// Returns all partitions that ever had a leader, including internal partitions.
    const sim::CachedMap<sim::NameId, Partition>& partitions() const { return partitions_; }
    /// Returns null if the partition never had a leader.
    const Partition* find(std::string_view name) const;
    /// Returns the last period that started before `at` in which a partition did not exist. The
    /// period before the first creation starts at Instant::origin(). A period that has not ended
    /// ends at Instant::never().
    TimeSpan last_absence(std::string_view partition, sim::Instant at) const;
    const std::map<std::string, Group>& groups() const { return groups_; }
    Group group(const std::string& id) const {
        return groups_.contains(id) ? groups_.at(id) : Group();
    }
    /// Returns the number of rebalances of each consumer group. RunImpact::rebalances describes how
    /// they are counted.
    std::map<std::string, std::int64_t> rebalances() const;
    std::vector<TimeSpan> without_controller() const {
        return without_controller_.times(run_.now());
    }
    /// Returns the last process that became the active controller up to the time `at`.
    /// Requires: A controller had become active by that time.
    const std::string& controller_at(sim::Instant at) const {
        CHECKER_ASSERT(activations_.upper_bound(at) != activations_.begin(),
                       "a controller was active");
        return std::prev(activations_.upper_bound(at))->second;
    }

private:
    /// The time from the creation of a partition to the deletion of its topic.
    struct Existence {
        std::string topic_id;
        TimeSpan span;
    };

    /// The highest epoch in which a node's log says that the node leads a partition.
    struct LoggedLeader {
        std::string topic_id;
        std::int32_t epoch;
        sim::ProcessId process;
    };

    void note_existence(const std::string& partition, std::string_view topic_id);
    Partition* find(const sim::Event& event, std::string_view topic_id);
    Partition* begin_epoch(const model::BecameLeader& payload, const sim::Event& event,
                           sim::ProcessId process);
    void on_leader(const model::BecameLeader& payload, const Events& event);
    void on_view(const model::PartitionChanged& payload, const sim::Event& event);
    void on_isr(const Events& event);
    void on_log(const Events& event);
    void on_end_of_lead(const Events& event);
    void on_controller(const Events& event);
    void on_group(const Events& event);
    void on_process(const Events& event);
    void on_deleted(const model::TopicDeleted& event);
    void update(Partition& partition);
    bool runs_any(const std::set<sim::ProcessId>& processes) const;

    const RunState& run_;
    const FaultTimes& faults_;
    sim::CachedMap<sim::NameId, Partition> partitions_;
    std::map<std::string, sim::NameId, std::less<>> ids_;  // The keys of `partitions_`, by name.
    std::map<std::string, std::vector<Existence>, std::less<>> existences_;  // By partition.
    std::map<std::string, LoggedLeader, std::less<>> logged_leaders_;        // By partition.
    std::set<sim::ProcessId> controllers_;
    std::set<sim::ProcessId> ensemble_leaders_;
    /// The processes that became the active controller, by time.
    std::map<sim::Instant, std::string> activations_;
    Stopwatch without_controller_;
    std::map<std::string, Group> groups_;
    /// The unclean elections, as pairs of "<topic id>-<partition index>" and the leader epoch.
    std::set<std::pair<std::string, std::int32_t>> unclean_;
    std::int64_t calm_elections_ = 0;
    bool is_unstable_ = false;
};

}  // namespace assize::checkers
