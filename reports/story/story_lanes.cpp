#include "reports/story/story_lanes.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "model/facts.h"
#include "reports/story/fault_words.h"
#include "reports/trace/timeline.h"
#include "sim/facts.h"
#include "sim/stable_sort.h"

namespace assize::reports {

namespace {

/// The maximum number of lanes. A lane that has a step is always shown, even beyond this limit.
constexpr std::size_t kStoryLanesMost = 8;
constexpr std::string_view kClusterLane = "cluster";

/// Returns 0 for a client, and higher numbers for the lanes that come below the clients.
int order_of_lane(std::string_view name) {
    constexpr std::string_view kLater[] = {"broker-", "controller-", "zookeeper-", kClusterLane};
    const auto found = std::ranges::find_if(
        kLater, [&](std::string_view prefix) { return name.starts_with(prefix); });
    return found == std::end(kLater) ? 0 : 1 + static_cast<int>(found - std::begin(kLater));
}

/// Follows the roles of processes through a log, and appends a span for each change.
class RoleTracker {
public:
    RoleTracker(const StoryEvents& events, std::vector<StoryLane>& lanes)
        : events_(events), lanes_(lanes) {}

    void run() {
        for (const std::size_t event : events_.of(
                 {sim::ProcessStarted::kName, sim::ProcessDied::kName, sim::ProcessPaused::kName,
                  sim::ProcessResumed::kName, model::ControllerActivated::kName,
                  model::ControllerResigned::kName, model::BecameLeader::kName,
                  model::BecameFollower::kName, model::ReplicaStopped::kName,
                  model::IsrCommitted::kName, model::PartitionChanged::kName,
                  model::PartitionAssigned::kName, model::PartitionRevoked::kName})) {
            take(event);
            for (StoryLane& lane : lanes_) extend(lane, events_.time(event) - events_.origin_ns);
        }
    }

private:
    struct State {
        bool is_down = false;
        bool is_paused = false;
        std::string role = {};
        std::int64_t broker = -1;  // The broker id. Set only for a follower.
    };

    void take(std::size_t event) {
        const std::string_view kind = events_.log.kind_of(event);
        State& state = states_[std::string(events_.log.process_of(event))];
        // Clients exit by themselves at the end of a run. Show such a client as stopped, not as
        // down.
        const bool is_done = events_.text(event, &sim::ProcessDied::death) == "returned" &&
                             order_of_lane(events_.log.process_of(event)) == 0;
        if (is_done) {
            state = {.role = "stopped"};
            return;
        }
        if (kind == sim::ProcessStarted::kName || kind == sim::ProcessDied::kName)
            state = {kind == sim::ProcessDied::kName};
        if (kind == sim::ProcessPaused::kName || kind == sim::ProcessResumed::kName)
            state.is_paused = kind == sim::ProcessPaused::kName;
        const bool is_controller = events_.log.process_of(event).starts_with("controller");
        if (kind.starts_with("controller_") && is_controller)
            state.role = kind == model::ControllerActivated::kName ? "active controller" : "";
        if (kind.starts_with("process_") || kind.starts_with("controller_") ||
            events_.describer.partition_of(event) != events_.partition)
            return;
        if (const auto isr = events_.log.numbers(event, "isr"))
            isr_.assign(isr->begin(), isr->end());
        if (kind == model::IsrCommitted::kName || kind == model::PartitionChanged::kName) return;
        state.broker = kind == model::BecameFollower::kName
                           ? events_.number(event, &model::BecameFollower::broker)
                           : -1;
        state.role = kind == model::BecameLeader::kName
                         ? fmt::format("leader, epoch {}",
                                       events_.number(event, &model::BecameLeader::leader_epoch))
                     : kind == model::PartitionAssigned::kName ? "owns " + events_.partition
                                                               : "";
    }

    std::pair<std::string, Look> role_of(const State& state) const {
        if (state.is_down) return {"down", Look::kDown};
        if (state.is_paused) return {"frozen", Look::kDown};
        if (state.broker >= 0) {
            if (sim::contains(isr_, state.broker)) return {"in-sync follower", Look::kFollower};
            return {"follower, not in the ISR", Look::kNeutral};
        }
        if (state.role.empty()) return {"running", Look::kNeutral};
        return {state.role, state.role == "stopped" ? Look::kNeutral : Look::kLeader};
    }

    void extend(StoryLane& lane, std::int64_t now) {
        const auto state = states_.find(lane.name);
        if (state == states_.end()) return;
        const auto [text, look] = role_of(state->second);
        if (!lane.spans.empty() && lane.spans.back().text == text) return;
        if (!lane.spans.empty()) lane.spans.back().to = now;
        const std::int64_t end_of_run = events_.time(events_.log.size() - 1) - events_.origin_ns;
        lane.spans.push_back({now, end_of_run, text, look});
    }

    const StoryEvents& events_;
    std::vector<StoryLane>& lanes_;
    std::map<std::string, State> states_;
    std::vector<std::int64_t> isr_;
};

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
        const bool is_users = !process.empty() && !process.starts_with("reader-");
        if (std::ranges::none_of(faults, has_it))
            lane_named(lanes, is_users ? process : kClusterLane).steps.push_back(i);
    }
    const auto add_if_room = [&](std::string_view name) {
        if (faults.size() + lanes.size() < kStoryLanesMost) lane_named(lanes, name);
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
    RoleTracker(events, lanes).run();
    for (StoryLane& lane : lanes) {
        if (!shows_outage || lane.name != outage->client) continue;
        const auto time = [&](sim::Instant at) {
            return at.since_origin().nanoseconds() - events.origin_ns;
        };
        overlay(lane, {time(outage->span.from), time(outage->span.to),
                       "waits " + short_duration(outage->length()), Look::kWaiting});
    }
    faults.insert(faults.end(), lanes.begin(), lanes.end());
    return faults;
}

}  // namespace assize::reports
