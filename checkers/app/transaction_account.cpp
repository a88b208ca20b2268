#include "checkers/app/transaction_account.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace assize::checkers::app {

void TransactionAccount::on_changed(const model::TransactionStateChanged& change, Moment now) {
    earlier_.timeout_ms = change.timeout_ms;
    const bool is_ongoing = change.to == "Ongoing";
    if (is_ongoing && (!last_ || last_->is_complete)) {
        if (previous_) count(*previous_, earlier_);
        previous_ = std::exchange(last_, Transaction{change.producer_epoch, now, now});
    }
    if (!last_ || last_->is_complete) return;
    last_->is_complete = change.to.starts_with("Complete");
    if (is_ongoing) last_->outcome = kOpen;
    if (!change.to.starts_with("Prepare")) return;
    last_->decided = now.event;
    last_->outcome = change.to == "PrepareCommit"                        ? kCommitted
                     : change.reason == model::kEndedByProducerReason    ? "aborted"
                     : change.reason == model::kTransactionTimeoutReason ? kTimedOut
                                                                         : kReplaced;
}

void TransactionAccount::on_acknowledged(std::int64_t records, Moment now) {
    if (!last_) return;
    last_->records += records;
    last_->advanced = now;
}

void TransactionAccount::respond(Transaction& transaction, Moment now) {
    if (std::exchange(transaction.has_response, true) || transaction.outcome != kTimedOut) return;
    needed_ = std::max(needed_, now.at - transaction.began.at);
}

void TransactionAccount::on_final_response(Moment now) {
    if (last_) respond(*last_, now);
}

void TransactionAccount::on_initialized() {
    if (last_) last_->has_response = true;
}

void TransactionAccount::on_commit_rejected(std::int64_t epoch, Moment now) {
    for (std::optional<Transaction>* each : {&last_, &previous_}) {
        if (!*each || (*each)->epoch != epoch) continue;
        (*each)->is_rejected = true;
        return respond(**each, now);
    }
}

std::optional<UnfinishedWork> TransactionAccount::unfinished(const std::string& id) const {
    if (!last_ || last_->has_response || last_->outcome == kReplaced) return std::nullopt;
    const std::string_view what = is_open() ? "left its transaction open"
                                  : last_->outcome == kTimedOut
                                      ? "let its transaction time out, and began no other"
                                      : "got no result of its EndTxn, and did not ask again";
    return UnfinishedWork{.kind = "stuck_transactions",
                          .what = fmt::format("{} (transactional.id {})", what, id),
                          .key = "transaction " + id,
                          .origin = origin_,
                          .advanced = last_->advanced,
                          .witness = {{last_->began.event, "its last transaction"},
                                      {last_->decided, "the client never learns this"}}};
}

void TransactionAccount::count(const Transaction& transaction, RealTransactions& summary) {
    const auto add_to = [&](std::string_view outcome) {
        TransactionCount& total = summary.outcomes[std::string(outcome)];
        total = {total.transactions + 1, total.records + transaction.records};
    };
    add_to(transaction.outcome);
    if (transaction.is_rejected) add_to("commit_refused");
}

RealTransactions TransactionAccount::summary(const std::string& id) const {
    RealTransactions all = earlier_;
    all.transactional_id = id;
    if (previous_) count(*previous_, all);
    if (last_) count(*last_, all);
    return all;
}

std::optional<Advice> TransactionAccount::advice(const std::string& id,
                                                 sim::Duration timeout_max) const {
    using namespace sim::literals;
    const std::int64_t proposed_ms = std::min(2 * (needed_ / 1_s + 1) * 1000, timeout_max / 1_ms);
    if (needed_ == 0_s || proposed_ms <= earlier_.timeout_ms) return std::nullopt;
    return Advice{.property = {},
                  .where = id,
                  .key = "transaction.timeout.ms",
                  .present = std::to_string(earlier_.timeout_ms),
                  .proposed = std::to_string(proposed_ms),
                  .cost = fmt::format("a transaction needed {} s; after a crash of its producer, "
                                      "read_committed consumers wait up to that timeout",
                                      needed_ / 1_s)};
}

}  // namespace assize::checkers::app
