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

/// The application of a consumer in a group: see GroupMember in the source file.
class MemberWorkload final : public RestartingMember {
public:
    struct Setup {
        const ConsumerPlan& plan;  // With a membership.
        model::config::ConsumerConfig config;
        std::vector<sim::Address> bootstrap;
        std::optional<model::PlantedBug> bug;
    };

    /// Requires: the plan outlives this object.
    explicit MemberWorkload(Setup setup) : setup_(std::move(setup)) {}

private:
    void use_clients(sim::Fiber& fiber) override;

    const Setup setup_;
};

}  // namespace assize::scenarios
