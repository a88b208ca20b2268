#include "tests/checkers/properties/transaction/transaction_script.h"

namespace assize::checkers {

using namespace model;

RunConfig TransactionScript::transactional() {
    RunConfig setup = idempotent();
    setup.producers[0].transactional_id = "id of producer-1";
    setup.consumers[0].reads_committed = true;
    return setup;
}

std::int64_t TransactionScript::producer_id() const {
    return producer_name() == "producer-1" ? 1000 : 1000 + std::int64_t{producer_name().back()};
}

sim::EventId TransactionScript::begin(std::int64_t number, std::int64_t epoch) {
    number_ = number;
    set_transaction(
        InTransaction{.number = number, .producer_id = producer_id(), .producer_epoch = epoch});
    const std::string id = transactional_id();
    return tell(producer_name(),
                TransactionBegan{.transactional_id = id,
                                 .transaction = number,
                                 .producer_id = producer_id(),
                                 .producer_epoch = epoch},
                {});
}

void TransactionScript::end(bool commit, TransactionOutcome outcome, std::string_view error) {
    ask_for_end(commit);
    tell_end(commit, outcome, error);
}

sim::EventId TransactionScript::ask_for_end(bool commit) {
    const std::string id = transactional_id();
    return tell(
        producer_name(),
        TransactionEndBegan{.transactional_id = id, .transaction = number_, .commit = commit}, {});
}

sim::EventId TransactionScript::tell_end(bool commit, TransactionOutcome outcome,
                                         std::string_view error) {
    const std::string id = transactional_id();
    return tell(producer_name(),
                TransactionEnded{.transactional_id = id,
                                 .transaction = number_,
                                 .commit = commit,
                                 .outcome = outcome,
                                 .error = error},
                {});
}

sim::EventId TransactionScript::marker(std::int64_t offset, bool commit) {
    marker_without_commit(offset, commit);
    return high_watermark(1, offset + 1);
}

sim::EventId TransactionScript::marker_without_commit(std::int64_t offset, bool commit) {
    control(1, offset);
    return tell("broker-1",
                TxnMarkerAppended{.broker = 1,
                                  .topic_id = "orders-id",
                                  .base = offset,
                                  .producer_id = producer_id(),
                                  .producer_epoch = number_ + 1,
                                  .coordinator_epoch = 0,
                                  .commit = commit},
                {{"records", trace().intern(partition_name()), offset, offset + 1}});
}

sim::EventId TransactionScript::state(const State& state) {
    const std::string id = transactional_id();
    const std::int64_t epoch = state.to.starts_with("Ongoing") ? number_ : number_ + 1;
    return tell("broker-2",
                TransactionStateChanged{.transactional_id = id,
                                        .producer_id = producer_id(),
                                        .producer_epoch = epoch,
                                        .coordinator_epoch = 0,
                                        .from = state.from,
                                        .to = state.to,
                                        .partitions = state.partitions,
                                        .timeout_ms = 60'000,
                                        .reason = state.reason,
                                        .written_at = states_++},
                {});
}

sim::EventId TransactionScript::send_end_request(std::uint64_t message) {
    return tell(producer_name(),
                MessageSent{.api = "EndTxn",
                            .side = MessageSide::kRequest,
                            .peer = sim::HostId(2),
                            .correlation_id = 1,
                            .bytes = 40,
                            .error = std::nullopt},
                {}, sim::MessageId(message));
}

sim::EventId TransactionScript::receive_end_request(std::uint64_t message) {
    return tell("broker-2",
                MessageReceived{.api = "EndTxn",
                                .side = MessageSide::kRequest,
                                .peer = sim::HostId(1),
                                .correlation_id = 1,
                                .bytes = 40},
                {}, sim::MessageId(message));
}

void TransactionScript::wait(sim::Duration time) {
    pass(time);
    tell("consumer-1", SendsAwaited{.ended = true}, {});
}

void TransactionScript::heal() {
    tell("consumer-1", PhaseBegan{.phase = Phase::kHealing}, {});
    tell("consumer-1", HealingEnded{.whole = true, .lacks = ""}, {});
}

}  // namespace assize::checkers
