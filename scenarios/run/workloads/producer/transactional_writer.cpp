#include "scenarios/run/workloads/producer/transactional_writer.h"

#include <string_view>

#include "model/events/trial.h"
#include "sim/process.h"

namespace assize::scenarios {

using model::client::TransactionCallResult;
using model::client::TransactionError;
using model::wire::ErrorCode;

namespace {

/// Repeats a call while its outcome is unknown.
template <class Call>
TransactionCallResult until_known(Call call) {
    for (;;) {
        const TransactionCallResult result = call();
        if (result || result.error().kind != TransactionError::Kind::kUnknown) return result;
    }
}

/// Emits an event if the call has timed out. The producer itself emits events for all other
/// results.
TransactionCallResult noting_timeout(sim::Fiber& fiber, std::string_view call,
                                     TransactionCallResult result) {
    if (!result && result.error().kind == TransactionError::Kind::kUnknown) {
        fiber.incarnation().emit(model::CallFailed{call, to_string(result.error().code), {}},
                                 {.changed = sim::Changed::kNo});
    }
    return result;
}

}  // namespace

bool TransactionalWriter::init(sim::Fiber& fiber) {
    const auto done = until_known([&] {
        return noting_timeout(fiber, "initTransactions", producer_->init_transactions(fiber));
    });
    if (!done) note_failure(done.error());
    return done.has_value();
}

bool TransactionalWriter::begin(sim::Fiber& fiber) {
    const auto done = until_known([&] { return producer_->begin_transaction(fiber); });
    if (!done) {
        note_failure(done.error());
        return false;
    }
    open_ = ++begun_;
    must_abort_ = false;
    return true;
}

void TransactionalWriter::add_offsets(sim::Fiber& fiber, const model::client::Offsets& offsets,
                                      const model::client::GroupMetadata& group) {
    const auto done = until_known([&] {
        return noting_timeout(fiber, "sendOffsetsToTransaction",
                              producer_->send_offsets(fiber, offsets, group));
    });
    if (!done) must_abort_ = true;
}

TransactionalWriter::Ending TransactionalWriter::commit(sim::Fiber& fiber) {
    if (must_abort_) return abort(fiber);
    const auto done = until_known([&] { return producer_->end_transaction(fiber, true); });
    if (!done && done.error().kind == TransactionError::Kind::kAbortable) return abort(fiber);
    return end(done, Ending::kCommitted);
}

TransactionalWriter::Ending TransactionalWriter::abort(sim::Fiber& fiber) {
    return end(until_known([&] { return producer_->end_transaction(fiber, false); }),
               Ending::kAborted);
}

TransactionalWriter::Ending TransactionalWriter::end(const TransactionCallResult& done,
                                                     Ending ending) {
    open_.reset();
    if (done) return ending;
    note_failure(done.error());
    return Ending::kFailed;
}

void TransactionalWriter::note_failure(const TransactionError& error) {
    fenced_ =
        error.code == ErrorCode::kProducerFenced || error.code == ErrorCode::kInvalidProducerEpoch;
}

}  // namespace assize::scenarios
