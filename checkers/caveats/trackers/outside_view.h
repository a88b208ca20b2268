#pragma once

#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "checkers/properties/run_state.h"

namespace assize::checkers {

/// Collects the evidence for caveats that is visible from outside the nodes. It receives events
/// only if RunConfig::sees_nodes is false, so all its members are empty in other runs.
/// Source: docs/internals/invariants.md#caveats-from-outside.
class OutsideView {
public:
    using Events = EventOf<model::PartitionChanged, model::ControllerActivated, sim::HostLostPower,
                           sim::HostWiped, sim::ProcessStarted, model::FaultBegan,
                           model::MessageSent, model::MessageReceived, model::ProducerBatchSent,
                           model::ConsumerRebalanceEnded, model::CommittedOffsetFetched,
                           model::SendInvoked, model::ConsumerPositionSet, sim::WallClockJumped>;

    struct Attempt {
        sim::Instant at;
        std::int64_t producer_id, epoch, sequence;  // -1 without idempotence.
    };
    /// An OffsetCommit request that reached a broker after a later one from the same client.
    struct LateCommit {
        std::string client;
        sim::EventId sent, received;
        /// If true, it arrived in order, but had no response yet when a later one was `received`.
        bool was_waiting = false;
    };
    /// A member of the latest generation of its group.
    struct Member {
        std::string group;
        std::int32_t generation;
        sim::EventId joined;
        sim::Instant joined_at;
        /// Set if the member is static, has restarted, and has rejoined without a rebalance.
        std::optional<sim::EventId> returned = std::nullopt;
    };
    /// An offset that was fetched without requireStable.
    struct Fetch {
        std::string group, partition;
        sim::EventId event;
        sim::HostId coordinator;
    };
    /// A time in which a replica was outside the ISR.
    struct Absence {
        std::int32_t broker;
        sim::EventId last_fetch;  // Its last request to the leader while it was in the ISR.
        std::optional<sim::Instant> ended_at = std::nullopt;
        bool leads_later = false;  // It returned as a follower, and was elected afterwards.
    };
    struct Partition {
        LossOracle::PartitionState state{.leader_epoch = -1};
        /// The ISR, the ELR, and the replicas that the controller should have kept in the ELR.
        std::set<std::int32_t> eligible;
        /// The last power loss or wipe of each replica that has not caught up or led since.
        std::map<std::int32_t, sim::EventId> affected;
        /// The replicas that entered the ELR while the leader had an old min.insync.replicas.
        std::set<std::int32_t> left_behind;
        std::vector<Absence> absences;
    };

    /// A backward jump of the active controller's clock.
    struct ClockJump {
        std::string controller;
        sim::EventId event;
        TimeSpan until_caught_up;
    };

    /// Requires: `run` outlives this object, and receives each event first.
    explicit OutsideView(const RunState& run) : run_(run) {}

    void on_event(const Events& event);

    std::map<std::string, Partition> partitions;
    /// The leaders that were allowed to lack records. The offsets of these losses are not set.
    std::vector<Loss> losses;
    std::map<sim::EventId, Attempt> attempts;  // By the event producer_batch_sent.
    std::map<std::string, Member> members;     // By process.
    /// Each record's timestamp, relative to the start of the run, by the event send_invoked.
    std::map<sim::EventId, std::int64_t> timestamps_ms;
    /// The time at which each Produce request arrived, by its client and the event that sent it.
    std::map<std::pair<std::string, sim::EventId>, sim::Instant> produce_arrivals;
    std::vector<LateCommit> late_commits;
    std::vector<Fetch> unstable_fetches;
    std::map<sim::EventId, std::string> marker_senders;  // By WriteTxnMarkers request.
    /// The first reset of a position to an offset above 0, by the client and the partition.
    std::map<std::pair<std::string, std::string>, sim::EventId> resets_above_zero;
    /// True if the operator has deleted records, or has changed a setting of the retention.
    bool has_deleting_fault = false;
    /// Set only if no partition has changed since the jump, and the same controller is active.
    std::optional<ClockJump> jump_of_controller;

private:
    void on_message(const Events& event, const std::string& process);
    void on_partition(const model::PartitionChanged& payload, const sim::Event& event);
    void note_absences(Partition& partition, const LossOracle::PartitionState& before,
                       const sim::Event& event) const;
    void on_disk_fault(sim::HostId host, bool is_wiped, sim::EventId event);
    void note_leader(const std::string& name, Partition& partition, sim::EventId event);

    const RunState& run_;
    /// The client and the sending of each OffsetCommit and Produce request.
    std::map<sim::MessageId, std::pair<std::string, sim::EventId>> in_flight_;
    /// The commits that a broker has received from a host.
    struct Commits {
        sim::EventId newest_sent{0};
        /// The correlation id and the sending of those that follow the last one with a response.
        std::deque<std::pair<std::int64_t, sim::EventId>> waiting;
    };
    std::map<std::pair<std::string, sim::HostId>, Commits> commits_;
    /// The arrival of the newest Fetch request, by its receiver and its sender.
    std::map<std::pair<std::string, sim::HostId>, sim::EventId> last_fetches_;
    sim::HostId last_coordinator_{0};  // The sender of the last OffsetFetch response.
    sim::EventId controller_changed_{0};
    std::string controller_;
    /// The brokers that have fetched no metadata since min.insync.replicas was changed.
    std::set<std::string> uninformed_;
};

}  // namespace assize::checkers
