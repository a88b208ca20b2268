#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "checkers/app/client_progress.h"
#include "checkers/core/advice.h"
#include "checkers/core/clients_summary.h"
#include "model/events.h"

namespace assize::checkers::app {

/// Tracks the transactions of one real transactional.id. It records the outcome that the
/// coordinator decided for each transaction, and whether the client has learned that outcome.
class TransactionAccount {
public:
    void on_changed(const model::TransactionStateChanged& change, Moment now);

    void on_request(const RequestOrigin& origin) { origin_ = origin; }
    void on_acknowledged(std::int64_t records, Moment now);
    /// Called for a response that ends the client's transaction, or that forbids the client to
    /// continue the transaction.
    void on_final_response(Moment now);
    void on_commit_rejected(std::int64_t epoch, Moment now);
    /// Called when the producer has received a new epoch, which ends all earlier transactions.
    void on_initialized();

    /// Returns true if the coordinator has not yet decided the outcome of the last transaction.
    bool is_open() const { return last_ && last_->outcome == kOpen; }
    /// Returns true if the transaction before the last one was not committed.
    bool follows_abort() const { return previous_ && previous_->outcome != kCommitted; }

    std::optional<UnfinishedWork> unfinished(const std::string& id) const;
    RealTransactions summary(const std::string& id) const;
    /// Returns advice if the client tried to continue a transaction after the transaction had timed
    /// out. Returns std::nullopt otherwise.
    std::optional<Advice> advice(const std::string& id, sim::Duration timeout_max) const;

private:
    static constexpr std::string_view kOpen = "open";
    static constexpr std::string_view kCommitted = "committed";
    static constexpr std::string_view kTimedOut = "timed_out";
    static constexpr std::string_view kReplaced = "aborted_by_successor";
    struct Transaction {
        std::int64_t epoch;
        Moment began;
        Moment advanced;
        std::string_view outcome = kOpen;
        sim::EventId decided{0};
        std::int64_t records = 0;
        /// True once the transaction is complete. Before that, the outcome is not final, because a
        /// new coordinator may decide it again.
        bool is_complete = false;
        bool has_response = false;
        bool is_rejected = false;
    };
    static void count(const Transaction& transaction, RealTransactions& summary);
    void respond(Transaction& transaction, Moment now);

    RequestOrigin origin_;
    std::optional<Transaction> last_;
    /// The transaction before last_. It is kept because a fenced producer may still try to commit
    /// it.
    std::optional<Transaction> previous_;
    RealTransactions earlier_;
    /// The longest time that the client spent in a transaction that timed out. advice() uses this
    /// time to propose a higher timeout.
    sim::Duration needed_ = sim::Duration::zero();
};

}  // namespace assize::checkers::app
