#pragma once

#include <optional>
#include <utility>
#include <vector>

#include "model/config/client_config.h"
#include "model/planted_bug.h"
#include "scenarios/plan/plan.h"
#include "scenarios/workloads/group_member/restarting_member.h"
#include "sim/fiber.h"
#include "sim/network/address.h"

namespace assize::scenarios {

/// The application of a consumer in a group. The class GroupMember in member_workload.cpp describes
/// its behavior.
class MemberWorkload final : public RestartingMember {
public:
    struct Setup {
        const ConsumerPlan& plan;  // Must have a `membership`.
        model::config::ConsumerConfig config;
        std::vector<sim::Address> bootstrap;
        std::optional<model::PlantedBug> bug;
    };

    /// Requires: `setup.plan` must outlive this object.
    explicit MemberWorkload(Setup setup) : setup_(std::move(setup)) {}

private:
    void use_clients(sim::Fiber& fiber) override;

    const Setup setup_;
};

}  // namespace assize::scenarios
