#include "reports/about/transaction_tagger.h"

#include <fmt/format.h>

#include <string_view>

#include "model/events.h"
#include "sim/containers.h"

namespace assize::reports {

void TransactionTagger::take(const EventLog& log, std::size_t index) {
    using namespace model;
    if (log.is<SendInvoked, RecordTransformed, TransactionBegan, TransactionOffsetSent,
               TransactionEndBegan, TransactionEnded>(index)) {
        const auto number = log.number(index, "transaction");
        if (number) on_producer(log, index, *number);
        return;
    }
    if (!log.is<ProducerIdObtained, ProducerFailed, TransactionStateChanged, TransactionMarkersSent,
                TransactionVerified, OffsetPending, PendingOffsetsDecided, TxnMarkerAppended>(
            index))
        return;
    const std::vector<EventTag> entries = tags_;
    OfId* id = id_of(log, index);
    if (!id) return;
    tags_.push_back({id->name});
    if (log.is<TransactionStateChanged>(index)) {
        on_state(log, index, *id);
    } else if (log.is<TxnMarkerAppended>(index)) {
        // A follower can copy a marker when the next transaction has been decided already.
        for (const EventTag& marker : entries) {
            if (!id->decided || markers_[marker.name].add(marker.range()).empty()) continue;
            names_.link(id->decided->whole, marker);
            tags_.push_back(id->decided->outcome);
        }
    } else if (!log.is<ProducerIdObtained>(index)) {
        const auto& transaction =
            log.is<TransactionMarkersSent, PendingOffsetsDecided>(index) ? id->decided : id->begun;
        if (transaction) tags_.push_back(transaction->whole);
    }
}

void TransactionTagger::on_producer(const EventLog& log, std::size_t index, std::int64_t number) {
    const std::uint32_t start = log[index].incarnation;
    const std::string producer =
        fmt::format("{}{}/", log.process_of(index), start > 1 ? fmt::format(":{}", start) : "");
    const bool is_new_producer = !names_.find("transaction:" + producer);
    const Transaction transaction{EventTag::one(names_.of("transaction:" + producer), number),
                                  EventTag::one(names_.of("outcome:" + producer), number)};
    if (log.is<model::SendInvoked>(index)) {
        for (const EventTag& send : tags_) {
            names_.link(transaction.whole, send);
            names_.link(send, transaction.outcome);
        }
    }
    tags_.push_back(transaction.whole);
    if (log.is<model::TransactionEnded>(index)) tags_.push_back(transaction.outcome);
    OfId* id = id_of(log, index);
    if (id && is_new_producer) names_.link({id->name}, EventTag::all(transaction.whole.name));
    if (id && log.is<model::TransactionBegan>(index)) id->begun = transaction;
}

void TransactionTagger::on_state(const EventLog& log, std::size_t index, OfId& id) {
    const auto is_open = [](std::string_view state) {
        return state == "Ongoing" || state.starts_with("Prepare");
    };
    const std::string_view from =
        log.text(index, &model::TransactionStateChanged::from).value_or("");
    const std::string_view to = log.text(index, &model::TransactionStateChanged::to).value_or("");
    if (!is_open(from)) id.opened = is_open(to) ? id.begun : std::nullopt;
    if (!id.opened) return;
    tags_.push_back(id.opened->whole);
    if (!to.starts_with("Prepare")) return;
    id.decided = id.opened;
    tags_.push_back(id.opened->outcome);
}

/// Returns the transactional id that the event names, directly or by a producer id, or null.
TransactionTagger::OfId* TransactionTagger::id_of(const EventLog& log, std::size_t index) {
    const std::string_view name = log.text(index, "transactional_id").value_or("");
    const auto producer_id = log.number(index, "producer_id");
    if (name.empty()) return sim::value_or(by_producer_id_, producer_id.value_or(-1), nullptr);
    const OfId added{.name = names_.of(fmt::format("transaction:{}", name))};
    OfId* id = &ids_.try_emplace(std::string(name), added).first->second;
    if (producer_id) by_producer_id_[*producer_id] = id;
    return id;
}

}  // namespace assize::reports
