#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "checkers/core/advice.h"
#include "checkers/core/clients_summary.h"
#include "model/facts/transaction.h"
#include "scenarios/tools/serve/recorder/progress_types.h"

namespace assize::scenarios::serve {

/// The transactions of one real transactional.id: their outcomes as the coordinator has decided
/// them, and whether the client has learned these.
class TransactionAccount {
public:
    void on_changed(const model::TransactionStateChanged& change, Moment now);

    void on_request(const RequestOrigin& origin) { origin_ = origin; }
    void on_acknowledged(std::int64_t records, Moment now);
    /// Called for a response after which the client has no transaction, or must not continue it.
    void on_final_answer(Moment now);
    void on_commit_refused(std::int64_t epoch, Moment now);
    /// Called when a producer has got a new epoch, so that all earlier transactions are over.
    void on_initialized();

    /// Returns true until the coordinator has decided the last transaction.
    bool is_open() const { return last_ && last_->outcome == kOpen; }
    /// Returns true if the transaction before the last one was not committed.
    bool follows_abort() const { return previous_ && previous_->outcome != kCommitted; }

    std::optional<UnfinishedWork> unfinished(const std::string& id) const;
    checkers::RealTransactions summary(const std::string& id) const;
    /// Returns none unless the client came back to a transaction after its timeout.
    std::optional<checkers::Advice> advice(const std::string& id, sim::Duration timeout_max) const;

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
        bool is_complete = false;  // Until then a new coordinator may decide again.
        bool is_answered = false;
        bool is_refused = false;
    };
    static void count(const Transaction& transaction, checkers::RealTransactions& summary);
    void answer(Transaction& transaction, Moment now);

    RequestOrigin origin_;
    std::optional<Transaction> last_;
    std::optional<Transaction> previous_;  // A fenced producer may still try to commit it.
    checkers::RealTransactions earlier_;
    sim::Duration needed_ = sim::Duration::zero();  // By the longest one that timed out.
};

}  // namespace assize::scenarios::serve
