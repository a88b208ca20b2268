#include "reports/trace/transaction_history.h"

#include "model/events.h"
#include "sim/events.h"

namespace assize::reports {

TransactionHistory::TransactionHistory(const EventLog& log, const ProducerIds& producers)
    : log_(log), producers_(producers) {
    for (std::size_t i = 0; i < log.size(); ++i) take(i);
    for (const auto& [key, open] : open_) {
        periods_[open.ending.value_or(open.first)].to = log.size();
    }
}

void TransactionHistory::take(std::size_t index) {
    if (log_.is<model::TransactionBegan, model::TransactionEndBegan, model::TransactionEnded>(
            index))
        return on_producer(index);
    if (log_.is<model::TransactionStateChanged>(index)) return on_state(index);
    if (log_.is<model::BatchAppended>(index)) return on_batch(index);
    if (log_.is<model::TxnMarkerAppended>(index)) return on_marker(index);
    if (log_.is<model::OffsetPending>(index)) return on_offsets(index, false);
    if (log_.is<model::PendingOffsetsDecided>(index)) return on_offsets(index, true);
    if (log_.is<sim::ProcessDied>(index)) on_death(log_.process_of(index), index);
}

void TransactionHistory::on_producer(std::size_t index) {
    const Key key{Party::kProducer, log_.process_of(index),
                  log_.text(index, &model::TransactionBegan::transactional_id).value_or("")};
    const bool commit = log_.flag(index, &model::TransactionEnded::commit).value_or(false);
    if (log_.is<model::TransactionBegan>(index)) {
        begin(key, index, log_.number(index, &model::TransactionBegan::transaction).value_or(0), 0);
    } else if (log_.is<model::TransactionEndBegan>(index)) {
        begin_to_end(key, index, commit);
    } else {
        const std::string_view outcome =
            log_.text(index, &model::TransactionEnded::outcome).value_or("");
        end(key, index,
            outcome == "unknown"          ? Outcome::kUnknown
            : outcome == "done" && commit ? Outcome::kCommitted
                                          : Outcome::kAborted);
    }
}

void TransactionHistory::on_state(std::size_t index) {
    const std::string_view id =
        log_.text(index, &model::TransactionStateChanged::transactional_id).value_or("");
    const std::string_view to = log_.text(index, &model::TransactionStateChanged::to).value_or("");
    const Key key{Party::kCoordinator, id, id};
    if (to == "Ongoing") {
        if (!find(key)) begin(key, index, 0, 0);
    } else if (to.starts_with("Prepare")) {
        begin_to_end(key, index, to == "PrepareCommit");
    } else {
        end(key, index, to == "CompleteCommit" ? Outcome::kCommitted : Outcome::kAborted);
    }
}

// Only the leader's appends count, because followers just copy them.
void TransactionHistory::on_batch(std::size_t index) {
    if (!log_.flag(index, &model::BatchAppended::transactional).value_or(false)) return;
    if (log_.flag(index, &model::BatchAppended::control).value_or(false)) return;
    if (log_.text(index, &model::BatchAppended::origin) != "client") return;
    const Key key{Party::kPartition, partition_of(index), producers_.transactional_id_of(index)};
    if (!find(key))
        begin(key, index, 0, log_.number(index, &model::BatchAppended::base).value_or(0));
}

// Ignores a marker whose offset is below the first offset of the open transaction. Such a marker
// belongs to an earlier transaction. A follower can append it after the leader has already started
// the next transaction.
void TransactionHistory::on_marker(std::size_t index) {
    const Key key{Party::kPartition, partition_of(index), producers_.transactional_id_of(index)};
    const Open* open = find(key);
    if (!open || log_.number(index, &model::TxnMarkerAppended::base).value_or(0) < open->offset)
        return;
    const bool commit = log_.flag(index, &model::TxnMarkerAppended::commit).value_or(false);
    end(key, index, commit ? Outcome::kCommitted : Outcome::kAborted);
}

void TransactionHistory::on_offsets(std::size_t index, bool decided) {
    const Key key{Party::kGroup, log_.text(index, &model::OffsetPending::group).value_or(""),
                  producers_.transactional_id_of(index)};
    if (!decided && !find(key)) return begin(key, index, 0, 0);
    if (!decided) return;
    const bool commit = log_.flag(index, &model::PendingOffsetsDecided::commit).value_or(false);
    end(key, index, commit ? Outcome::kCommitted : Outcome::kAborted);
}

void TransactionHistory::on_death(std::string_view process, std::size_t index) {
    std::vector<Key> keys;
    for (const auto& [key, open] : open_) {
        if (key.party == Party::kProducer && key.name == process) keys.push_back(key);
    }
    for (const Key& key : keys) end(key, index, Outcome::kUnknown);
}

// --- Periods.

TransactionHistory::Open* TransactionHistory::find(const Key& key) {
    return sim::lookup(open_, key);
}

void TransactionHistory::begin(const Key& key, std::size_t index, std::int64_t transaction,
                               std::int64_t offset) {
    if (find(key)) end(key, index, Outcome::kUnknown);
    open_[key] = {.first = periods_.size(), .ending = {}, .offset = offset};
    periods_.push_back({.party = key.party,
                        .name = key.name,
                        .transactional_id = key.transactional_id,
                        .from = index,
                        .to = index,
                        .phase = Phase::kOpen,
                        .transaction = transaction});
}

void TransactionHistory::begin_to_end(const Key& key, std::size_t index, bool commit) {
    Open* open = find(key);
    if (!open || open->ending) return;
    Period& first = periods_[open->first];
    first.to = index;
    first.phase = commit ? Phase::kCommitted : Phase::kAborted;
    Period ending = first;
    ending.from = index;
    ending.phase = commit ? Phase::kCommitting : Phase::kAborting;
    open->ending = periods_.size();
    periods_.push_back(ending);
}

void TransactionHistory::end(const Key& key, std::size_t index, Outcome outcome) {
    const Open* open = find(key);
    if (!open) return;
    const bool is_known = outcome != Outcome::kUnknown;
    const bool commit = outcome == Outcome::kCommitted;
    periods_[open->first].phase = !is_known ? Phase::kOpen
                                  : commit  ? Phase::kCommitted
                                            : Phase::kAborted;
    periods_[open->ending.value_or(open->first)].to = index;
    if (open->ending) {
        periods_[*open->ending].phase = !is_known ? Phase::kOpen
                                        : commit  ? Phase::kCommitting
                                                  : Phase::kAborting;
    }
    open_.erase(key);
}

std::int64_t TransactionHistory::transaction_of(std::string_view process, std::size_t index) const {
    std::int64_t transaction = 0;
    for (const Period& period : periods_) {
        if (period.from > index) break;
        if (period.party == Party::kProducer && period.name == process) {
            transaction = period.transaction;
        }
    }
    return transaction;
}

// --- Partitions.

std::string_view TransactionHistory::partition_of(std::size_t index) const {
    for (const EventLog::Subject& subject : log_.subjects_of(index)) {
        if (log_.text(subject.kind) == "records") return log_.text(subject.name);
    }
    return "";
}

}  // namespace assize::reports
