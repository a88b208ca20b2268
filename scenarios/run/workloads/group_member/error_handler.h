#pragma once

#include <string>
#include <utility>

#include "scenarios/run/workloads/group_member/restarting_member.h"
#include "scenarios/run/workloads/producer/send_journal.h"

namespace assize::scenarios {

/// The part of a group member's application that deals with poison records. It retries in the
/// thread that processes records, so the member does not poll meanwhile unless it is concurrent.
class ErrorHandler {
public:
    /// `producer` is used for dead letters. Requires: The other arguments outlive this object.
    ErrorHandler(const ConsumerPlan& plan, const PoisonRecords& poisons, ProducerRecipe producer)
        : plan_(plan),
          poisons_(poisons),
          producer_(std::move(producer)),
          journal_(plan.name, producer_.config.acks) {}

    void on_start(sim::Fiber& fiber) { journal_.give_up_open(fiber.incarnation()); }
    /// Applies the policy if the record is a poison record. Returns true if the record counts as
    /// processed, which includes an acknowledged dead letter. Does not return after a crash.
    bool handle(sim::Fiber& fiber, const MemberState& state, const model::TopicPartition& partition,
                model::Offset offset, const std::string& value);

private:
    void send_dead_letter(sim::Fiber& fiber, const fault::Poison& poison, const std::string& value);

    const ConsumerPlan& plan_;
    const PoisonRecords& poisons_;
    ProducerRecipe producer_;
    SendJournal journal_;
    std::int64_t sends_ = 0;
};

}  // namespace assize::scenarios
