#pragma once

#include <utility>

#include "scenarios/plan/plan.h"
#include "scenarios/run/workloads/group_member/error_handler.h"
#include "scenarios/run/workloads/group_member/restarting_member.h"
#include "sim/fiber.h"

namespace assize::scenarios {

/// The application of a consumer in a group. The class GroupMember in member_workload.cpp describes
/// its behavior.
class MemberWorkload final : public RestartingMember {
public:
    /// Requires: `plan` must have a `membership`, and must outlive this object.
    MemberWorkload(const ConsumerPlan& plan, ConsumerRecipe recipe, ErrorHandler errors)
        : plan_(plan), recipe_(std::move(recipe)), errors_(std::move(errors)) {}

private:
    void use_clients(sim::Fiber& fiber) override;

    const ConsumerPlan& plan_;
    const ConsumerRecipe recipe_;
    ErrorHandler errors_;
};

}  // namespace assize::scenarios
