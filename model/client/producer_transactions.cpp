#include <utility>

#include "model/client/producer.h"
#include "model/client/producer/transaction_facts.h"
#include "model/facts/transaction_client.h"
#include "sim/process.h"
#include "sim/trace.h"

namespace assize::model::client {
namespace {

using Kind = TransactionError::Kind;

auto not_idempotent() {
    return sim::Failure(TransactionError{wire::ErrorCode::kInvalidTxnState, Kind::kIllegalCall});
}

TransactionOutcome outcome_of(const TransactionResult& result, const TransactionCall& call) {
    if (result) return TransactionOutcome::kDone;
    const bool unknown = result.error().kind == Kind::kUnknown || call.maybe_done;
    return unknown ? TransactionOutcome::kUnknown : TransactionOutcome::kRefused;
}

}  // namespace

// Emits a fact about the open transaction.
template <class F>
void Producer::emit_transaction(sim::Fiber& fiber, const F& fact) const {
    const sim::Subject subject =
        transaction_subject(fiber, *config_.transactional_id, *transaction_identity_);
    fiber.incarnation().emit(fact,
                             sim::About{.changed = sim::Changed::kYes, .subjects = {subject}});
}

TransactionResult Producer::init_transactions(sim::Fiber& fiber) {
    if (!transactions_) return not_idempotent();
    const auto call = TRY(transactions_->initialize());
    return transaction_sender_->await(fiber, call, fiber.after(config_.max_block));
}

TransactionResult Producer::begin_transaction(sim::Fiber& fiber) {
    if (!transactions_) return not_idempotent();
    const auto begun = transactions_->begin();
    if (!begun) return begun;
    transaction_ += 1;
    transaction_identity_ = transactions_->sequences().identity();
    emit_transaction(fiber,
                     TransactionBegan{.transactional_id = *config_.transactional_id,
                                      .transaction = transaction_,
                                      .producer_id = transaction_identity_->id.value(),
                                      .producer_epoch = transaction_identity_->epoch.value()});
    return {};
}

TransactionResult Producer::send_offsets_to_transaction(sim::Fiber& fiber, const Offsets& offsets,
                                                        const GroupMetadata& group) {
    if (!transactions_) return not_idempotent();
    if (offsets.empty()) return {};
    const auto call = transactions_->send_offsets(
        offsets, group, [this](std::string_view topic) { return metadata_.topic_id(topic); });
    if (!call) return sim::Failure(call.error());
    for (const auto& [partition, position] : offsets) {
        emit_transaction(fiber, TransactionOffsetSent{.transactional_id = *config_.transactional_id,
                                                      .transaction = transaction_,
                                                      .group = group.group_id,
                                                      .partition = to_string(partition),
                                                      .offset = position.offset.value()});
    }
    return transaction_sender_->await(fiber, *call, fiber.after(config_.max_block));
}

TransactionResult Producer::commit_transaction(sim::Fiber& fiber) {
    return end_transaction(fiber, End::kCommit, fiber.after(config_.max_block));
}

TransactionResult Producer::abort_transaction(sim::Fiber& fiber) {
    return end_transaction(fiber, End::kAbort, fiber.after(config_.max_block));
}

TransactionResult Producer::end_transaction(sim::Fiber& fiber, End end, sim::Deadline deadline) {
    if (!transactions_) return not_idempotent();
    const bool commit = end == End::kCommit;
    const auto call = TRY(commit ? transactions_->begin_commit() : transactions_->begin_abort());
    const std::string& id = *config_.transactional_id;
    if (call != ending_) {  // Otherwise the application repeats a call that has timed out.
        ending_ = call;
        emit_transaction(
            fiber, TransactionEndBegan{
                       .transactional_id = id, .transaction = transaction_, .commit = commit});
    }
    const auto result = transaction_sender_->await(fiber, call, deadline);
    emit_transaction(fiber,
                     TransactionEnded{.transactional_id = id,
                                      .transaction = transaction_,
                                      .commit = commit,
                                      .outcome = outcome_of(result, *call),
                                      .error = result ? "" : to_string(result.error().code)});
    return result;
}

}  // namespace assize::model::client
