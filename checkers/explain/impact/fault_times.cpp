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
        if (began->lasting == model::Lasting::kUntilEnd) open_.insert(began->fault);
    } else if (const auto* ended = event.as<model::FaultEnded>()) {
        last_at_ = event.at;
        open_.erase(ended->fault);
    }
}

FaultPeriod FaultTimes::period_of(sim::Instant at) const {
    if (at < first_at_) return FaultPeriod::kBefore;
    return open_.empty() && at >= last_at_ ? FaultPeriod::kAfter : FaultPeriod::kDuring;
}

}  // namespace assize::checkers
