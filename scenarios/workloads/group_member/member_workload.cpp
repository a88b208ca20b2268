#include "scenarios/workloads/group_member/member_workload.h"

#include <utility>

#include "scenarios/workloads/group_member/group_member.h"

namespace assize::scenarios {

MemberWorkload::MemberWorkload(const ConsumerPlan& plan, model::config::ConsumerConfig config,
                               std::vector<sim::Address> bootstrap,
                               std::optional<model::PlantedBug> bug)
    : plan_(plan), config_(std::move(config)), bootstrap_(std::move(bootstrap)), bug_(bug) {}

void MemberWorkload::use_clients(sim::Fiber& fiber) {
    GroupMember member(
        fiber, {.plan = plan_, .config = config_, .bootstrap = bootstrap_, .bug = bug_}, state_);
    member.run(fiber);
}

}  // namespace assize::scenarios
