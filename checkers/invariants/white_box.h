#pragma once

#include <optional>
#include <utility>
#include <vector>

#include "checkers/core/event_of.h"
#include "checkers/core/router.h"
#include "checkers/invariants/cause_trackers.h"
#include "checkers/invariants/group/group_checker.h"
#include "checkers/invariants/group/offsets_checker.h"
#include "checkers/invariants/kraft/controller_checker.h"
#include "checkers/invariants/kraft/kraft_checker.h"
#include "checkers/invariants/log/index_checker.h"
#include "checkers/invariants/log/log_checker.h"
#include "checkers/invariants/log/log_damage.h"
#include "checkers/invariants/log/retention_checker.h"
#include "checkers/invariants/producer/producer_checker.h"
#include "checkers/invariants/producer/session_checker.h"
#include "checkers/invariants/replication/directory_checker.h"
#include "checkers/invariants/replication/loss_oracle.h"
#include "checkers/invariants/replication/min_isr_checker.h"
#include "checkers/invariants/replication/replication_checker.h"
#include "checkers/invariants/timeouts/timeout_checker.h"
#include "checkers/invariants/transaction/open_transaction_checker.h"
#include "checkers/invariants/transaction/transaction_checker.h"
#include "checkers/invariants/violation.h"
#include "checkers/invariants/zookeeper/zookeeper_checker.h"
#include "checkers/state/cluster/cluster_history.h"
#include "model/facts.h"

namespace assize::checkers {

/// Checks each fact of a run with the invariants of logs, replication, the metadata quorum or
/// ZooKeeper, consumer groups, producers and transactions. Must get all facts from the first one
/// on.
///
/// Memory: 56 bytes for each batch that a leader wrote. For each replica, the epochs of its
/// offsets, 32 bytes for the position of each batch, and 24 bytes for each batch of an idempotent
/// producer. A fact takes O(log n) time.
class WhiteBox final : public sim::TraceSubscriber {
public:
    /// Subscribes to the trace. `on_violation` is called at once, and may stop the run. Requires:
    /// `trace` outlives this object.
    explicit WhiteBox(sim::Trace& trace, Violations::Callback on_violation = {});
    ~WhiteBox() override;
    WhiteBox(const WhiteBox&) = delete;
    WhiteBox& operator=(const WhiteBox&) = delete;

    void on_event(const sim::Event& event) override;
    bool takes_run(const sim::Event& run) override { return !router_.has_routes(run.kind); }

    /// Takes the place of on_event() if nodes are not seen. It checks nothing.
    void on_view(const LossOracle::ViewEvents& event) { losses_.on_view(event); }

    /// Returns all violations, ordered by time.
    const std::vector<InvariantViolation>& violations() const { return violations_.all(); }
    /// Returns null if all invariants held.
    const InvariantViolation* first_violation() const {
        return violations().empty() ? nullptr : &violations().front();
    }

    /// Checks ZooKeeper in place of KRaft. `restate` gets the facts that KafkaZnodes restates,
    /// after this object. Requires: no event was given yet; `setup` outlives this object.
    void use_zookeeper(const RunConfig& setup, KafkaZnodes::Restate restate = {});
    /// Returns true if the checkers get this fact from the znodes, and must ignore the event.
    bool is_superseded(const sim::Event& event) const {
        return zookeeper_ && KafkaZnodes::is_decision(event);
    }

    /// Lets the trackers of known bugs see the events. Requires: no event was given yet.
    void set_trackers(CauseTrackers& trackers);
    /// Sets the rule for allowed unclean elections. Without one, all are allowed.
    void set_unclean_rule(LossOracle::UncleanRule rule) {
        losses_.set_unclean_rule(std::move(rule));
    }
    /// Calls LossOracle::enable_elr().
    void enable_elr() { losses_.enable_elr(); }
    /// Enables the checks that need settings. Requires: `setup` outlives this object.
    void set_config(const RunConfig& setup);
    /// Sets the rule for topics that may be compacted. Without one, all may.
    void set_compaction_rule(LogChecker::CompactionRule rule) {
        logs_.set_compaction_rule(std::move(rule));
    }
    /// Returns the committed and the lost records, as of the last event.
    const LossOracle& losses() const { return losses_; }
    /// Returns the history of the cluster, which this object updates before it checks an event.
    const ClusterHistory& history() const { return history_; }
    ClusterHistory& history() { return history_; }
    const KraftChecker& quorum() const { return quorum_; }
    /// Returns null with KRaft.
    const ZooKeeperChecker* zookeeper() const { return zookeeper_ ? &*zookeeper_ : nullptr; }
    /// Returns nothing unless a fault made the quorum or the ensemble lose committed metadata.
    const std::optional<FatalElection>& metadata_lost() const {
        return zookeeper_ ? zookeeper_->zab().metadata_lost() : quorum_.metadata_lost();
    }
    const TransactionChecker& transactions() const { return transactions_; }
    const OpenTransactionChecker& open_transactions() const { return open_transactions_; }
    /// Returns the records that faults may have removed from logs, as of the last event.
    const LogDamage& damage() const { return damage_; }
    /// Sets the retention limits. Without them, brokers may delete any old records.
    void set_retention_rule(RetentionChecker::Rule rule) { retention_.set_rule(std::move(rule)); }
    /// Returns the records that retention and DeleteRecords have deleted.
    const RetentionChecker& retention() const { return retention_; }

private:
    void add_checkers();
    void note_losses_of_quorum(const DiskDamageEvents& event);
    void check_quorum(const KraftChecker::Events& event);
    void note_losses_of_ensemble(const EventOfAll<model::ZabFacts>& event);

    sim::Trace& trace_;
    Violations violations_;
    ClusterHistory history_{trace_};
    const ProcessHistory& processes_ = history_.processes;
    PartitionHistory& shadows_ = history_.partitions;
    CauseTrackers* trackers_ = nullptr;
    LogDamage damage_;
    LossOracle losses_;
    KraftChecker quorum_;
    ProducerChecker producers_;
    IndexChecker indexes_;
    RetentionChecker retention_;
    LogChecker logs_;
    ReplicationChecker replication_;
    CommittedPartitions partitions_;
    ControllerChecker controllers_;
    std::optional<ZooKeeperChecker> zookeeper_;
    GroupChecker groups_;
    OffsetsChecker offsets_;
    TransactionChecker transactions_;
    OpenTransactionChecker open_transactions_;
    SessionChecker sessions_;
    DirectoryChecker directories_;
    MinIsrChecker min_isr_{shadows_, violations_};
    TimeoutChecker timeouts_;
    Router router_;
};

}  // namespace assize::checkers
