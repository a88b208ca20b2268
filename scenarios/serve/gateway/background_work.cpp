#include "scenarios/serve/gateway/background_work.h"

#include <memory>

#include "model/events/delay_points.h"
#include "sim/delay_rule.h"

namespace assize::scenarios::serve {

namespace {

struct BackgroundWork {
    model::DelayPoint point;
    std::int64_t least_ms;
    std::int64_t most_ms;
};
constexpr BackgroundWork kBackgroundWork[] = {
    {model::DelayPoint::kMarkerSend, 1, 10},         // CONCURRENT_TRANSACTIONS
    {model::DelayPoint::kMetadataPublish, 1, 10},    // NOT_LEADER_OR_FOLLOWER, NOT_COORDINATOR
    {model::DelayPoint::kCoordinatorLoad, 50, 200},  // COORDINATOR_LOAD_IN_PROGRESS
};

}  // namespace

void let_background_work_take_time(const World& world) {
    for (const BackgroundWork& work : kBackgroundWork) {
        const auto rule = std::make_shared<sim::DelayRule>();
        rule->point = static_cast<std::uint8_t>(work.point);
        auto random = world.simulation().random("serve.background").split("point", rule->point);
        rule->usual_time = [random, work]() mutable {
            return sim::Duration::milliseconds(random.between(work.least_ms, work.most_ms));
        };
        for (const std::string& name : world.brokers())
            world.process(name).delay_rules().push_back(rule);
    }
}

}  // namespace assize::scenarios::serve
