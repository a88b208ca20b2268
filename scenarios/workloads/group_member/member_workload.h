#pragma once

#include <optional>
#include <vector>

#include "model/config/client_config.h"
#include "model/planted_bug.h"
#include "scenarios/plan/plan.h"
#include "scenarios/workloads/group_member/restarting_member.h"
#include "sim/fiber.h"
#include "sim/network/address.h"

namespace assize::scenarios {

/// The application of a consumer in a group: see GroupMember.
class MemberWorkload final : public RestartingMember {
public:
    /// Requires: `plan` outlives this object, and has a membership.
    MemberWorkload(const ConsumerPlan& plan, model::config::ConsumerConfig config,
                   std::vector<sim::Address> bootstrap, std::optional<model::PlantedBug> bug);

private:
    void use_clients(sim::Fiber& fiber) override;

    const ConsumerPlan& plan_;
    const model::config::ConsumerConfig config_;
    const std::vector<sim::Address> bootstrap_;
    const std::optional<model::PlantedBug> bug_;
};

}  // namespace assize::scenarios
