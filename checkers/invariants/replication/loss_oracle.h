#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "checkers/invariants/cause_trackers.h"
#include "checkers/invariants/log/log_damage.h"
#include "checkers/invariants/replication/eligible_replicas.h"
#include "checkers/invariants/replication/loss.h"
#include "checkers/state/cluster/partition_history.h"
#include "checkers/state/cluster/process_history.h"
#include "model/facts.h"
#include "sim/trace.h"

namespace assize::checkers {

/// Tracks what is committed in each partition, which replicas may be elected, and which of them
/// lost records by faults; decides whether the loss of a committed record is allowed.
///
/// Committed are all records below a high watermark that the leader of the latest epoch reached,
/// until they are deleted. E is the set of brokers in the ISR or the ELR of the committed metadata,
/// and, if ELRs are enabled, those that must be in the ELR (EligibleReplicas).
/// A member of E is tainted from the offset where a fault may have taken its records (LogDamage),
/// until it has all committed records again; with ZooKeeper also those that the leader may still
/// commit by a fetch from before the fault. A log that became shorter without a fault taints
/// nothing. O1: each member of E that is not tainted has all committed records. O2: a loss is
/// allowed after an unclean election that was permitted; or, from the offset on where
///     the new leader is tainted, after all of E were tainted; or if the CauseTrackers know why the
///     new leader may lack the records;
///     or, with ZooKeeper, from the offset on where the new leader is tainted, if it stayed in the
///     ISR across a change of the controller, or the CauseTrackers know why it could join the ISR.
/// O3: what the next leader lacks is gone, and no longer committed.
/// Source: docs/kafka/rules.md#loss-of-records.
class LossOracle {
public:
    using Events =
        EventOfAll<DiskDamageEvents,
                   EventOf<model::ConfigChanged, model::LogStartMoved, model::BecameLeader,
                           model::FeatureLevelChanged, model::ControllerActivated>>;

    using Brokers = std::set<std::int32_t>;

    /// Requires: all outlive this.
    LossOracle(PartitionHistory& shadows, const ProcessHistory& processes, const LogDamage& damage)
        : shadows_(shadows), processes_(processes), damage_(damage) {}

    /// The state of a partition in the committed metadata.
    struct PartitionState {
        std::int32_t leader_epoch;
        std::int32_t partition_epoch = 0;
        std::optional<std::int32_t> leader = std::nullopt;
        Brokers replicas = {};
        Brokers isr = {};
        Brokers elr = {};
        Brokers last_known_elr = {};
        std::int32_t min_isr = 1;
        bool by_operator = false;           // An operator asked for an unclean election.
        bool adds_removed_replica = false;  // A reassignment adds and removes the same replica.
        Brokers leaving = {};  // The replicas that a reassignment removes, or has dropped.
        sim::EventId decided_at{0};

        /// Returns the members of ISR and ELR.
        Brokers eligible() const;
    };

    /// Returns true if unclean.leader.election.enable is on for a partition, "orders-0".
    using UncleanRule = std::function<bool(std::string_view partition)>;
    /// Without a rule each unclean election is permitted. With one only those that it permits,
    /// those that an operator asked for, and the election of the last known leader (KIP-966).
    void set_unclean_rule(UncleanRule rule) { may_elect_uncleanly_ = std::move(rule); }

    /// Without trackers, no loss has a known bug as its cause.
    void set_trackers(CauseTrackers& trackers) { trackers_ = &trackers; }

    /// Called if the configuration enables eligible leader replicas. Then the records must survive
    /// as long as one replica that has to be eligible has them.
    void enable_elr() { has_elr_ = true; }
    /// Called if the cluster has ZooKeeper. Its controller does not compare the broker epochs of an
    /// ISR (KIP-903), and knows nothing of restarts before its own election.
    void use_zookeeper() { has_zookeeper_ = true; }

    // --- Called by the white box.

    /// Requires: the shadows do not show the event yet, and LogDamage has seen it.
    void on_event(const Events& event);
    /// Takes the place of all other calls if nodes are not seen: the last state is in force.
    using ViewEvents = EventOf<model::PartitionChanged>;
    void on_view(const ViewEvents& event);
    void on_in_force(PartitionShadow& partition, PartitionState state);
    /// A leader asks the controller for an ISR. The controller elects from it if the same change
    /// ends a reassignment.
    void on_isr_proposed(const PartitionShadow& partition, std::int32_t partition_epoch,
                         const Brokers& isr);
    /// The ISR of the latest leader. It counts as long as no controller says anything.
    void on_leader_isr(const PartitionShadow& partition, Brokers isr);
    /// The latest leader reports that all records below `to` are committed.
    void commit(const PartitionShadow& partition, std::int32_t leader, std::int64_t to);
    /// Called when a replica leads in an epoch later than all before. Returns the committed records
    /// that it lacks, if any; those that it had to have if only a part may be gone.
    std::optional<Loss> on_new_leader(const PartitionShadow& partition, std::int32_t leader,
                                      std::int32_t leader_epoch, sim::EventId at);
    /// Called when a replaced leader acknowledges a record because of a late fetch. Returns true if
    /// faults have taken it from all members of E meanwhile, which is a loss from now on.
    bool on_late_commit(const PartitionShadow& partition, std::int64_t offset,
                        std::int32_t leader_epoch);
    /// A replaced leader has raised its high watermark: consumers can read below it.
    void on_late_high_watermark(const PartitionShadow& partition, std::int64_t to,
                                std::int32_t leader_epoch);
    /// The quorum has lost committed metadata, by a fault: elections may be based on an old ISR.
    void on_metadata_lost(sim::EventId at) { metadata_lost_ = at; }

    // --- Results.

    const EpochRuns& committed(const PartitionShadow& partition);
    std::int64_t committed_end(const PartitionShadow& partition) const;
    /// Returns null if no controller said anything.
    const PartitionState* in_force(const PartitionShadow& partition) const;
    /// The same by name, "orders-0": of the latest topic of that name. Null if it was deleted.
    const PartitionState* in_force(std::string_view partition) const;
    /// Returns the logs of that partition. Null if no controller said anything.
    const PartitionShadow* logs_of(std::string_view partition) const;
    /// Returns the members of ISR and ELR.
    Brokers eligible(const PartitionShadow& partition);
    /// Returns the replicas that must be in the ELR, whatever the controller says.
    Brokers required_elr(const PartitionShadow& partition);
    /// Returns true if a fault may have taken records from the broker's log, and it has not got all
    /// committed ones again.
    bool is_tainted(const PartitionShadow& partition, std::int32_t broker);
    std::optional<std::int64_t> first_committed_missing(const PartitionShadow& partition,
                                                        std::int32_t broker);
    /// Returns true if the broker may lead, in any epoch, although it is tainted.
    bool may_lead_tainted(const PartitionShadow& partition, std::int32_t broker);
    /// Returns true if the next leader may lack committed records.
    bool is_loss_legal(const PartitionShadow& partition);
    /// Returns true if an unclean election ended that epoch: its leader may not have heard of it.
    bool was_uncleanly_replaced(const PartitionShadow& partition, std::int32_t leader_epoch);
    /// Returns the offset from which on records of "orders-0" may be gone although no leader lacks
    /// them yet: faults hit all members of ISR and ELR, and no replica has led since.
    std::optional<std::int64_t> may_be_gone_from(std::string_view partition) const;
    /// Returns the decision that allows a loss with that cause, if no replica has led since.
    std::optional<sim::EventId> may_lose_since(std::string_view partition, Loss::Cause cause) const;
    /// Returns the offset of the first damaged record on the disk of a replica.
    std::optional<std::int64_t> damaged_at(std::string_view partition, std::int32_t broker) const;
    /// Returns the permitted unclean elections that on_view() got, by partition.
    const auto& unclean_in_view() const { return unclean_in_view_; }
    /// In order of time.
    const std::vector<Loss>& losses() const { return losses_; }

private:
    struct Taint {
        std::int64_t from;
        sim::EventId since;
        Loss::Cause cause = Loss::Cause::kAllLost;  // The cause of a loss if this replica leads.
        std::int64_t end_before = 0;                // Its log end before the fault.
    };
    using Taints = std::map<std::int32_t, Taint>;  // By broker.
    /// An election of a replica that need not have the committed records.
    struct Unclean {
        sim::EventId at;
        Loss::Cause cause = Loss::Cause::kUncleanElection;
        std::int64_t from = 0;  // The new leader has to have the records below.
    };
    struct Ghost {
        const PartitionShadow* partition = nullptr;
        EpochRuns committed;
        std::int64_t committed_end = 0;
        std::optional<PartitionState> in_force;
        EligibleReplicas elr;
        Brokers leader_isr;
        Taints tainted;
        /// The tainted members of the ISR that Kafka with ZooKeeper does not know to be tainted.
        std::map<std::int32_t, Loss::Cause> overlooked;
        std::map<std::int32_t, Brokers> proposed;  // ISRs that the leader asked for, by the
                                                   // partition epoch that they build on.
        std::optional<std::int32_t> latest_leader;
        std::optional<std::int32_t> last_elected;  // It may not have begun to lead.
        std::optional<Unclean> unclean;
        std::int32_t last_unclean_epoch = -1;
        bool is_led_from_outside = false;  // A broker outside of E was elected, and does not lead
                                           // yet.
        std::optional<Taints> all_lost;    // Set while O2 allows a loss by faults.
        std::vector<Loss> uncommitted_losses;  // Allowed, but of no committed record so far.
        /// The high watermarks that leaders reached after they were replaced, by their epochs.
        std::map<std::int32_t, std::int64_t> late_high_watermarks = {};
        std::int64_t late_end = 0;  // The highest of them, up to the log end of any later leader.
    };
    Ghost& ghost_of(const PartitionShadow& partition);
    void add_loss_by_metadata(const PartitionShadow& partition, const PartitionState& state);
    void add_loss_of_late_leader(const PartitionShadow& partition, const model::BecameLeader& fact);
    void note_restart_of_leader(const PartitionShadow& partition, const model::BecameLeader& fact,
                                sim::EventId at);
    void note_uncommitted_loss(const PartitionShadow& partition, Loss loss, const Taints& all_lost);
    void add_loss_by_old_metadata(const PartitionShadow& partition, const model::BecameLeader& fact,
                                  sim::EventId at);
    void add_loss_by_difference(const PartitionShadow& partition, std::int32_t leader,
                                std::int32_t leader_epoch, sim::EventId at);
    const Ghost* latest_ghost(std::string_view partition) const;
    static Brokers eligible_in(const Ghost& ghost);
    /// Returns also those that should be in the ELR.
    Brokers all_eligible_in(const Ghost& ghost) const;
    static bool is_from_outside(const Ghost& ghost, const PartitionState& state);
    bool may_elect_last_leader(const PartitionShadow& partition, const PartitionState& state);
    bool is_permitted(const Ghost& ghost, const PartitionState& state) const;
    void note_election(const PartitionShadow& partition, const PartitionState& state);
    void note_overlooked(const PartitionShadow& partition, const Brokers& members,
                         Loss::Cause cause);
    void on_log_start(const PartitionShadow& partition, const model::LogStartMoved& fact);
    void note_whether_all_lost(const PartitionShadow& partition, Ghost& ghost);
    static std::int64_t divergence_offset(const PartitionShadow& partition,
                                          std::optional<std::int32_t> old_leader,
                                          std::int32_t leader);
    static void blame_faults(Loss& loss, const Taints& all_lost);
    std::optional<Loss> add_loss_by_faults(Loss loss, std::int64_t log_end,
                                           const std::optional<Taints>& all_lost);

    PartitionHistory& shadows_;
    const ProcessHistory& processes_;
    const LogDamage& damage_;
    CauseTrackers* trackers_ = nullptr;
    UncleanRule may_elect_uncleanly_;
    bool has_elr_ = false;
    bool has_zookeeper_ = false;
    sim::EventId min_isr_changed_at_{0};
    std::vector<Ghost> ghosts_;  // By the partition's number.
    std::vector<Loss> losses_;
    std::optional<sim::EventId> metadata_lost_;
    std::map<std::string, PartitionState, std::less<>> view_;  // By partition.
    std::multimap<std::string, PartitionState> unclean_in_view_;
};

}  // namespace assize::checkers
