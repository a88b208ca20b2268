#include "checkers/explain/impact/fault_times.h"

#include "model/facts.h"

namespace assize::checkers {

void FaultTimes::on_event(const Events& event) {
    if (const auto* began = event.as<model::FaultBegan>()) {
        if (!first_) {
            first_ = event.id;
            first_at_ = event.at;
        }
        last_at_ = event.at;
        if (began->lasting != model::Lasting::kUntilEnd) return;
        open_.insert(began->fault);
        lasting_.insert_or_assign(began->fault,
                                  Fault{{event.at, sim::Instant::never()}, began->what});
    } else if (const auto* ended = event.as<model::FaultEnded>()) {
        last_at_ = event.at;
        if (open_.erase(ended->fault) > 0) lasting_.at(ended->fault).span.to = event.at;
    }
}

std::string FaultTimes::during(TimeSpan span) const {
    const auto shared = [&](const auto& each) { return overlap(each.second.span, span); };
    const auto most = std::ranges::max_element(lasting_, {}, shared);
    if (most == lasting_.end() || shared(*most) <= sim::Duration::zero()) return {};
    return " during \"" + most->second.what + "\"";
}

FaultPeriod FaultTimes::period_of(sim::Instant at) const {
    if (at < first_at_) return FaultPeriod::kBefore;
    return open_.empty() && at >= last_at_ ? FaultPeriod::kAfter : FaultPeriod::kDuring;
}

}  // namespace assize::checkers
