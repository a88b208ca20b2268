#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "checkers/core/event_of.h"
#include "checkers/core/offsets_topic.h"
#include "checkers/core/run_config.h"
#include "checkers/invariants/kraft/controller_checker.h"
#include "checkers/invariants/violation.h"
#include "checkers/state/cluster/partition_history.h"
#include "checkers/state/cluster/process_history.h"
#include "model/events.h"
#include "sim/cached_map.h"
#include "sim/trace.h"

namespace assize::checkers {

/// Checks that a node acts when one of its timeouts has expired.
///
/// The node only has to decide or try to act. It does not have to succeed, because success may need
/// a quorum or a network that a fault has disabled. The checker examines a node when the node
/// receives a message, because the message shows that the node is running.
///
/// A scenario can inject delays at certain points in a node's code. Such a delay extends a timeout
/// only if it holds up the code that checks or renews that timeout.
/// Source: docs/internals/invariants.md#timeouts.
class TimeoutChecker {
public:
    using HostEvents = EventOf<sim::ProcessStarted, sim::ProcessResumed, sim::DiskFaultFired,
                               sim::WallClockJumped, sim::WallDriftChanged>;
    using ClusterEvents =
        EventOf<model::BatchAppended, model::FollowerStateUpdated, model::BecameLeader,
                model::BecameFollower, model::ReplicaStopped, model::IsrChangeProposed,
                model::IsrCommitted, model::IsrChangeReverted, model::ControllerActivated,
                model::ControllerResigned, model::KraftStateChanged, model::BrokerFencingChanged,
                model::BrokerRegistrationAccepted, model::BrokerUnregistered>;
    using CoordinatorEvents =
        EventOf<model::ProduceCommitted, model::ProduceFailed, model::TransactionStateChanged,
                model::TransactionCoordinatorUnloaded, model::GroupStateChanged,
                model::GroupMemberAdded, model::MemberAssigned, model::GroupMemberRemoved,
                model::OffsetPending, model::CoordinatorUnloaded, model::ConsumerRebalanceEnded,
                model::PartitionChanged, model::ConfigChanged>;

    /// The extra time that a node may take, in addition to the timeout and the interval at which
    /// the node checks the timeout.
    static constexpr sim::Duration kTolerance = sim::Duration::milliseconds(250);

    /// Requires: The arguments outlive this object.
    TimeoutChecker(const sim::Trace& trace, PartitionHistory& shadows,
                   const ProcessHistory& history, const ControllerChecker& controllers,
                   Violations& violations)
        : trace_(trace),
          shadows_(shadows),
          history_(history),
          controllers_(controllers),
          violations_(violations) {}

    /// Sets the configuration that contains the timeouts. The checker does nothing until this
    /// function is called.
    /// Requires: `setup` outlives this object.
    void set_config(const RunConfig& setup) { setup_ = &setup; }

    void on_world(const HostEvents& event);
    void on_message(const EventOf<model::MessageReceived>& event);
    void on_delay(const EventOf<model::WorkDelayed, model::WorkResumed>& event);
    void on_cluster(const ClusterEvents& event);
    void on_coordinator(const CoordinatorEvents& event);

private:
    /// The event that started a timeout.
    struct Start {
        sim::Instant at = sim::Instant::origin();
        sim::EventId event{0};
    };
    struct Follower {
        bool is_in_isr = false;
        std::optional<Start> behind = std::nullopt;
        std::int64_t needs = 0;  // The leader's log end offset when the follower fell behind.
    };
    struct Leadership {
        const PartitionShadow* partition;
        std::int64_t log_end;
        std::map<std::int32_t, Follower> followers = {};
        /// The time of the last ISR change, or std::nullopt while an ISR change is pending.
        std::optional<sim::Instant> isr_since = std::nullopt;
    };
    struct Group {
        std::string partition;
        bool is_classic = true;
        bool is_stable = false;
        /// The last request of each member, by member id.
        std::map<std::string, Start, std::less<>> members = {};
    };
    struct Transaction {
        std::string partition;
        sim::Duration timeout = sim::Duration::zero();
        /// Set once the record that opens the transaction is committed.
        std::optional<Start> began = std::nullopt;
        /// The offset of a state change that is not committed yet.
        std::optional<std::int64_t> pending = std::nullopt;
        sim::Instant written_at = sim::Instant::origin();
    };
    /// The work that an injected delay is holding up at one point in a node's code.
    struct Delayed {
        std::int64_t waiting = 0;
        /// The time by which all waits at this point have ended or will have ended.
        sim::Instant until = sim::Instant::origin();
    };
    /// The part of a node's state that is lost when its process ends.
    struct Duties {
        sim::CachedMap<std::size_t, Leadership> leaderships;  // By the partition's number.
        /// The partitions in `leaderships` that may have a lagging follower.
        std::set<std::size_t> may_lag;
        bool is_controller = false;
        std::map<std::int32_t, Start> unfenced;  // The last heartbeat of each unfenced broker.
        sim::Instant fenced_at = sim::Instant::origin();
        std::map<std::string, Group, std::less<>> groups;
        std::map<std::string, Transaction, std::less<>> transactions;
        std::map<std::string, sim::Instant, std::less<>> write_failed_at;  // By partition.
        bool has_disk_fault = false;
        std::map<model::DelayPoint, Delayed> delayed;

        /// Returns the later of two times: `time`, and the end of the last wait at any of `points`.
        sim::Instant after_delays(sim::Instant time,
                                  std::initializer_list<model::DelayPoint> points) const;
    };
    struct Process {
        const NodeTimeouts* timeouts = nullptr;  // Null for a client.
        std::optional<sim::HostId> host = std::nullopt;
        sim::Instant resumed_at = sim::Instant::origin();
        sim::Instant next_check = sim::Instant::origin();
        Duties duties = {};
    };
    /// The worst errors that a host's wall clock has had so far.
    struct Clock {
        sim::Duration set_back = sim::Duration::zero();
        std::int64_t drift_ppb = 0;
    };
    struct Member {
        std::optional<sim::HostId> host;
        sim::Duration session_timeout;
    };
    /// A timeout, and the conditions that determine how soon the node can notice that it has
    /// expired.
    struct Timer {
        Start start;
        sim::Duration timeout;
        sim::Duration check_interval = sim::Duration::zero();
        sim::Instant blocked_until = sim::Instant::origin();
        bool uses_wall_clock = false;
    };

    Process& process_of(const sim::Event& event);
    /// Returns the state of the node that emitted the event, or null if that process is not
    /// checked.
    Duties* duties_of(const sim::Event& event);
    bool is_overdue(const Process& node, const Timer& timer) const;
    void violate(Invariant invariant, std::string about, std::string_view action,
                 const Timer& timer, std::string_view start);

    void on_leader(const ClusterEvents& event, Duties& duties);
    void on_controller(const ClusterEvents& event, Duties& duties);
    void on_group(const CoordinatorEvents& event, Duties& duties);
    void on_transaction(const CoordinatorEvents& event, Duties& duties);
    void on_request(std::string_view api, sim::HostId peer, Duties& duties, Start now);
    void check_followers(Process& node);
    void check_brokers(Process& node);
    void check_members(Process& node);
    void check_transactions(Process& node);

    const sim::Trace& trace_;
    PartitionHistory& shadows_;
    const ProcessHistory& history_;
    const ControllerChecker& controllers_;
    Violations& violations_;
    const RunConfig* setup_ = nullptr;
    sim::Instant now_ = sim::Instant::origin();         // The time of the last message.
    std::vector<Process> processes_;                    // By id.
    std::map<sim::HostId, Clock, std::less<>> clocks_;  // By host.
    /// Keyed by the member id that the consumer has received.
    std::map<std::string, Member, std::less<>> members_;
    /// True if any group has overridden consumer.session.timeout.ms.
    bool has_session_of_group_ = false;
    std::int32_t controller_epoch_ = -1;
    OffsetsTopic offsets_topic_;
    OffsetsTopic transactions_topic_{"__transaction_state"};
};

}  // namespace assize::checkers
