#include "scenarios/run/workloads/producer/producer_workload.h"

#include <utility>

#include "model/rpc/error.h"
#include "sim/simulation.h"

namespace assize::scenarios {

namespace {

/// The pause before the application creates a new producer, after the old one has failed with a
/// security error.
constexpr sim::Duration kPauseAfterRejection = sim::Duration::seconds(1);

}  // namespace

bool ProducerWorkload::is_done() const {
    return journal_.is_idle() && resends_.empty() && !has_work();
}

sim::Duration ProducerWorkload::longest_send() const {
    const sim::Duration one =
        config_.max_block + config_.delivery_timeout + config_.request_timeout;
    if (!plan_.resend) return one;
    return one + (one + plan_.resend->after) * plan_.resend->times;
}

void ProducerWorkload::run(sim::Fiber& fiber) {
    begin_incarnation(fiber);
    resends_.clear();  // The pending resends were lost when the process ended.
    while (!use_producer(fiber)) fiber.sleep(kPauseAfterRejection);
}

/// Returns false if the producer has failed permanently with an authentication or authorization
/// error.
bool ProducerWorkload::use_producer(sim::Fiber& fiber) {
    const sim::Simulation& world = fiber.process().simulation();
    const auto producer = recipe_.library.open(fiber, recipe_);
    for (;;) {
        const auto due = next_due();
        if (due && *due <= world.now()) {
            const auto error = producer->fatal_error();
            if (error && model::rpc::is_security_error(*error)) {
                producer->flush(fiber);
                return false;
            }
            send(fiber, *producer, take_next());
        } else if (due) {
            // The wait uses the host's clock, which may be wrong, so the loop checks the time
            // again.
            changed_.wait(fiber, fiber.after(*due - world.now()));
        } else if (plan_.resend && !journal_.is_idle()) {
            changed_.wait(fiber);
        } else {
            break;
        }
    }
    producer->flush(fiber);
    return true;
}

std::optional<sim::Instant> ProducerWorkload::next_due() const {
    std::optional<sim::Instant> due;
    if (has_work()) due = begin_ + sends_.peek()->at;
    if (!resends_.empty() && (!due || resends_.front().due < *due)) due = resends_.front().due;
    return due;
}

ProducerWorkload::Attempt ProducerWorkload::take_next() {
    const bool is_resend = !resends_.empty() && resends_.front().due == next_due();
    if (!is_resend) {
        Attempt first{.send = *sends_.peek(), .record = sends_.index()};
        sends_.pop();
        return first;
    }
    Attempt attempt = std::move(resends_.front().attempt);
    resends_.pop_front();
    resent_ += 1;
    return attempt;
}

void ProducerWorkload::send(sim::Fiber& fiber, ProducerClient& producer, const Attempt& attempt) {
    const auto number = static_cast<std::int64_t>(sends_.index() + resent_ - 1);
    JournalSend send = send_of(plan_, attempt.send, attempt.record, number, fiber.wall_time());
    send.repeats = attempt.first_send;
    // The value of a resent record also names the first send of that record.
    if (attempt.first_send) send.text = "again " + journal_.identity_of(*attempt.first_send);
    SendJournal::Done done;
    if (plan_.resend) {
        done = [this, incarnation = fiber.incarnation(), number,
                attempt](const model::client::SendResult& result) {
            if (!result) resend_later(incarnation, number, attempt);
            changed_.notify_all();
        };
    }
    journal_.send(fiber, producer, std::move(send), std::move(done));
}

void ProducerWorkload::resend_later(const sim::Incarnation& incarnation, std::int64_t number,
                                    Attempt attempt) {
    if (attempt.retries == plan_.resend->times) return;
    attempt.retries += 1;
    if (!attempt.first_send) attempt.first_send = number;
    resends_.push_back({.due = incarnation.process().simulation().now() + plan_.resend->after,
                        .attempt = std::move(attempt)});
}

}  // namespace assize::scenarios
