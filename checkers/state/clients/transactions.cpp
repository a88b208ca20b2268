#include "checkers/state/clients/transactions.h"

#include <algorithm>
#include <cstddef>

namespace assize::checkers::state {

namespace {

constexpr std::string_view kEndTxn = "EndTxn";
/// We ignore a transaction whose number exceeds the known numbers by more than this limit. A
/// simulated producer counts from 1 without gaps, so it cannot have used such a number.
constexpr std::int64_t kLargestGapOfTransactions = 1 << 20;

}  // namespace

std::string_view to_string(TransactionFate fate) {
    switch (fate) {
        case TransactionFate::kNone: return "in no transaction";
        case TransactionFate::kOpen: return "open";
        case TransactionFate::kCommitted: return "committed";
        case TransactionFate::kAborted: return "aborted";
    }
    return "?";
}

void Transactions::on(const model::TransactionBegan& payload, const sim::Event& event) {
    if (!event.emitter || payload.transaction < 0) return;
    auto& known = of_session_[{event.emitter->process, event.emitter->incarnation.value()}];
    if (payload.transaction > std::ssize(known) + kLargestGapOfTransactions) return;
    const auto number = static_cast<std::size_t>(payload.transaction);
    if (known.size() <= number) known.resize(number + 1, kNoNumber);
    known[number] = static_cast<std::uint32_t>(all_.size());
    all_.push_back({.producer = event.emitter->process,
                    .id = words_.of(payload.transactional_id),
                    .number = static_cast<std::uint32_t>(number),
                    .producer_id = payload.producer_id,
                    .producer_epoch = payload.producer_epoch,
                    .began = event.id});
}

void Transactions::on(const model::TransactionEndBegan& payload, const sim::Event& event) {
    Transaction* transaction = slot(event, payload.transaction);
    if (!transaction) return;
    if (transaction->end_began == kNoEvent) transaction->end_began = event.id;
    transaction->asked = payload.commit ? Transaction::End::kCommit : Transaction::End::kAbort;
}

void Transactions::on(const model::TransactionEnded& payload, const sim::Event& event) {
    Transaction* transaction = slot(event, payload.transaction);
    if (!transaction) return;
    transaction->ended = event.id;
    transaction->asked = payload.commit ? Transaction::End::kCommit : Transaction::End::kAbort;
    transaction->outcome = payload.outcome;
    transaction->error = payload.error.empty() ? kNoNumber : words_.of(payload.error);
}

void Transactions::on(const model::MessageSent& payload, const sim::Event& event) {
    if (payload.api != kEndTxn) return;
    if (payload.side != model::MessageSide::kRequest) {
        if (!payload.responds_to) return;
        if (const auto request = under_way_.extract(*payload.responds_to))
            requests_[request.mapped()].responded = event.id;
        return;
    }
    if (!event.emitter || !event.about.message) return;
    under_way_[*event.about.message] = static_cast<std::uint32_t>(requests_.size());
    const sim::ProcessId producer = event.emitter->process;
    const auto last =
        std::ranges::find(all_.rbegin(), all_.rend(), producer, &Transaction::producer);
    const auto transaction =
        last == all_.rend() ? kNoNumber : static_cast<std::uint32_t>(all_.rend() - last - 1);
    requests_.push_back({.producer = producer, .transaction = transaction, .sent = event.id});
}

void Transactions::on(const model::MessageReceived& payload, const sim::Event& event) {
    if (payload.side != model::MessageSide::kRequest || payload.api != kEndTxn) return;
    if (!event.about.message) return;
    const auto found = under_way_.find(*event.about.message);
    if (found != under_way_.end()) requests_[found->second].received = event.id;
}

std::uint32_t Transactions::find(const sim::Event& event, std::int64_t number) const {
    if (!event.emitter || number < 0) return kNoNumber;
    const auto session =
        of_session_.find({event.emitter->process, event.emitter->incarnation.value()});
    if (session == of_session_.end() || number >= std::ssize(session->second)) return kNoNumber;
    return session->second[static_cast<std::size_t>(number)];
}

Transaction* Transactions::slot(const sim::Event& event, std::int64_t number) {
    const std::uint32_t found = find(event, number);
    return found == kNoNumber ? nullptr : &all_[found];
}

}  // namespace assize::checkers::state
