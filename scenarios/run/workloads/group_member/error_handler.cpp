#include "scenarios/run/workloads/group_member/error_handler.h"

namespace assize::scenarios {

bool ErrorHandler::handle(sim::Fiber& fiber, const MemberState& state,
                          const model::TopicPartition& partition, model::Offset offset,
                          const std::string& value) {
    using enum model::PoisonPolicy;
    const auto* found = sim::find_where(poisons_, [&](const auto& each) {
        return each->plan.offset.value_or(offset.value()) == offset.value() &&
               each->plan.group == plan_.membership->group &&
               each->plan.partition == to_string(partition);
    });
    if (!found) return true;
    PoisonRecord& record = **found;
    fault::Poison& poison = record.plan;
    poison.offset = offset.value();
    model::PoisonPolicy reaction = kRetry;
    for (std::int32_t attempt = 0; reaction == kRetry; ++attempt) {
        if (attempt > 0) fiber.sleep(poison.backoff);
        if (attempt >= poison.retries) reaction = poison.policy;
        // Closing the consumer could commit records that were not processed.
        if (reaction == kRetry && state.stops) reaction = kCrash;
        record.failures += 1;
        fiber.incarnation().emit(
            model::ProcessingFailed{poison.group, poison.partition, offset.value(), reaction},
            {.changed = sim::Changed::kYes});
    }
    if (reaction == kDeadLetter) send_dead_letter(fiber, poison, value);
    if (reaction == kCrash) {
        record.crash(plan_.name);
        fiber.wait(nullptr, sim::Deadline::never());
    }
    return reaction == kDeadLetter;
}

void ErrorHandler::send_dead_letter(sim::Fiber& fiber, const fault::Poison& poison,
                                    const std::string& value) {
    for (const std::int64_t before = journal_.acknowledged();; fiber.sleep(poison.backoff)) {
        const auto producer = producer_.library.open(fiber, producer_);
        journal_.send(fiber, *producer,
                      {.number = sends_++, .topic = *poison.dead_letter_topic, .text = value});
        producer->flush(fiber);
        if (journal_.acknowledged() > before) return;
    }
}

}  // namespace assize::scenarios
