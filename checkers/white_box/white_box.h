#pragma once

#include <optional>
#include <utility>
#include <vector>

#include "checkers/event_of.h"
#include "checkers/losses/loss_oracle.h"
#include "checkers/router.h"
#include "checkers/white_box/controller_checker.h"
#include "checkers/white_box/directory_checker.h"
#include "checkers/white_box/group_checker.h"
#include "checkers/white_box/index_checker.h"
#include "checkers/white_box/kraft_checker.h"
#include "checkers/white_box/lives.h"
#include "checkers/white_box/log_checker.h"
#include "checkers/white_box/log_damage.h"
#include "checkers/white_box/offsets_checker.h"
#include "checkers/white_box/open_transaction_checker.h"
#include "checkers/white_box/producer_checker.h"
#include "checkers/white_box/replication_checker.h"
#include "checkers/white_box/retention_checker.h"
#include "checkers/white_box/session_checker.h"
#include "checkers/white_box/shadow.h"
#include "checkers/white_box/silent_differences.h"
#include "checkers/white_box/transaction_checker.h"
#include "checkers/white_box/violation.h"
#include "model/facts.h"

namespace assize::checkers {

/// Checks each fact of a run with the invariants of logs (L), replication (R), the metadata quorum
/// (K), consumer groups (G), producers (P) and transactions (T). Must get all facts from the first
/// one on.
///
/// Memory: 24 bytes for each batch that a leader wrote. For each replica, the epochs of its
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

    /// Returns all violations, ordered by time.
    const std::vector<Violation>& violations() const { return violations_.all(); }
    /// Returns null if all invariants held.
    const Violation* first_violation() const {
        return violations().empty() ? nullptr : &violations().front();
    }

    /// Sets the rule for allowed unclean elections. Without one, all are allowed.
    void set_unclean_rule(LossOracle::UncleanRule rule) {
        losses_.set_unclean_rule(std::move(rule));
    }
    /// Calls LossOracle::enable_elr().
    void enable_elr() { losses_.enable_elr(); }
    /// Sets the rule for topics that may be compacted. Without one, all may.
    void set_compaction_rule(LogChecker::CompactionRule rule) {
        logs_.set_compaction_rule(std::move(rule));
    }
    /// Returns the committed and the lost records, as of the last event.
    const LossOracle& losses() const { return losses_; }
    /// Returns the logs of all replicas, as of the last event.
    const Shadows& shadows() const { return shadows_; }
    const KraftChecker& quorum() const { return quorum_; }
    const TransactionChecker& transactions() const { return transactions_; }
    /// Returns the records that faults may have removed from logs, as of the last event.
    const LogDamage& damage() const { return damage_; }
    const SilentDifferences& differences() const { return differences_; }
    /// Sets the retention limits. Without them, brokers may delete any old records.
    void set_retention_rule(RetentionChecker::Rule rule) { retention_.set_rule(std::move(rule)); }
    /// Returns the records that retention and DeleteRecords have deleted.
    const RetentionChecker& retention() const { return retention_; }

private:
    using NodeFacts = EventOf<model::BatchAppended, model::LogCreated, model::LogLoaded,
                              model::BecameLeader, model::BecameFollower, model::KraftStarted>;

    void add_checkers();
    void note_lives(const NodeFacts& event);
    void note_losses_of_quorum(const EventOf<WorldFacts>& event);
    void judge_quorum(const KraftChecker::Events& event);

    sim::Trace& trace_;
    Violations violations_;
    Lives lives_;
    Shadows shadows_;
    SilentDifferences differences_;
    LogDamage damage_;
    LossOracle losses_;
    KraftChecker quorum_;
    ProducerChecker producers_;
    IndexChecker indexes_;
    RetentionChecker retention_;
    LogChecker logs_;
    ReplicationChecker replication_;
    ControllerChecker controllers_;
    GroupChecker groups_;
    OffsetsChecker offsets_;
    TransactionChecker transactions_;
    OpenTransactionChecker open_transactions_;
    SessionChecker sessions_;
    DirectoryChecker directories_;
    Router router_;
};

}  // namespace assize::checkers
