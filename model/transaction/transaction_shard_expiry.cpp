// Loads transactional ids and handles timeouts for TransactionShard.

#include <algorithm>
#include <iterator>
#include <utility>

#include "model/events/transaction.h"
#include "model/planted_bug_list.h"
#include "model/transaction/transaction_shard.h"
#include "model/wire/messages/transaction_log_key.h"

namespace assize::model::transaction {

using wire::ErrorCode;

namespace {

/// Number of expired ids whose tombstones are written as one batch.
constexpr std::size_t kRemovedAtOnce = 1000;

bool is_timed_out(const TransactionMetadata& metadata, std::int64_t now_ms) {
    return metadata.state == TransactionState::kOngoing && metadata.timeout_ms != kNoTimeoutMs &&
           metadata.started_at_ms.value_or(now_ms) + metadata.timeout_ms < now_ms;
}

}  // namespace

// --- Loading.

// Called only for records of earlier coordinators: a transition of this one takes effect in
// on_written().
void TransactionShard::replay(const coordinator::CoordinatorRecord& record, Offset, Offset) {
    if (coordinator::type_of(record.key) != wire::TransactionLogKey::kRecordId) return;
    const auto key = coordinator::decode_key<wire::TransactionLogKey>(record.key);
    if (!key) return;
    if (!record.value) {
        transactions_.erase(key->transactional_id);
        return;
    }
    auto metadata = metadata_of(*record.value);
    if (!metadata) return;
    transactions_.insert_or_assign(key->transactional_id,
                                   Transaction{.metadata = std::move(*metadata)});
}

void TransactionShard::on_loaded(Offset end, coordinator::Now now) {
    context_.trace.loaded(end, epochs());
    const config::BrokerConfig& config = context_.config;
    next_timeout_check_ = now.monotonic + config.transaction_abort_timed_out_interval;
    next_expiration_check_ = now.monotonic + config.transaction_remove_expired_interval;
    for (auto& [id, transaction] : transactions_) {
        if (is_prepared(transaction.metadata.state)) write_markers(id, transaction, now);
    }
}

void TransactionShard::on_unloaded() const {
    context_.trace.unloaded(epochs());
}

TransactionTrace::Epochs TransactionShard::epochs() const {
    TransactionTrace::Epochs epochs;
    for (const auto& [id, transaction] : transactions_) {
        const auto& epoch = transaction.metadata.producer_epoch;
        if (epoch) epochs.emplace(id, *epoch);
    }
    return epochs;
}

// --- Time.

sim::MonotonicInstant TransactionShard::next_deadline() const {
    return std::min({next_timeout_check_, next_expiration_check_, tasks_.next()});
}

TransactionShard::Outcome<> TransactionShard::expire_next(coordinator::Now now) {
    if (next_timeout_check_ <= now.monotonic) {
        next_timeout_check_ = now.monotonic + context_.config.transaction_abort_timed_out_interval;
        find_timed_out(now);
        return {};
    }
    if (next_expiration_check_ <= now.monotonic) return remove_expired(now);
    const auto task = tasks_.take_expired(now.monotonic);
    return task ? carry_out(*task, now) : Outcome<>();
}

void TransactionShard::find_timed_out(coordinator::Now now) {
    if (context_.config.bug == PlantedBug::kTransactionNeverTimesOut) return;
    for (const auto& [id, transaction] : transactions_) {
        const bool is_due = !transaction.pending && is_timed_out(transaction.metadata, now.wall_ms);
        if (is_due) tasks_.schedule({Task::kAbort, id}, now.monotonic);
    }
}

TransactionShard::Outcome<> TransactionShard::carry_out(const TaskOfId& task,
                                                        coordinator::Now now) {
    const std::string& id = task.second;
    const Transaction* transaction = find(id);
    if (!transaction) return {};
    if (task.first == Task::kComplete) {
        return is_prepared(transaction->metadata.state) ? complete(id, now) : Outcome<>();
    }
    if (transaction->pending || !is_timed_out(transaction->metadata, now.wall_ms)) return {};
    auto aborted = abort_by_coordinator(id, kTransactionTimeoutReason, now);
    return {.records = std::move(aborted.records),
            .replay = aborted.replay,
            .on_appended = std::move(aborted.on_appended),
            .then = std::move(aborted.then),
            .timeout = aborted.timeout};
}

// --- Expiry of transactional ids.

TransactionShard::Outcome<> TransactionShard::remove_expired(coordinator::Now now) {
    const std::int64_t expired_at =
        now.wall_ms - sim::whole_ms(context_.config.transactional_id_expiration);
    std::vector<std::string> expired;
    for (auto& [id, transaction] : transactions_) {
        const TransactionMetadata& current = transaction.metadata;
        const bool is_due =
            !transaction.pending && is_idle(current.state) && current.updated_at_ms <= expired_at;
        if (!is_due) continue;
        if (expired.size() == kRemovedAtOnce) break;
        transaction.pending = TransactionState::kDead;
        expired.push_back(id);
    }
    // A full batch is followed by the next one at once.
    if (expired.size() < kRemovedAtOnce) {
        next_expiration_check_ =
            now.monotonic + context_.config.transaction_remove_expired_interval;
    }
    Outcome<> outcome{.replay = coordinator::Replay::kNo};
    for (const std::string& id : expired) {
        outcome.records.push_back(coordinator::tombstone(wire::TransactionLogKey{id}));
    }
    outcome.on_appended = [this, expired](const auto&, Offset at, coordinator::Now) {
        for (const std::string& id : expired) {
            TransactionMetadata dead = find(id)->metadata;
            const TransactionState from = std::exchange(dead.state, TransactionState::kDead);
            context_.trace.state_changed(
                {id, from, dead, "it expired", std::exchange(at, next(at))});
        }
    };
    outcome.then = [this, expired](coordinator::WriteResult result, coordinator::Now) {
        for (const std::string& id : expired) {
            if (result.error == ErrorCode::kNone) {
                transactions_.erase(id);
            } else {
                find(id)->pending.reset();
            }
        }
        return Outcome<>();
    };
    return outcome;
}

}  // namespace assize::model::transaction
