#include "reports/live/live_data.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <memory>
#include <nlohmann/json.hpp>
#include <utility>

#include "checkers/core/property_table.h"
#include "reports/html/run_data.h"
#include "reports/json/json_text.h"
#include "reports/json/verdict_json.h"
#include "reports/trace/trace_reader.h"
#include "reports/words/describe.h"
#include "reports/words/sentences.h"

namespace assize::reports {

namespace {

using nlohmann::ordered_json;

constexpr int kMaxLiveEventsOfKind = 50;
constexpr std::size_t kMaxLiveLines = 12;

/// Returns a JSON object for each event whose id is greater than `after`. If a kind has too many
/// events, its oldest events are omitted, and their number is added to `skipped`.
ordered_json live_event_rows(const EventLog& log, std::uint64_t after, std::int64_t& skipped) {
    ordered_json rows = ordered_json::array();
    if (log.empty() || log[log.size() - 1].id.value() <= after) return rows;
    const Describer describer(log);
    std::map<std::string_view, int> of_kind;
    for (std::size_t i = log.size(); i-- > 0 && log[i].id.value() > after;) {
        if (++of_kind[log.kind_of(i)] > kMaxLiveEventsOfKind) {
            skipped += 1;
            continue;
        }
        const EventWords* words = describer.words().find(i);
        rows.push_back({{"id", log[i].id.value()},
                        {"at", log[i].at.since_origin().nanoseconds()},
                        {"who", describer.who(i)},
                        {"kind", log.kind_of(i)},
                        {"mark", to_string(words ? words->mark : Timeline::MarkKind::kOther)},
                        {"line", describer.line(i)},
                        {"partition", describer.partition_of(i)}});
    }
    std::reverse(rows.begin(), rows.end());
    return rows;
}

/// Returns a plot line with the maximum of `value` in each time step of the outline.
RunOutline::Line line_of_health(const LiveTimeline& timeline, const RunOutline& outline,
                                std::int64_t LiveTimeline::Health::* value) {
    const auto step_at = [&](std::int64_t ns) {
        return static_cast<std::size_t>(ns / outline.step_ns);
    };
    RunOutline::Line line(step_at(outline.last_ns), RunOutline::kNoValue);
    const auto& all = timeline.healths();
    for (std::size_t i = 0; i < all.size(); ++i) {
        const std::size_t last = step_at(i + 1 < all.size() ? all[i + 1].from : outline.last_ns);
        for (std::size_t step = step_at(all[i].from); step <= last && step < line.size(); ++step)
            line[step] = std::max(line[step], all[i].*value);
    }
    return line;
}

/// Adapts the headline to a session that is still running. "PASSED" becomes "PASSED SO FAR". The
/// headline is not shown in green while it is unknown whether the acknowledged records survived.
void adapt_headline(ordered_json& headline, const checkers::Verdict& verdict) {
    if (headline["label"] == "PASSED") {
        headline["label"] = "PASSED SO FAR";
        headline["line"] = "PASSED SO FAR: " + headline["sentence"].get<std::string>();
    }
    const checkers::PropertyVerdict* survives = verdict.find(checkers::Property::kAckedSurvives);
    if (headline["tone"] != "good" || survives->status != checkers::Status::kUndecided) return;
    headline["tone"] = "unsure";
    headline["reasons"].push_back(as_sentence(survives->summary));
}

}  // namespace

std::vector<LiveEvent> live_events(const LiveTimeline& timeline, std::uint64_t after) {
    std::vector<LiveEvent> events;
    std::int64_t skipped = 0;
    for (const ordered_json& row : live_event_rows(timeline.log(), after, skipped)) {
        events.push_back(
            {row["id"].get<std::uint64_t>(), row["kind"].get<std::string>(), json_text(row)});
    }
    return events;
}

std::string live_timeline_json(const LiveTimeline& timeline, std::uint64_t after,
                               const RunOutline& outline) {
    std::int64_t skipped = 0;
    ordered_json json{{"next", outline.events}, {"now_ns", outline.last_ns}};
    json["events"] = live_event_rows(timeline.log(), after, skipped);
    json["skipped"] = skipped;
    json["spans"] = ordered_json::array();
    const auto add = [&](const LiveTimeline::Span& span) {
        json["spans"].push_back({{"lane", span.lane},
                                 {"kind", span.kind},
                                 {"from", span.from},
                                 {"to", span.to ? ordered_json(*span.to) : ordered_json()},
                                 {"text", span.text}});
    };
    for (const LiveTimeline::Span& span : timeline.ended_spans()) add(span);
    for (const auto& [key, span] : timeline.open_spans()) add(span);
    json["member_ids"] = timeline.member_ids();
    json["step_ns"] = outline.step_ns;
    ordered_json& plots = json["plots"];
    for (const auto& [plot, lines] : outline.plots) {
        for (const auto& [name, values] : lines) {
            if (plots[plot].size() < kMaxLiveLines) plots[plot][name] = values;
        }
    }
    using Health = LiveTimeline::Health;
    plots["replicas"] = {
        {"under-replicated", line_of_health(timeline, outline, &Health::under_replicated)},
        {"offline", line_of_health(timeline, outline, &Health::offline)},
        {"leader down", line_of_health(timeline, outline, &Health::leader_down)}};
    return json_text(json);
}

std::vector<std::uint64_t> story_of(const checkers::Verdict& verdict) {
    std::vector<std::uint64_t> ids;
    if (const checkers::PropertyVerdict* leading = verdict.leading()) {
        for (const auto& step : leading->witness) ids.push_back(step.event.value());
    }
    std::ranges::sort(ids);
    return ids;
}

EventLog read_story(const std::vector<std::uint64_t>& story, const std::filesystem::path& trace,
                    const LiveTimeline& timeline) {
    EventLog log;
    // This log will contain only a few events, so we mark it as an excerpt by giving it an empty
    // outline. Otherwise, the story would try to reconstruct the replicas' logs from these events.
    log.set_origin({.outline = std::make_shared<RunOutline>()});
    auto file = TraceFrames::open(trace);
    if (!file || story.empty()) return log;
    const EventLog& known = timeline.log();
    std::size_t next = 0;
    for (const std::uint64_t id : story) {
        for (; next < known.size() && known[next].id.value() <= id; ++next)
            log.add_copy(known, next);
        const auto& frames = file->frames();
        const auto behind = std::ranges::upper_bound(frames, id, {}, &TraceFrames::Frame::first_id);
        if (behind == frames.begin() || log.find(sim::EventId(id))) continue;
        const auto read = file->read(static_cast<std::size_t>(behind - frames.begin() - 1),
                                     [&](std::uint64_t each) { return each == id; });
        if (const auto index = read ? read->find(sim::EventId(id)) : std::nullopt)
            log.add_copy(*read, *index);
    }
    for (; next < known.size(); ++next) {
        if (log.empty() || log[log.size() - 1].id < known[next].id) log.add_copy(known, next);
    }
    return log;
}

std::string live_verdict_json(RunSummary run, const checkers::VerdictSoFar& so_far,
                              std::int64_t checked_ns, int exit_code, const EventLog& story) {
    run.verdict = so_far.verdict;
    run.exit_code.reset();
    run.completed = false;
    ordered_json report = summary_data(run, story, Describer(story));
    adapt_headline(report["headline"], run.verdict);
    ordered_json awaiting = ordered_json::array();
    for (const checkers::PropertyVerdict& each : so_far.awaiting_end) awaiting.push_back(each.name);
    std::ranges::copy(so_far.awaiting_end, std::back_inserter(run.verdict.properties));
    std::ranges::sort(run.verdict.properties, {}, &checkers::PropertyVerdict::name);
    report["properties"] = properties_data(run.verdict);

    ordered_json json = verdict_document(std::move(run));
    json["provisional"] = true;
    json["exit_code"] = exit_code;
    json["checked_ns"] = checked_ns;
    json["awaits_end"] = std::move(awaiting);
    json["report"] = std::move(report);
    return json_text(json);
}

}  // namespace assize::reports
