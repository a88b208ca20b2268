#include "reports/story/story_lanes.h"

#include <fmt/format.h>

#include <algorithm>

#include "model/events.h"
#include "reports/story/fault_words.h"
#include "reports/timeline/process_spans.h"
#include "reports/trace/timeline.h"
#include "sim/containers.h"
#include "sim/events.h"
#include "sim/stable_sort.h"

namespace assize::reports {

namespace {

/// The maximum number of lanes. A lane that has a step is always shown, even beyond this limit.
constexpr std::size_t kMaxStoryLanes = 8;
constexpr std::string_view kClusterLane = "cluster";

/// Returns 0 for a client, and higher numbers for the lanes that come below the clients.
int order_of_lane(std::string_view name) {
    constexpr std::string_view kLater[] = {"broker-", "controller-", "zookeeper-", kClusterLane};
    const auto found = std::ranges::find_if(
        kLater, [&](std::string_view prefix) { return name.starts_with(prefix); });
    return found == std::end(kLater) ? 0 : 1 + static_cast<int>(found - std::begin(kLater));
}

std::pair<std::string, Look> role_in_words(const ProcessSpan& span, const StoryEvents& events) {
    using enum Timeline::LaneStateKind;
    // A client exits by itself when it has finished.
    const bool is_done = events.text(span.from, &sim::ProcessDied::death) == "returned" &&
                         order_of_lane(events.log.process_of(span.from)) == 0;
    if (is_done) return {"stopped", Look::kNeutral};
    switch (span.state) {
        case kDown: return {"down", Look::kDown};
        case kPaused: return {"frozen", Look::kDown};
        case kLeader:
            return {span.leader_epoch < 0 ? "leader"
                                          : fmt::format("leader, epoch {}", span.leader_epoch),
                    Look::kLeader};
        case kActive: return {"active controller", Look::kLeader};
        case kOwner: return {"owns " + events.partition, Look::kLeader};
        case kInSync: return {"in-sync follower", Look::kFollower};
        case kOutOfSync: return {"follower, not in sync", Look::kNeutral};
        default: return {"running", Look::kNeutral};
    }
}

void add_roles(std::vector<StoryLane>& lanes, const StoryEvents& events) {
    auto spans = process_spans(events.log, events.describer, events.partition);
    const std::int64_t end_of_run = events.time(events.log.size() - 1) - events.origin_ns;
    for (StoryLane& lane : lanes) {
        for (const ProcessSpan& each : spans[lane.name]) {
            const std::int64_t from = events.time(each.from) - events.origin_ns;
            const auto [text, look] = role_in_words(each, events);
            if (!lane.spans.empty()) lane.spans.back().to = from;
            lane.spans.push_back({from, end_of_run, text, look});
        }
    }
}

StoryLane& lane_named(std::vector<StoryLane>& lanes, std::string_view name) {
    const auto found = std::ranges::find(lanes, name, &StoryLane::name);
    return found != lanes.end() ? *found : lanes.emplace_back(StoryLane{std::string(name)});
}

/// Adds a span to the lane, replacing the parts of existing spans that it overlaps.
void overlay(StoryLane& lane, const StoryLane::Span& span) {
    std::vector<StoryLane::Span> spans{span};
    for (const StoryLane::Span& each : lane.spans) {
        if (each.from < span.from)
            spans.push_back({each.from, std::min(each.to, span.from), each.text, each.look});
        if (each.to > span.to)
            spans.push_back({std::max(each.from, span.to), each.to, each.text, each.look});
    }
    sim::stable_sort(spans, {}, &StoryLane::Span::from);
    lane.spans = std::move(spans);
}

/// Does nothing if the client has no lane.
void add_wait(std::vector<StoryLane>& lanes, const checkers::ClientOutage& wait,
              const std::string& words, const StoryEvents& events) {
    const auto time = [&](sim::Instant at) {
        return at.since_origin().nanoseconds() - events.origin_ns;
    };
    if (StoryLane* lane = sim::find_by(lanes, wait.client, &StoryLane::name)) {
        overlay(*lane, {time(wait.span.from), time(wait.span.to),
                        words + short_duration(wait.length()), Look::kWaiting});
    }
}

/// Adds a lane for each kind of fault in the steps. Crashes and pauses get no lane, because the
/// lane of the process already shows them.
void add_fault_lanes(std::vector<StoryLane>& lanes, const Story& story, const StoryEvents& events) {
    for (const StoryEvents::Fault& fault : events.faults) {
        const sim::EventId id = events.log[fault.began].id;
        const auto step = std::ranges::find_if(story.steps, [&](const StoryStep& each) {
            return std::ranges::count(each.events, id);
        });
        const std::string label = fault_label(events, fault);
        if (step == story.steps.end() || fault.stops_targets || label == "pause") continue;
        // An action of the simulated administrator is not drawn as a bar, so the "operator" lane
        // shows only step numbers. The lane is therefore needed only if a step starts with the
        // action.
        if (label == "operator" && step->events.front() != id) continue;
        StoryLane& lane = lane_named(lanes, label);
        if (step->events.front() == id)
            lane.steps.push_back(static_cast<std::size_t>(step - story.steps.begin()));
        if (label == "operator") continue;
        const std::size_t end = fault.ended.value_or(events.log.size() - 1);
        overlay(lane,
                {events.time(fault.began) - events.origin_ns, events.time(end) - events.origin_ns,
                 short_duration(events.log[end].at - events.log[fault.began].at), Look::kWaiting});
    }
}

}  // namespace

std::vector<StoryLane> lanes_of(const Story& story, const checkers::Verdict& verdict,
                                const StoryEvents& events) {
    std::vector<StoryLane> faults;
    if (events.log.empty()) return faults;
    add_fault_lanes(faults, story, events);
    std::vector<StoryLane> lanes;
    for (std::size_t i = 0; i < story.steps.size(); ++i) {
        const auto has_it = [&](const StoryLane& each) {
            return std::ranges::count(each.steps, i);
        };
        const std::string& process = story.steps[i].process;
        const bool is_users =
            !process.empty() && model::role_of_process(process) != model::ProcessRole::kFinalReader;
        if (std::ranges::none_of(faults, has_it))
            lane_named(lanes, is_users ? process : kClusterLane).steps.push_back(i);
    }
    const auto add_if_room = [&](std::string_view name) {
        if (faults.size() + lanes.size() < kMaxStoryLanes) lane_named(lanes, name);
    };
    const checkers::ClientOutage* outage = longest_outage(verdict.run_impact);
    const bool shows_outage = outage && outage->partition == events.partition;
    const bool is_only_about_clients =
        faults.empty() && !lanes.empty() && std::ranges::all_of(lanes, [](const StoryLane& each) {
            return order_of_lane(each.name) == 0;
        });
    for (const std::size_t each :
         events.of_partition({model::BecameLeader::kName, model::BecameFollower::kName})) {
        if (!is_only_about_clients) add_if_room(events.log.process_of(each));
    }
    if (shows_outage) add_if_room(outage->client);
    for (const std::size_t each : events.of_partition({model::PartitionAssigned::kName}))
        add_if_room(events.log.process_of(each));
    sim::stable_sort(lanes, {}, [](const StoryLane& each) {
        return std::pair(order_of_lane(each.name), each.name);
    });
    add_roles(lanes, events);
    const auto& commits = verdict.run_impact.longest_commit_outage;
    if (commits && commits->partition == events.partition)
        add_wait(lanes, *commits, "cannot commit for ", events);
    if (shows_outage) add_wait(lanes, *outage, "waits ", events);
    faults.insert(faults.end(), lanes.begin(), lanes.end());
    return faults;
}

}  // namespace assize::reports
