#include "checkers/explain/impact/fault_times.h"

#include <fmt/format.h>

#include <utility>

#include "checkers/core/field.h"

namespace assize::checkers {

namespace {

/// The phrase that names a fault in a sentence, for each action. "{}" is replaced by the targets.
constexpr std::pair<std::string_view, std::string_view> kFaultNouns[] = {
    {"crash", "the crash of {}"},
    {"power_loss", "the power loss of {}"},
    {"wipe", "the disk loss of {}"},
    {"pause", "the pause of {}"},
    {"shut_down", "the shutdown of {}"},
    {"slow_processing", "the slowdown of {}"},
    {"disk disk_full rot_log", "a fault of the disk of {}"},
    {"cut partition ring", "a network partition"},
    {"slow_link", "a slowdown of the network"},
    {"stall", "a stall of the network"},
    {"refuse reset corrupt message", "a network fault"},
    {"dns", "a fault of the name server"},
    {"idle_timeout", "the time with an idle timeout"},
    {"reschedule", "the move of {}"},
    {"rolling_restart", "the rolling restart"},
    {"restart_with", "the restart of {} with other ids"},
    {"replace_cluster", "the replacement of the cluster"},
    {"reset_offsets", "an attempt to reset offsets"},
    {"reassign", "a reassignment"},
};

}  // namespace

std::string name_of_fault(const model::FaultBegan& fault) {
    for (const auto& [actions, noun] : kFaultNouns) {
        if (!names_in(actions).contains(fault.action)) continue;
        const bool is_one = fault.targets.find(' ') == std::string::npos;
        return fmt::format(fmt::runtime(noun), is_one ? fault.targets : "several processes");
    }
    return fmt::format("the fault \"{}\"", fault.what);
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
        faults_.insert_or_assign(
            began->fault,
            Fault{{event.at, lasts ? sim::Instant::never() : event.at}, name_of_fault(*began)});
    } else if (const auto* ended = event.as<model::FaultEnded>()) {
        last_at_ = event.at;
        if (open_.erase(ended->fault) > 0) faults_.at(ended->fault).span.to = event.at;
    }
}

std::string FaultTimes::during(TimeSpan span) const {
    const Fault* most = nullptr;
    for (const auto& [number, fault] : faults_) {
        if (fault.span.from >= span.to) continue;
        // If several faults overlap the span equally, prefer the fault that started last. The
        // earlier faults alone had not caused the wait.
        const auto rank = [&](const Fault& each) {
            return std::pair(overlap(each.span, span), each.span.from);
        };
        if (!most || rank(fault) > rank(*most)) most = &fault;
    }
    if (!most) return {};
    return (most->span.to <= span.from ? " after " : " during ") + most->name;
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
