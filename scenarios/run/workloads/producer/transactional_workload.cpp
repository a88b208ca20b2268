#include "scenarios/run/workloads/producer/transactional_workload.h"

#include "sim/simulation.h"

namespace assize::scenarios {

using namespace sim::literals;
using Ending = TransactionalWriter::Ending;

namespace {

/// The pause before the application creates a new producer after a fatal error.
constexpr sim::Duration kPauseAfterFatalError = 1_s;

}  // namespace

bool TransactionalWorkload::is_done() const {
    return !has_work() && !is_writing_ && journal_.is_idle();
}

/// Returns the longest time that a send can take, including the calls that begin and end its
/// transaction.
sim::Duration TransactionalWorkload::longest_send() const {
    return config_.max_block * 2 + config_.delivery_timeout + config_.request_timeout;
}

void TransactionalWorkload::run(sim::Fiber& fiber) {
    begin_incarnation(fiber);
    is_writing_ = false;
    while (has_work()) {
        use_producer(fiber);
        if (has_work()) fiber.sleep(kPauseAfterFatalError);
    }
}

void TransactionalWorkload::use_producer(sim::Fiber& fiber) {
    TransactionalWriter writer(fiber, recipe_);
    bool is_usable = writer.init(fiber);
    while (is_usable && wait_for_next(fiber)) {
        is_writing_ = true;
        is_usable = run_transaction(fiber, writer) != Ending::kFailed;
        is_writing_ = false;
    }
    if (writer.is_fenced() && !plan_.transactions->restart_when_fenced) stopped_ = true;
}

/// Waits until the next record is due. Returns false if none is left.
bool TransactionalWorkload::wait_for_next(sim::Fiber& fiber) {
    const sim::Simulation& world = fiber.process().simulation();
    while (has_work()) {
        const sim::Instant due = begin_ + sends_.peek()->at;
        if (due <= world.now()) return true;
        // The wait uses the host's clock, which may be wrong, so the loop checks the time again.
        changed_.wait(fiber, fiber.after(due - world.now()));
    }
    return false;
}

Ending TransactionalWorkload::run_transaction(sim::Fiber& fiber, TransactionalWriter& writer) {
    if (!writer.begin(fiber)) return Ending::kFailed;
    for (std::int32_t i = 0; i < plan_.transactions->records && wait_for_next(fiber); ++i) {
        if (!send_next(fiber, writer)) return writer.abort(fiber);
    }
    if (!aborts_.next()) return writer.commit(fiber);
    if (plan_.transactions->flush_before_abort) writer.producer().flush(fiber);
    return writer.abort(fiber);
}

/// Returns false if the producer rejects the record. Then the transaction can only be aborted.
bool TransactionalWorkload::send_next(sim::Fiber& fiber, TransactionalWriter& writer) {
    const std::size_t record = sends_.index();
    JournalSend send = send_of(plan_, *sends_.peek(), record, static_cast<std::int64_t>(record),
                               fiber.wall_time());
    sends_.pop();
    send.transaction = writer.transaction();
    return journal_.send(fiber, writer.producer(), std::move(send));
}

}  // namespace assize::scenarios
