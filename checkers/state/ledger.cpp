#include "checkers/state/ledger.h"

#include <fmt/format.h>

#include <optional>
#include <vector>

#include "checkers/core/checker_assert.h"
#include "checkers/core/witness.h"

namespace assize::checkers::state {
namespace {

/// Passes the event to `to` if the event's type is one of `Events`. Returns true if the event was
/// passed.
template <class... Payloads, class To>
bool hand_over(const EventOf<Payloads...>& event, To& to) {
    const auto hand = [&](const auto* payload) {
        if (payload) to.on(*payload, event);
        return payload != nullptr;
    };
    return (hand(event.template as<Payloads>()) || ...);
}

}  // namespace

void Ledger::on_event(const Events& event) {
    CHECKER_ASSERT(!is_provisional_, "a provisional ledger sees no event");
    if (hand_over(WrittenBatchEvents(event), logs_)) return;
    if (hand_over(SendEvents(event), sends_)) return;
    if (hand_over(ReadSpanEvents(event), read_spans_)) return;
    // Do not return here, because `commits_` also needs the end of a transaction.
    hand_over(TransactionCallEvents(event), transactions_);
    if (hand_over(CommitEvents(event), commits_)) return;
    if (const auto* awaited = event.as<model::ConsumersAwaited>()) {
        have_readers_caught_up_ = awaited->caught_up;
    } else if (const auto* died = event.as<sim::ProcessDied>()) {
        read_spans_.on(*died, event);
    }
}

const RecordIndex& Ledger::record_index() const {
    if (record_index_) return *record_index_;
    logs_.close();
    std::optional<CommittedRead> read;
    if (!sees_nodes()) {
        read.emplace(sends_, transactions_, read_spans_, partitions(), have_readers_caught_up_);
        for (std::uint32_t partition = 0; partition < partitions(); ++partition) {
            logs_.assume(partition, log_start_seen(partition), read->stable_end(partition));
            const auto deleted =
                history_.partitions.last_deletion_named(topic_of(partitions_[partition]));
            if (deleted) logs_.assume_deleted(partition, *deleted);
        }
    }
    record_index_ = std::make_unique<RecordIndex>(compaction(), sends_, logs_, read_spans_,
                                                  read ? &*read : nullptr);
    return *record_index_;
}

void Ledger::end_provisional() {
    CHECKER_ASSERT(is_provisional_, "only a provisional ledger is opened again");
    is_provisional_ = false;
    if (std::exchange(record_index_, nullptr)) logs_.reopen();
}

RecordIndex::Compaction Ledger::compaction() const {
    RecordIndex::Compaction compaction{.partitions = std::vector<bool>(partitions())};
    for (std::uint32_t i = 0; may_compact_ && i < partitions(); ++i) {
        compaction.partitions[i] = may_compact_(partitions_[i]);
    }
    for (const auto& [send, at] : sends_.tombstones()) {
        const std::uint32_t partition = sends_.at(send).partition;
        if (partition == kNoNumber || !has_expired_) continue;
        if (has_expired_(partitions_[partition], at)) compaction.expired_tombstones.insert(send);
    }
    return compaction;
}

bool Ledger::is_for_committed_readers(std::uint32_t partition, std::int64_t offset,
                                      const OffsetRow& row) const {
    const TransactionFate fate = fate_of(row);
    if (fate == TransactionFate::kAborted || fate == TransactionFate::kOpen) return false;
    return offset < logs_.at(partition).stable_end;
}

std::string Ledger::name_of(SendRef send) const {
    return fmt::format("{}/{}", sends_.producer_name(send.producer), send.number);
}

}  // namespace assize::checkers::state
