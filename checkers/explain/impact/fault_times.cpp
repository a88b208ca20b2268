#include "checkers/explain/impact/fault_times.h"

#include <fmt/format.h>

#include <sstream>
#include <utility>

#include "checkers/core/field.h"

namespace assize::checkers {

std::string name_of_fault(const model::FaultBegan& fault) {
    if (fault.noun.empty()) return fmt::format("the fault \"{}\"", fault.what);
    const bool is_one = fault.targets.find(' ') == std::string::npos;
    return fmt::format(fmt::runtime(fault.noun), is_one ? fault.targets : "several processes");
}

void FaultTimes::on_event(const Events& event) {
    if (const auto* began = event.as<model::FaultBegan>()) {
        if (!first_) {
            first_ = event.id;
            first_at_ = event.at;
        }
        last_at_ = event.at;
        const bool lasts = began->lasting == model::Lasting::kUntilEnd;
        if (lasts) open_.insert(began->fault);
        const bool blocks =
            began->area == model::FaultArea::kNetwork && began->silences == model::Silences::kYes;
        faults_.insert_or_assign(began->fault,
                                 Fault{{event.at, lasts ? sim::Instant::never() : event.at},
                                       blocks ? began->sides : decltype(began->sides)(),
                                       std::string(began->action),
                                       names_in(began->targets)});
        std::istringstream ring(began->action == "ring" ? began->arguments : "");
        for (std::string name; ring >> name;) faults_.at(began->fault).ring.push_back(name);
    } else if (const auto* ended = event.as<model::FaultEnded>()) {
        last_at_ = event.at;
        if (open_.erase(ended->fault) > 0) faults_.at(ended->fault).span.to = event.at;
    }
}

bool FaultTimes::separated(const std::string& one, const std::string& other, TimeSpan span) const {
    return std::ranges::any_of(faults_, [&](const auto& entry) {
        const Fault& fault = entry.second;
        const auto side_of = [&](const std::string& name) {
            return sim::find_where(fault.sides,
                                   [&](const auto& side) { return sim::contains(side, name); });
        };
        if (overlap(fault.span, span) * 2 < span.length()) return false;
        if (sim::contains(fault.ring, one) && sim::contains(fault.ring, other)) {
            const auto steps =
                std::abs(std::ranges::find(fault.ring, one) - std::ranges::find(fault.ring, other));
            return 1 < steps && steps < std::ssize(fault.ring) - 1;
        }
        return side_of(one) && side_of(other) && side_of(one) != side_of(other);
    });
}

bool FaultTimes::hits(std::string_view action, const std::string& process, TimeSpan span) const {
    return std::ranges::any_of(faults_, [&](const auto& each) {
        return each.second.action == action && each.second.targets.contains(process) &&
               overlap(each.second.span, span) * 2 >= span.length();
    });
}

FaultPeriod FaultTimes::period_of(sim::Instant at) const {
    if (at < first_at_) return FaultPeriod::kBefore;
    return open_.empty() && at >= last_at_ ? FaultPeriod::kAfter : FaultPeriod::kDuring;
}

sim::Instant FaultTimes::first_active(TimeSpan span) const {
    sim::Instant first = sim::Instant::never();
    for (const auto& [number, fault] : faults_) {
        if (fault.span.from <= span.to && span.from <= fault.span.to)
            first = std::min(first, std::max(fault.span.from, span.from));
    }
    return first;
}

}  // namespace assize::checkers
