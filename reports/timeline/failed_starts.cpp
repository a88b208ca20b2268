#include "reports/timeline/failed_starts.h"

#include <fmt/format.h>

#include <algorithm>

#include "model/events.h"
#include "reports/timeline/lane_names.h"
#include "reports/timeline/rows.h"
#include "reports/trace/timeline.h"
#include "sim/events.h"

namespace assize::reports {

namespace {

// If a process runs for this long before its start fails, the timeline shows the start and the
// failure in separate rows.
constexpr sim::Duration kShortAttempt = sim::Duration::seconds(1);

}  // namespace

FailedStarts::FailedStarts(const EventLog& log) : log_(log) {
    const auto started = log.name_of(sim::ProcessStarted::kName);
    const auto state = log.name_of(model::BrokerStateChanged::kName);
    const auto sent = log.name_of(model::MessageSent::kName);
    const auto died = log.name_of(sim::ProcessDied::kName);
    // The latest incarnation of each process, keyed by the EventLog::Name of the process.
    std::map<std::uint32_t, Incarnation> incarnations;
    for (std::size_t i = 0; i < log.size(); ++i) {
        const EventLog::Event& event = log[i];
        if (!event.process) continue;
        const std::uint32_t process = event.process->value();
        if (event.kind == started) incarnations[process] = {.started = i, .ended = i};
        const auto incarnation = incarnations.find(process);
        if (incarnation == incarnations.end()) continue;
        if (event.kind == state && log.text(i, &model::BrokerStateChanged::to) == "running")
            incarnation->second.was_running = true;
        // A run on real Kafka has no events about broker states. In such a run, we assume that a
        // broker was running if it sent a response.
        if (!state && event.kind == sent && log.text(i, &model::MessageSent::side) == "response")
            incarnation->second.was_running = true;
        if (event.kind != died) continue;
        incarnation->second.ended = i;
        end_incarnation(process, incarnation->second);
        incarnations.erase(incarnation);
    }
}

void FailedStarts::end_incarnation(std::uint32_t process, const Incarnation& incarnation) {
    std::vector<Series>& all = series_[process];
    const sim::Duration lasted = log_[incarnation.ended].at - log_[incarnation.started].at;
    if (log_.text(incarnation.ended, &sim::ProcessDied::death) != "returned") {
        const Kind kind = lasted > sim::Duration::zero() ? Kind::kLife : Kind::kNoAttempt;
        all.push_back({.kind = kind, .first = incarnation, .last = incarnation});
        return;
    }
    const auto role = LaneNames::role_of(log_.process_of(incarnation.started));
    const bool concerns_quorum =
        role == Timeline::Role::kController || role == Timeline::Role::kZooKeeper;
    const bool is_failure = (role == Timeline::Role::kBroker && !incarnation.was_running) ||
                            (concerns_quorum && lasted < kShortAttempt);
    if (is_failure && !all.empty() && all.back().kind == Kind::kAttempts) {
        all.back().last = incarnation;
        all.back().attempts += 1;
        return;
    }
    all.push_back({.kind = is_failure ? Kind::kAttempts : Kind::kLife,
                   .first = incarnation,
                   .last = incarnation});
}

const FailedStarts::Series* FailedStarts::series_at(std::size_t index) const {
    const auto process = log_[index].process;
    const auto found = process ? series_.find(process->value()) : series_.end();
    if (found == series_.end()) return nullptr;
    const auto series = std::ranges::lower_bound(
        found->second, index, {}, [](const Series& each) { return each.last.ended; });
    const bool is_in = series != found->second.end() && series->first.started <= index;
    return is_in && series->kind != Kind::kLife ? &*series : nullptr;
}

// Returns true if the event ends a crash fault, but the crashed node stays down. This happens if
// the node is not restarted when the faults are ended at the end of the run (the healing phase).
bool FailedStarts::is_end_without_effect(std::size_t index) const {
    if (!log_.is<model::FaultEnded>(index) || log_.text(index, &model::FaultEnded::area) != "death")
        return false;
    const std::vector<std::string_view> targets = targets_of(log_, index);
    for (std::size_t i = index + 1; i < log_.size() && log_[i].at == log_[index].at; ++i) {
        if (!log_.is<sim::ProcessStarted>(i)) continue;
        if (!sim::contains(targets, log_.process_of(i))) continue;
        const Series* series = series_at(i);
        if (!series || series->kind != Kind::kNoAttempt) return false;
    }
    return !targets.empty();
}

bool FailedStarts::is_left_out(std::size_t index) const {
    if (is_end_without_effect(index)) return true;
    const Series* series = series_at(index);
    if (!series) return false;
    const Incarnation& first = series->first;
    if (series->kind == Kind::kNoAttempt || index > first.ended) return true;
    return index == first.started && log_[first.ended].at - log_[index].at < kShortAttempt;
}

std::string FailedStarts::remark_on(std::size_t index) const {
    const Series* series = series_at(index);
    if (!series || index != series->first.ended) return "";
    if (series->attempts == 1) return "could not start";
    return fmt::format("could not start; {} more attempt{} until {} ms",
                       grouped(series->attempts - 1), series->attempts == 2 ? "" : "s",
                       milliseconds(log_[series->last.started].at, log_.time_zero()));
}

}  // namespace assize::reports
