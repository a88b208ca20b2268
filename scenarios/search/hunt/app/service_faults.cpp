#include "scenarios/search/hunt/app/service_faults.h"

#include <algorithm>
#include <utility>

#include "scenarios/search/hunt/app/aimed_faults.h"
#include "sim/containers.h"

namespace assize::scenarios {

namespace {

struct ServiceFaultKind {
    std::uint64_t weight;
    bool needs_message;  // False if the fault also suits a service without a port.
    bool is_brief;
    FaultAction (*action)(const Target& service, const std::string& command);
};

const Target kCopyAtMessage(kAppTarget);

constexpr ServiceFaultKind kServiceFaultKinds[] = {
    {5, true, true,
     [](const Target&, const std::string&) -> FaultAction { return fault::Crash{kCopyAtMessage}; }},
    {1, true, false,
     [](const Target&, const std::string&) -> FaultAction { return fault::Pause{kCopyAtMessage}; }},
    {3, true, true,
     [](const Target& service, const std::string& command) -> FaultAction {
         return fault::Message{.side = fault::Message::Side::kResponse,
                               .count = 1,
                               .service = service,
                               .command = command};
     }},
    {1, true, true,
     [](const Target& service, const std::string&) -> FaultAction {
         return fault::Reset{{service}, {kCopyAtMessage}};
     }},
    {1, true, false,
     [](const Target& service, const std::string&) -> FaultAction {
         return fault::Cut{{service}, {kCopyAtMessage}};
     }},
    {4, false, false,
     [](const Target& service, const std::string&) -> FaultAction {
         return fault::Crash{service};
     }},
    {1, false, false,
     [](const Target& service, const std::string&) -> FaultAction {
         return fault::Pause{service};
     }},
};

/// A command that is repeated all the time, such as a poll, must not crowd out the others.
const ServiceRequests* draw_service_requests(const std::vector<ServiceRequests>& seen,
                                             const Target& service, sim::Random& random) {
    const auto weights = sim::collect<std::uint64_t>(seen, [&](const ServiceRequests& each) {
        return each.service == service ? std::min<std::uint64_t>(each.times, 20) : 0;
    });
    const std::size_t index = drawn_by_weight(weights, random);
    return index < seen.size() ? &seen[index] : nullptr;
}

}  // namespace

Plan with_service_faults(Plan plan, const std::vector<ServiceRequests>& seen, sim::Duration time) {
    constexpr sim::Duration kLatestStart = sim::Duration::seconds(10);
    sim::Random random = sim::Random(plan.seed).split("service faults");
    extend_faults_phase(plan);
    for (auto left = 1 + random.below(3); left > 0; --left) {
        const Target service =
            plan.app->services[random.below(plan.app->services.size())].process();
        const ServiceRequests* requests = draw_service_requests(seen, service, random);
        const auto weights = sim::collect<std::uint64_t>(kServiceFaultKinds, [&](const auto& each) {
            return requests || !each.needs_message ? each.weight : 0;
        });
        const ServiceFaultKind& kind = kServiceFaultKinds[drawn_by_weight(weights, random)];
        FaultPlan fault{.action = kind.action(service, requests ? requests->command : ""),
                        .begins = AtTime{random.between(sim::Duration::zero(), kLatestStart)},
                        .optional = true};
        if (requests) {
            EventPattern when{.nth = 1 + random.below(requests->times), .service = service};
            (random.below(3) == 0 ? when.request : when.response) = requests->command;
            fault.begins = AtEvent{std::move(when)};
        }
        const auto fitting = std::ranges::count_if(
            kFaultSeconds, [&](std::int64_t each) { return sim::Duration::seconds(each) <= time; });
        const auto choices =
            static_cast<std::uint64_t>(kind.is_brief ? 1 : std::max<std::ptrdiff_t>(fitting, 1));
        const auto length = sim::Duration::seconds(kFaultSeconds[random.below(choices)]);
        if (kind_of(fault.action).lasting == model::Lasting::kUntilEnd) fault.lasts = length;
        time = time - length;
        plan.faults.push_back(std::move(fault));
    }
    return plan;
}

}  // namespace assize::scenarios
