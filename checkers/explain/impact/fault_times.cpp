#include "checkers/explain/impact/fault_times.h"

#include <utility>

#include "model/facts.h"

namespace assize::checkers {

void FaultTimes::on_event(const Events& event) {
    if (const auto* began = event.as<model::FaultBegan>()) {
        if (!first_) {
            first_ = event.id;
            first_at_ = event.at;
        }
        last_at_ = event.at;
        const bool lasts = began->lasting == model::Lasting::kUntilEnd;
        if (lasts) open_.insert(began->fault);
        faults_.insert_or_assign(
            began->fault, Fault{{event.at, lasts ? sim::Instant::never() : event.at}, began->what});
    } else if (const auto* ended = event.as<model::FaultEnded>()) {
        last_at_ = event.at;
        if (open_.erase(ended->fault) > 0) faults_.at(ended->fault).span.to = event.at;
    }
}

std::string FaultTimes::during(TimeSpan span) const {
    const Fault* most = nullptr;
    for (const auto& [number, fault] : faults_) {
        if (fault.span.from >= span.to) continue;
        // Among equals the latest is the likeliest: the others did no harm before it.
        const auto rank = [&](const Fault& each) {
            return std::pair(overlap(each.span, span), each.span.from);
        };
        if (!most || rank(fault) > rank(*most)) most = &fault;
    }
    if (!most) return {};
    return (most->span.to <= span.from ? " after \"" : " during \"") + most->what + "\"";
}

FaultPeriod FaultTimes::period_of(sim::Instant at) const {
    if (at < first_at_) return FaultPeriod::kBefore;
    return open_.empty() && at >= last_at_ ? FaultPeriod::kAfter : FaultPeriod::kDuring;
}

}  // namespace assize::checkers
