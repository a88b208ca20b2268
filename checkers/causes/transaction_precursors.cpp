#include "checkers/causes/transaction_precursors.h"

#include <fmt/format.h>

#include <algorithm>

namespace assize::checkers {
namespace {

template <class Message>
bool is_end_request(const Message* message) {
    return message && message->side == model::MessageSide::kRequest && message->api == "EndTxn";
}

}  // namespace

void TransactionPrecursors::on_event(const Events& event) {
    if (!event.emitter) return;
    if (const auto* obtained = event.as<model::ProducerIdObtained>()) {
        next_[event.emitter->process] = {std::string(obtained->transactional_id),
                                         {obtained->producer_id, obtained->producer_epoch}};
    } else if (const auto* changed = event.as<model::TransactionStateChanged>()) {
        on(*changed, event.id);
    } else if (event.about.message) {
        on_request(event);
    }
}

void TransactionPrecursors::on_request(const Events& event) {
    if (is_end_request(event.as<model::MessageSent>())) {
        Request& request = under_way_[*event.about.message] = next_[event.emitter->process];
        request.sent = event.id;
    } else if (is_end_request(event.as<model::MessageReceived>())) {
        const auto request = under_way_.extract(*event.about.message);
        if (!request) return;
        Transaction& transaction = transactions_[request.mapped().transactional_id];
        transaction.last_end = request.mapped();
        transaction.newest_end = std::max(transaction.newest_end, request.mapped().producer);
    }
}

void TransactionPrecursors::on(const model::TransactionStateChanged& fact, sim::EventId event) {
    if (fact.from != "Ongoing" || fact.reason != "its producer ended it") return;
    const Transaction& transaction = transactions_[std::string(fact.transactional_id)];
    // The decision has incremented the epoch (KIP-890). In older versions, the epoch cannot tell.
    const Identity owner(fact.producer_id, fact.producer_epoch - 1);
    if (transaction.newest_end >= owner) return;
    const Request& late = transaction.last_end;
    precursors_.push_back({.steps = {{late.sent, fmt::format("the EndTxn of producer epoch {}",
                                                             late.producer.second)},
                                     {event, fmt::format("accepted in epoch {}", owner.second)}}});
}

}  // namespace assize::checkers
