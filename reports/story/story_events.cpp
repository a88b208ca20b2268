#include "reports/story/story_events.h"

#include <algorithm>
#include <iterator>
#include <sstream>

#include "checkers/effects.h"
#include "model/events.h"

namespace assize::reports {

StoryEvents::StoryEvents(const EventLog& events, const checkers::Verdict& verdict)
    : log(events), describer(events), headline(headline_of(verdict)) {
    origin_ns = verdict.time_zero.since_origin().nanoseconds();
    find_faults();
    if (headline.about) {
        for (const checkers::WitnessStep& step : headline.about->witness) {
            if (const auto event = log.find(step.event)) witness.emplace_back(*event, step);
        }
    }
    outage = main_wait(verdict);
    if (!outage) outage = find_outage(verdict.run_impact);
    partition = find_partition();
}

std::optional<std::size_t> StoryEvents::start_of_healing() const {
    for (const std::size_t each : of({model::PhaseBegan::kName})) {
        if (text(each, &model::PhaseBegan::phase) == "healing") return each;
    }
    return std::nullopt;
}

std::vector<std::size_t> StoryEvents::of(std::initializer_list<std::string_view> kinds) const {
    std::vector<std::size_t> events;
    for (const std::string_view kind : kinds) {
        const auto more = log.of_kind(kind);
        std::vector<std::size_t> merged(events.size() + more.size());
        std::ranges::merge(events, more, merged.begin());
        events = std::move(merged);
    }
    return events;
}

std::vector<std::size_t> StoryEvents::of_partition(
    std::initializer_list<std::string_view> kinds) const {
    std::vector<std::size_t> events = of(kinds);
    std::erase_if(events,
                  [&](std::size_t each) { return describer.partition_of(each) != partition; });
    return events;
}

void StoryEvents::find_faults() {
    for (const std::size_t event : of({model::FaultBegan::kName, model::FaultEnded::kName})) {
        const std::int64_t fault = number(event, &model::FaultBegan::fault);
        if (log.is<model::FaultEnded>(event)) {
            const auto last = std::find_if(faults.rbegin(), faults.rend(),
                                           [&](const Fault& each) { return each.number == fault; });
            if (last != faults.rend() && !last->ended) last->ended = event;
            continue;
        }
        std::istringstream names(text(event, &model::FaultBegan::targets));
        faults.push_back({.number = fault,
                          .began = event,
                          .ended = std::nullopt,
                          .targets = {std::istream_iterator<std::string>(names), {}},
                          .stops_targets = text(event, &model::FaultBegan::area) == "death"});
    }
}

const checkers::ClientOutage* StoryEvents::find_outage(
    const checkers::RunImpact& run_impact) const {
    const checkers::ClientOutage* longest = longest_outage(run_impact);
    if (!longest) return nullptr;
    const bool is_long = longest->length() > kOrdinaryFailover;
    if (headline.is_about_service) {
        if (is_long || headline.limit) return longest;
        if (const auto* failed = outage_with_failed_send(run_impact)) return failed;
    } else if (witness.empty()) {
        const bool is_about_records =
            headline.impact && headline.impact->impact != checkers::Impact::kStuck;
        if (!is_about_records || (is_long && !run_impact.rejections.empty())) return longest;
    }
    // If retention deleted records before a consumer read them, there are no events of a violation
    // (no witness) to describe. The story then describes the consumer's read outage instead.
    const auto& read = run_impact.longest_read_outage;
    return witness.empty() && !run_impact.deleted_unread.empty() && read ? &*read : nullptr;
}

/// Returns the longest write outage, if the first failed send happened during this outage.
/// Otherwise returns null, because a short outage at another time does not explain the failed
/// sends.
const checkers::ClientOutage* StoryEvents::outage_with_failed_send(
    const checkers::RunImpact& run_impact) const {
    const auto error =
        std::ranges::find(run_impact.client_errors, "send", &checkers::ClientError::call);
    const auto& write = run_impact.longest_write_outage;
    if (!write || error == run_impact.client_errors.end()) return nullptr;
    const auto event = log.find(error->first);
    const bool is_within =
        event && write->span.from <= log[*event].at && log[*event].at <= write->span.to;
    return is_within ? &*write : nullptr;
}

std::string StoryEvents::find_partition() const {
    if (outage) return outage->partition;
    if (headline.about) {
        for (const checkers::SubjectRange& subject : headline.about->subjects) {
            if (subject.kind == "records" || subject.kind == "leader_epoch") return subject.name;
        }
    }
    for (const auto& [event, role] : witness) {
        std::string name = describer.partition_of(event);
        if (name.empty()) name = text(event, &model::TransactionMarkersSent::partitions);
        if (!name.empty()) return name.substr(0, name.find(' '));
    }
    for (const std::size_t event : of({model::SendEnded::kName})) {
        if (std::string name = text(event, &model::SendEnded::partition); !name.empty())
            return name;
    }
    return "";
}

}  // namespace assize::reports
