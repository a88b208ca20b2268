#include "checkers/explain/impact/run_times.h"

#include <fmt/format.h>

#include <algorithm>

#include "checkers/explain/impact/fault_times.h"

namespace assize::checkers {

void RunTimes::on_event(const Events& event) {
    times_.grow_to(event.id.value(), times_.empty() ? sim::Instant::never() : times_.back());
    times_.grow_to(event.any().last_id().value() + 1, event.at);
    if (!event.emitter || !event.name().starts_with("process_")) return;
    const std::string name(run_.trace().name(event.emitter->process));
    Process& process = processes_.try_emplace(name, Process{event.at}).first->second;
    std::vector<Absence>& absences = process.absences;
    if (event.name() == "process_died") process.deaths.push_back(event.at);
    if (!absences.empty()) absences.back().span.to = std::min(absences.back().span.to, event.at);
    const std::string why = run_.down_reasons().of(name);
    const Processes::Process& state = run_.processes().find(name);
    if (why.empty() && !state.paused) return;
    absences.push_back(
        {{event.at, sim::Instant::never()},
         state.paused ? name + " was paused" : fmt::format("{} was down ({})", name, why),
         !state.paused && state.ended_in_order});
}

sim::Instant RunTimes::of(sim::EventId event) const {
    if (times_.empty()) return run_.now();
    return std::min(times_[std::min<std::size_t>(event.value(), times_.size() - 1)], run_.now());
}

sim::Instant RunTimes::start_of(std::string_view process) const {
    const auto found = processes_.find(process);
    return found == processes_.end() ? run_.now() : found->second.started;
}

sim::Instant RunTimes::death_of(std::string_view process, sim::Instant from) const {
    const auto found = processes_.find(process);
    if (found == processes_.end()) return run_.now();
    const auto next = std::ranges::lower_bound(found->second.deaths, from);
    return next == found->second.deaths.end() ? run_.now() : *next;
}

const RunTimes::Absence* RunTimes::absence_of(std::string_view process, TimeSpan span) const {
    const auto found = processes_.find(process);
    if (found == processes_.end() || found->second.absences.empty()) return nullptr;
    const auto shared = [&](const Absence& each) { return overlap(each.span, span); };
    const Absence& longest = *std::ranges::max_element(found->second.absences, {}, shared);
    return shared(longest) > sim::Duration::zero() ? &longest : nullptr;
}

bool RunTimes::was_mostly_absent(std::string_view process, TimeSpan span) const {
    const Absence* absence = absence_of(process, span);
    return absence && overlap(absence->span, span) * 2 >= span.length();
}

}  // namespace assize::checkers
