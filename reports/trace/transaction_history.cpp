#include "reports/trace/transaction_history.h"

#include <algorithm>

#include "reports/trace/kind_table.h"

namespace assize::reports {

TransactionHistory::TransactionHistory(const EventLog& log, const ProducerIds& producers)
    : log_(log), producers_(producers) {
    constexpr KindRow<Kind> kKinds[] = {
        {"transaction_began", Kind::kBegan},
        {"transaction_end_began", Kind::kEndBegan},
        {"transaction_ended", Kind::kEnded},
        {"transaction_state_changed", Kind::kState},
        {"batch_appended", Kind::kBatch},
        {"txn_marker_appended", Kind::kMarker},
        {"offset_pending", Kind::kOffsetPending},
        {"pending_offsets_decided", Kind::kOffsetsDecided},
        {"process_died", Kind::kDied},
    };
    const KindTable<Kind> kinds(log, kKinds);
    for (std::size_t i = 0; i < log.size(); ++i) {
        if (const auto kind = kinds.of(i)) take(*kind, i);
    }
    for (const auto& [key, open] : open_) {
        periods_[open.ending.value_or(open.first)].to = log.size();
    }
}

void TransactionHistory::take(Kind kind, std::size_t index) {
    switch (kind) {
        case Kind::kBegan:
        case Kind::kEndBegan:
        case Kind::kEnded: return on_producer(kind, index);
        case Kind::kState: return on_state(index);
        case Kind::kBatch: return on_batch(index);
        case Kind::kMarker: return on_marker(index);
        case Kind::kOffsetPending: return on_offsets(index, false);
        case Kind::kOffsetsDecided: return on_offsets(index, true);
        case Kind::kDied: return on_death(log_.process_of(index), index);
    }
}

void TransactionHistory::on_producer(Kind kind, std::size_t index) {
    const Key key{Party::kProducer, log_.process_of(index),
                  log_.text(index, "transactional_id").value_or("")};
    const bool commit = log_.flag(index, "commit").value_or(false);
    if (kind == Kind::kBegan) {
        begin(key, index, log_.number(index, "transaction").value_or(0), 0);
    } else if (kind == Kind::kEndBegan) {
        begin_to_end(key, index, commit);
    } else {
        const std::string_view outcome = log_.text(index, "outcome").value_or("");
        end(key, index,
            outcome == "unknown"          ? Outcome::kUnknown
            : outcome == "done" && commit ? Outcome::kCommitted
                                          : Outcome::kAborted);
    }
}

void TransactionHistory::on_state(std::size_t index) {
    const std::string_view id = log_.text(index, "transactional_id").value_or("");
    const std::string_view to = log_.text(index, "to").value_or("");
    const Key key{Party::kCoordinator, id, id};
    if (to == "Ongoing") {
        if (!find(key)) begin(key, index, 0, 0);
    } else if (to.starts_with("Prepare")) {
        begin_to_end(key, index, to == "PrepareCommit");
    } else {
        end(key, index, to == "CompleteCommit" ? Outcome::kCommitted : Outcome::kAborted);
    }
}

// Followers repeat what the leader of the partition appended.
void TransactionHistory::on_batch(std::size_t index) {
    if (!log_.flag(index, "transactional").value_or(false)) return;
    if (log_.flag(index, "control").value_or(false)) return;
    if (log_.text(index, "origin") != "client") return;
    const Key key{Party::kPartition, partition_of(index), producers_.transactional_id_of(index)};
    if (!find(key)) begin(key, index, 0, log_.number(index, "base").value_or(0));
}

// A follower may append a marker when the next transaction is open at the leader already.
void TransactionHistory::on_marker(std::size_t index) {
    const Key key{Party::kPartition, partition_of(index), producers_.transactional_id_of(index)};
    const Open* open = find(key);
    if (!open || log_.number(index, "base").value_or(0) < open->offset) return;
    end(key, index,
        log_.flag(index, "commit").value_or(false) ? Outcome::kCommitted : Outcome::kAborted);
}

void TransactionHistory::on_offsets(std::size_t index, bool decided) {
    const Key key{Party::kGroup, log_.text(index, "group").value_or(""),
                  producers_.transactional_id_of(index)};
    if (!decided && !find(key)) return begin(key, index, 0, 0);
    if (!decided) return;
    end(key, index,
        log_.flag(index, "commit").value_or(false) ? Outcome::kCommitted : Outcome::kAborted);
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
    const auto found = open_.find(key);
    return found == open_.end() ? nullptr : &found->second;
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
