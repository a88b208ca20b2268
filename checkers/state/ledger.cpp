#include "checkers/state/ledger.h"

#include <fmt/format.h>

#include <utility>
#include <vector>

namespace assize::checkers::ledger {
namespace {

/// Hands a fact to one of the ledger's parts if it is one of these.
template <class... Facts, class To>
bool hand_over(const EventOf<Facts...>& event, To& to) {
    const auto hand = [&](const auto* fact) {
        if (fact) to.on(*fact, event);
        return fact != nullptr;
    };
    return (hand(event.template as<Facts>()) || ...);
}

}  // namespace

void Ledger::on_event(const Events& event) {
    if (hand_over(FactsOfLogs(event), logs_)) return;
    if (hand_over(FactsOfSends(event), sends_)) return;
    if (hand_over(FactsOfReadSpans(event), read_spans_)) return;
    // The end of a transaction is also one of its commits.
    hand_over(FactsOfTransactions(event), transactions_);
    if (hand_over(FactsOfCommits(event), commits_)) return;
    if (const auto* deleted = event.as<model::TopicDeleted>()) {
        logs_.on(*deleted, event);
    } else if (event.name() == "process_died") {
        read_spans_.on_process_died(event);
    }
}

const RecordIndex& Ledger::record_index() const {
    if (!record_index_) {
        logs_.close();
        std::vector<bool> compacted(partitions_.size(), false);
        for (std::uint32_t i = 0; may_compact_ && i < partitions_.size(); ++i) {
            compacted[i] = may_compact_(partitions_[i]);
        }
        record_index_ =
            std::make_unique<RecordIndex>(std::move(compacted), sends_, logs_, read_spans_);
    }
    return *record_index_;
}

TransactionFate Ledger::fate_of(const OffsetRow& row) const {
    if (row.written == kNoNumber) return TransactionFate::kNone;
    return logs_.fate_of(logs_.written()[row.written]);
}

bool Ledger::is_for_committed_readers(std::uint32_t partition, std::int64_t offset,
                                      const OffsetRow& row) const {
    const TransactionFate fate = fate_of(row);
    if (fate == TransactionFate::kAborted || fate == TransactionFate::kOpen) return false;
    const auto& logs = logs_.partitions();
    return partition >= logs.size() || offset < logs[partition].stable_end;
}

std::string Ledger::name_of(SendRef send) const {
    return fmt::format("{}/{}", sends_.producer_name(send.producer), send.number);
}

}  // namespace assize::checkers::ledger
