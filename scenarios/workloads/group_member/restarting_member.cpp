#include "scenarios/workloads/group_member/restarting_member.h"

namespace assize::scenarios {

using namespace sim::literals;

namespace {

/// The pause before the application creates new clients after an error.
constexpr sim::Duration kPauseAfterFailure = 1_s;

}  // namespace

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
