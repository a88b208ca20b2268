#include "scenarios/run/workloads/group_member/restarting_member.h"

#include "scenarios/run/workloads/record_events.h"

namespace assize::scenarios {

using namespace sim::literals;

namespace {

/// The pause before the application creates new clients after an error.
constexpr sim::Duration kPauseAfterFailure = 1_s;

}  // namespace

void MemberState::deliver(const sim::Incarnation& incarnation,
                          const std::vector<model::client::PartitionRecords>& records) {
    for (const model::client::PartitionRecords& some : records) {
        for (const model::wire::Record& record : some.records) {
            emit_delivered(incarnation, some.partition, record);
            delivered += 1;
        }
    }
}

void MemberState::note_progress(sim::Fiber& fiber, ConsumerClient& consumer) {
    for (const model::TopicPartition& partition : consumer.assignment()) {
        const auto position = consumer.position(fiber, partition);
        if (position) reached.insert_or_assign(partition, *position);
    }
}

void RestartingMember::run(sim::Fiber& fiber) {
    state_.reached.clear();
    state_.stops = has_left_;
    while (!state_.stops) {
        use_clients(fiber);
        state_.reached.clear();
        if (!state_.stops) fiber.sleep(kPauseAfterFailure);
    }
}

bool RestartingMember::shut_down() {
    state_.stops = true;
    return true;
}

bool RestartingMember::slow_down(sim::Duration by) {
    state_.slowed_by += by;
    return true;
}

void RestartingMember::leave() {
    has_left_ = true;
    state_.stops = true;
}

bool RestartingMember::has_reached(const model::TopicPartition& partition,
                                   model::Offset end) const {
    const auto reached = state_.reached.find(partition);
    return reached != state_.reached.end() && reached->second >= end;
}

}  // namespace assize::scenarios
