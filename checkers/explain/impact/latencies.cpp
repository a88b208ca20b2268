#include "checkers/explain/impact/latencies.h"

#include <algorithm>
#include <cstddef>

#include "model/facts.h"

namespace assize::checkers {

namespace {

/// The smallest value that at least `percent` of all values do not exceed.
sim::Duration percentile(std::vector<sim::Duration>& values, std::size_t percent) {
    const std::size_t rank = (values.size() * percent + 99) / 100;
    const auto found = values.begin() + static_cast<std::ptrdiff_t>(rank - 1);
    std::ranges::nth_element(values, found);
    return *found;
}

}  // namespace

void Latencies::on_event(const Events& event) {
    if (!event.emitter) return;
    if (const auto* invoked = event.as<model::SendInvoked>()) {
        open_.insert_or_assign({event.emitter->process, invoked->send}, event.at);
    } else if (const auto* ended = event.as<model::SendEnded>()) {
        const auto open = open_.find({event.emitter->process, ended->send});
        if (open == open_.end()) return;
        if (ended->outcome == model::SendOutcome::kOk) {
            acknowledged_.push_back({open->second, event.at - open->second});
        }
        open_.erase(open);
    }
}

std::vector<LatencySummary> Latencies::summarize(const FaultTimes& faults) const {
    std::map<FaultPeriod, std::vector<sim::Duration>> by_period;
    for (const Acknowledged& each : acknowledged_) {
        by_period[faults.period_of(each.sent)].push_back(each.took);
    }
    std::vector<LatencySummary> summaries;
    for (auto& [period, values] : by_period) {
        summaries.push_back({.period = period,
                             .sends = std::ssize(values),
                             .median = percentile(values, 50),
                             .p99 = percentile(values, 99),
                             .worst = percentile(values, 100)});
    }
    return summaries;
}

}  // namespace assize::checkers
