#include "checkers/invariants/timeouts/timeout_checker.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <utility>

// The time that nodes have, and the requests that renew sessions.

namespace assize::checkers {

namespace {

constexpr sim::Duration kBetweenTimeoutChecks = sim::Duration::milliseconds(100);

constexpr auto kRequestsOfMembers = std::to_array<std::string_view>(
    {"Heartbeat", "ConsumerGroupHeartbeat", "JoinGroup", "SyncGroup", "OffsetCommit"});

std::int64_t whole_milliseconds(sim::Duration duration) {
    return duration / sim::Duration::milliseconds(1);
}

}  // namespace

TimeoutChecker::Process& TimeoutChecker::process_of(const sim::Event& event) {
    const std::size_t id = event.emitter->process.value();
    if (id >= processes_.size()) processes_.resize(id + 1);
    return processes_[id];
}

TimeoutChecker::Duties* TimeoutChecker::duties_of(const sim::Event& event) {
    if (!event.emitter) return nullptr;
    Process& process = process_of(event);
    return process.timeouts ? &process.duties : nullptr;
}

void TimeoutChecker::on_world(const HostFacts& event) {
    if (const auto* started = event.as<sim::ProcessStarted>(); started && event.emitter && setup_) {
        const auto node =
            std::ranges::find(setup_->nodes, trace_.name(event.emitter->process), &NodeSetup::name);
        const bool is_checked = node != setup_->nodes.end() && node->timeouts;
        process_of(event) = {.timeouts = is_checked ? &*node->timeouts : nullptr,
                             .host = started->host};
    } else if (event.as<sim::ProcessResumed>() && event.emitter) {
        process_of(event).resumed_at = event.at;
    } else if (const auto* fault = event.as<sim::DiskFaultStruck>()) {
        // The trace does not say when a slow operation ends, nor which others wait for it.
        for (Process& each : processes_) each.duties.has_disk_fault |= each.host == fault->host;
    } else if (const auto* jumped = event.as<sim::WallClockJumped>()) {
        clocks_[jumped->host].set_back +=
            std::max(sim::Duration::zero(), sim::Duration::zero() - jumped->by);
    } else if (const auto* drifts = event.as<sim::WallDriftChanged>()) {
        std::int64_t& slowest = clocks_[drifts->host].drift_ppb;
        slowest = std::min(slowest, drifts->parts_per_billion);
    }
}

void TimeoutChecker::on_delay(const EventOf<model::WorkDelayed, model::WorkResumed>& event) {
    Duties* duties = duties_of(event);
    if (!duties) return;
    if (const auto* began = event.as<model::WorkDelayed>()) {
        Delayed& delayed = duties->delayed[began->point];
        delayed = {delayed.waiting + 1, std::max(delayed.until, event.at + began->by)};
        return;
    }
    Delayed& delayed = duties->delayed[event.as<model::WorkResumed>()->point];
    delayed.until = --delayed.waiting == 0 ? event.at : std::max(delayed.until, event.at);
}

sim::Instant TimeoutChecker::Duties::after_delays(
    sim::Instant time, std::initializer_list<model::DelayPoint> points) const {
    for (const model::DelayPoint point : points) {
        const auto found = delayed.find(point);
        if (found != delayed.end()) time = std::max(time, found->second.until);
    }
    return time;
}

void TimeoutChecker::on_message(const EventOf<model::MessageReceived>& event) {
    if (!duties_of(event)) return;
    Process& node = process_of(event);
    now_ = event.at;
    if (now_ >= node.next_check && !node.duties.has_disk_fault) {
        node.next_check = now_ + kBetweenTimeoutChecks;
        check_followers(node);
        check_brokers(node);
        check_members(node);
        check_transactions(node);
    }
    const auto& message = *event.as<model::MessageReceived>();
    if (message.side != model::MessageSide::kRequest) return;
    on_request(message.api, message.peer, node.duties, {event.at, event.id});
}

/// Facts of messages name no sender but its host, so a request renews all sessions of that host.
void TimeoutChecker::on_request(std::string_view api, sim::HostId peer, Duties& duties, Start now) {
    if (api == "BrokerHeartbeat") {
        for (auto& [broker, last] : duties.unfenced) {
            if (history_.node(broker).host == peer) last = now;
        }
    }
    if (duties.groups.empty() || std::ranges::count(kRequestsOfMembers, api) == 0) return;
    for (auto& [name, group] : duties.groups) {
        for (auto& [id, last] : group.members) {
            const auto member = members_.find(id);
            if (member == members_.end() || member->second.host == peer) last = now;
        }
    }
}

bool TimeoutChecker::is_overdue(const Process& node, const Timer& timer) const {
    if (now_ - timer.start.at <= timer.timeout) return false;
    const auto found = timer.uses_wall_clock ? clocks_.find(node.host) : clocks_.end();
    const Clock clock = found == clocks_.end() ? Clock() : found->second;
    const std::int64_t drift = std::min(clock.drift_ppb, node.timeouts->slowest_drift_ppb);
    // Returns the time that has passed on the slowest clock that the node has had.
    const auto since = [&](sim::Instant begin) {
        const std::int64_t elapsed = whole_milliseconds(now_ - begin);
        return sim::Duration::milliseconds(elapsed + elapsed * drift / 1'000'000'000);
    };
    const sim::Duration reaction = timer.check_interval + kTolerance;
    return since(timer.start.at) > timer.timeout + clock.set_back + reaction &&
           since(std::max(timer.blocked_until, node.resumed_at)) > reaction;
}

void TimeoutChecker::violate(Invariant invariant, std::string about, std::string_view action,
                             const Timer& timer, std::string_view start) {
    violations_.add(
        invariant,
        {.about = std::move(about),
         .expected = fmt::format("{} after {} ms", action, whole_milliseconds(timer.timeout)),
         .observed = fmt::format("none after {} ms", whole_milliseconds(now_ - timer.start.at)),
         .causes = {{timer.start.event, std::string(start)}}});
}

}  // namespace assize::checkers
