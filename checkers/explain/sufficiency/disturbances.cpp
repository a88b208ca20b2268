#include "checkers/explain/sufficiency/disturbances.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>
#include <string_view>
#include <utility>

#include "checkers/core/field.h"
#include "sim/stable_sort.h"

namespace assize::checkers {

namespace {

struct TimeoutOfStep {
    /// The owner of the key. The last five apply only with KRaft, with ZooKeeper, to classic
    /// members, to members of KIP-848, and to consumers that reset their position by a duration.
    enum Owner { kClient, kBroker, kKraft, kZooKeeper, kClassic, kModern, kByDuration };

    unsigned step;  // 0 for a wait that needs no cause.
    Owner owner;
    std::string_view key;
    /// The share of the timeout that the step may take. It allows for jitter, for the interval at
    /// which the timeout is checked, and for timeouts that expire several times in a row.
    std::int64_t percent;
};

constexpr TimeoutOfStep kTimeoutsOfSteps[] = {
    {0, TimeoutOfStep::kClient, "linger.ms", 100},
    {0, TimeoutOfStep::kClient, "retry.backoff.ms", 300},
    {0, TimeoutOfStep::kClient, "fetch.max.wait.ms", 200},
    {0, TimeoutOfStep::kBroker, "replica.fetch.wait.max.ms", 200},
    // A lookup that finds no record is repeated only after this time (OffsetFetcher).
    {0, TimeoutOfStep::kByDuration, "request.timeout.ms", 100},
    {Disturbance::kReconnect, TimeoutOfStep::kClient, "reconnect.backoff.max.ms", 120},
    {Disturbance::kNewLeader, TimeoutOfStep::kClient, "retry.backoff.max.ms", 120},
    {Disturbance::kNewLeader, TimeoutOfStep::kBroker, "replica.fetch.backoff.ms", 100},
    {Disturbance::kFencing, TimeoutOfStep::kKraft, "broker.session.timeout.ms", 125},
    {Disturbance::kFencing, TimeoutOfStep::kZooKeeper, "zookeeper.session.timeout.ms", 150},
    {Disturbance::kElection, TimeoutOfStep::kKraft, "controller.quorum.fetch.timeout.ms", 200},
    {Disturbance::kElection, TimeoutOfStep::kKraft, "controller.quorum.election.timeout.ms", 600},
    {Disturbance::kElection, TimeoutOfStep::kZooKeeper, "controlled.shutdown.retry.backoff.ms",
     100},
    {Disturbance::kRebalance, TimeoutOfStep::kClassic, "heartbeat.interval.ms", 200},
    {Disturbance::kRebalance, TimeoutOfStep::kClassic, "group.initial.rebalance.delay.ms", 200},
    {Disturbance::kRebalance, TimeoutOfStep::kModern, "group.consumer.heartbeat.interval.ms", 300},
    {Disturbance::kRebalance, TimeoutOfStep::kModern, "group.consumer.assignment.interval.ms", 100},
    {Disturbance::kEviction, TimeoutOfStep::kClassic, "session.timeout.ms", 200},
    {Disturbance::kEviction, TimeoutOfStep::kModern, "group.consumer.session.timeout.ms", 200},
    {Disturbance::kEviction, TimeoutOfStep::kClient, "transaction.timeout.ms", 125},
    {Disturbance::kSilence, TimeoutOfStep::kClient, "request.timeout.ms", 200},
    {Disturbance::kSilence, TimeoutOfStep::kClient, "metadata.max.age.ms", 100},
    {Disturbance::kSilence, TimeoutOfStep::kClient, "max.poll.interval.ms", 100},
    {Disturbance::kSilence, TimeoutOfStep::kBroker, "socket.connection.setup.timeout.max.ms", 120},
    {Disturbance::kSilence, TimeoutOfStep::kBroker, "replica.lag.time.max.ms", 150},
    {Disturbance::kSilence, TimeoutOfStep::kBroker, "replica.socket.timeout.ms", 100},
    {Disturbance::kSilence, TimeoutOfStep::kZooKeeper, "controller.socket.timeout.ms", 100},
};

/// Returns the highest value of a key in milliseconds, among the given clients and all nodes.
std::int64_t highest_value(const TimeoutOfStep& row, const RunConfig& setup,
                           const std::vector<std::string>& clients) {
    std::int64_t most = 0;
    const auto offer = [&](KeyOwner owner, std::string_view name) {
        most =
            std::max<std::int64_t>(most, std::atoll(setup.value_of(owner, name, row.key).c_str()));
    };
    for (const std::string& name : clients) {
        offer(KeyOwner::kProducer, name);
        offer(KeyOwner::kConsumer, name);
    }
    if (row.owner != TimeoutOfStep::kClient && row.owner != TimeoutOfStep::kByDuration) {
        offer(KeyOwner::kBrokers, "");
        for (const NodeSetup& node : setup.nodes) offer(KeyOwner::kBrokers, node.name);
    }
    return std::min<std::int64_t>(most, INT32_MAX);  // The sum of the timeouts must not overflow.
}

}  // namespace

void Disturbances::on_event(const Events& event) {
    if (const auto* began = event.as<model::FaultBegan>()) return on_fault(*began, event);
    if (const auto* ended = event.as<model::FaultEnded>()) {
        if (faults_.contains(ended->fault)) all_[faults_.at(ended->fault)].span.to = event.at;
        return;
    }
    if (event.as<model::IsrCommitted>()) return on_isr_change(event.at);
    if (const auto* disk = event.as<sim::DiskSaturated>()) {
        return all_.push_back(
            {{disk->since, disk->until}, event.id, "a saturated disk", Disturbance::kAllSteps});
    }
    if (const auto* link = event.as<sim::NetworkSaturated>()) {
        return all_.push_back(
            {{link->since, link->until}, event.id, "a saturated network", Disturbance::kAllSteps});
    }
    if (event.as<sim::FrameCorrupted>()) {
        if (all_.empty() || all_.back().steps != Disturbance::kEndless)
            all_.push_back(
                {{event.at, event.at}, event.id, "a damaged message", Disturbance::kEndless});
        return;
    }
    const auto* charged = event.as<model::QuotaCharged>();
    if (!event.emitter || (charged && charged->throttle == sim::Duration::zero())) return;
    const RunConfig& setup = evidence_.run.setup();
    const std::string name(evidence_.run.trace().name(event.emitter->process));
    const auto add = [&](const std::string& what, unsigned steps) {
        all_.push_back({{event.at, event.at}, event.id, what + " " + name, steps});
        if (!setup.is_node(name) && steps != Disturbance::kEndless) all_.back().clients = {name};
    };
    const auto* died = event.as<sim::ProcessDied>();
    const auto* rebalance = event.as<model::ConsumerRebalanceBegan>();
    if (event.as<model::ControllerActivated>()) {
        controller_ = name;
    } else if (const auto* leads = event.as<model::BecameLeader>()) {
        if (leads->leader_epoch.value() > 0) add("a leader change to", Disturbance::kNewLeader);
    } else if (const auto* reverted = event.as<model::IsrChangeReverted>()) {
        // With ZooKeeper, the leader does not know that the caught-up follower is stopping, so its
        // high watermark waits for it. Source: Kafka, Partition.maybeIncrementLeaderHW.
        if (setup.has_zookeeper() && reverted->error == "INELIGIBLE_REPLICA")
            add("a refused expansion of the ISR by", Disturbance::kAllSteps);
    } else if (event.as<sim::ProcessStarted>()) {
        add("the start of",
            Disturbance::kReconnect | (setup.is_node(name) ? 0u : Disturbance::kRebalance));
        if (!setup.is_node(name) || evidence_.run.processes().find(name).deaths.empty()) return;
        // The high watermark waits for a follower outside the ISR that was caught up recently.
        // Source: Kafka, Partition.maybeIncrementLeaderHW.
        all_.back().span.to = event.at + setup.cluster.replica_lag_time_max;
        catching_up_[name] = all_.size() - 1;
    } else if (died && setup.is_node(name)) {
        add("the exit of",
            stopping_.erase(name) > 0 ? Disturbance::kReconnect : Disturbance::kEndless);
    } else if (died) {
        const bool leaves = died->death == sim::Death::kReturned &&
                            setup.value_of(KeyOwner::kConsumer, name, "group.instance.id").empty();
        add("the exit of", Disturbance::kNewLeader | Disturbance::kRebalance |
                               (leaves ? 0u : Disturbance::kEviction));
    } else if (event.as<model::LogDirectoryFailed>()) {
        add("a failed log directory of", Disturbance::kEndless);
    } else if (rebalance) {
        if (rebalance->reason == model::kPollTimeoutReason)
            add("a late poll of", Disturbance::kAllSteps);
    } else if (event.as<model::ProducerFailed>() || event.as<model::CallFailed>()) {
        // A timeout is the result of a stall, so it must not count as the cause of that stall.
        const auto* failed = event.as<model::ProducerFailed>();
        if (failed ? failed->fatal : event.as<model::CallFailed>()->error != "REQUEST_TIMED_OUT")
            add("an error of", failed ? Disturbance::kEndless : Disturbance::kAllSteps);
    } else if (!std::exchange(has_rejected_, true)) {
        add("a quota or a denied access at", Disturbance::kEndless);
    }
}

void Disturbances::on_fault(const model::FaultBegan& fault, const Events& event) {
    const RunConfig& setup = evidence_.run.setup();
    Disturbance found{
        {event.at, sim::Instant::never()}, event.id, name_of_fault(fault), fault.recovery.steps};
    found.action = fault.action;
    const auto targets = names_in(fault.targets);
    const bool is_stop = fault.action == "shut_down" || fault.action == "crash";
    const bool concerns_process =
        fault.area == model::FaultArea::kDeath || fault.area == model::FaultArea::kPause;
    if (fault.area == model::FaultArea::kDeath) stopping_.insert(targets.begin(), targets.end());
    if (concerns_process &&
        std::ranges::none_of(targets, [&](auto& n) { return setup.is_node(n); })) {
        found.clients = targets;
    } else if (is_stop || fault.action == "reassign") {
        const bool is_orderly =
            setup.value_of(KeyOwner::kBrokers, "", "controlled.shutdown.enable") != "false";
        if (is_stop && !is_orderly) found.steps |= Disturbance::kNewLeader | Disturbance::kFencing;
        if (is_stop && fault.targets == controller_)
            found.steps |= Disturbance::kNewLeader | Disturbance::kFencing | Disturbance::kElection;
        if (!can_spare(is_stop ? fault.targets : "")) found.steps = Disturbance::kAllSteps;
        has_reassigned_ |= !is_stop;
    }
    if (found.steps == 0) return;
    faults_[fault.fault] = all_.size();
    all_.push_back(std::move(found));
}

void Disturbances::on_isr_change(sim::Instant at) {
    std::erase_if(catching_up_, [&](const auto& entry) {
        const auto is_it = [&](std::int32_t broker) {
            return evidence_.run.setup().node_name(broker) == entry.first;
        };
        for (const auto& [id, partition] : evidence_.outages.partitions()) {
            const Outages::State& state = partition.states.back();
            if (std::ranges::any_of(state.replicas, is_it) &&
                std::ranges::none_of(state.isr, is_it))
                return false;
        }
        all_[entry.second].span.to = std::min(all_[entry.second].span.to, at);
        return true;
    });
}

/// Returns true if all nodes are running, and the quorum and all partitions can work without
/// `node`. A reassignment can change the replicas at any later time, so nothing is known after it.
bool Disturbances::can_spare(const std::string& node) const {
    const RunState& run = evidence_.run;
    const RunConfig& setup = run.setup();
    const std::vector<std::string> voters = run.voters();
    const auto runs = [&](const std::string& name) {
        return run.processes().is_running(name) && !stopping_.contains(name);
    };
    const auto is_ready = [&](const std::string& name) { return name == node || runs(name); };
    if (!std::ranges::all_of(setup.nodes, is_ready, &NodeSetup::name) ||
        !std::ranges::all_of(voters, is_ready))
        return false;
    if (node.empty()) return true;
    const bool is_needed_voter =
        sim::contains(voters, node) && (voters.size() < 3 || setup.has_zookeeper());
    const auto exists = [&](const TopicSetup& topic) {
        return evidence_.outages.find(topic.name + "-0") != nullptr;
    };
    const auto has_enough = [&](const auto& entry) {
        const Outages::State& state = entry.second.states.back();
        const auto others = std::ranges::count_if(
            state.isr, [&](std::int32_t broker) { return setup.node_name(broker) != node; });
        return others >= std::max(state.min_isr, 1);
    };
    return !has_reassigned_ && !is_needed_voter && std::ranges::all_of(setup.topics, exists) &&
           std::ranges::all_of(evidence_.outages.partitions(), has_enough);
}

Allowance::Allowance(const Disturbances& disturbances, const RunConfig& setup, Role role,
                     const std::vector<std::string>& processes) {
    using enum TimeoutOfStep::Owner;
    std::set owners{kClient, kBroker, setup.has_zookeeper() ? kZooKeeper : kKraft};
    for (const std::string& name : processes) {
        const ConsumerSetup* consumer = setup.consumer(name);
        if (role != Role::kReader || !consumer) continue;
        if (consumer->resets_by_duration) owners.insert(kByDuration);
        if (!consumer->membership) continue;
        const std::string protocol = setup.value_of(KeyOwner::kConsumer, name, "group.protocol");
        owners.insert(protocol == "consumer" ? kModern : kClassic);
    }
    for (const TimeoutOfStep& row : kTimeoutsOfSteps) {
        const std::int64_t ms =
            owners.contains(row.owner) ? highest_value(row, setup, processes) : 0;
        if (ms == 0) continue;
        timeouts_.push_back({row.step, fmt::format("{}={}", row.key, ms),
                             sim::Duration::milliseconds(ms * row.percent / 100)});
    }
    sim::stable_sort(timeouts_, {}, &Timeout::time);
    sim::Instant healed = sim::Instant::origin();
    // A saturation is reported only after it has lasted for a while.
    auto in_order = sim::collect<const Disturbance*>(disturbances.all(),
                                                     [](const Disturbance& each) { return &each; });
    sim::stable_sort(in_order, {}, [](const Disturbance* each) { return each->span.from; });
    for (const Disturbance* next : in_order) {
        const Disturbance& each = *next;
        const auto is_hit = [&](const std::string& name) { return each.clients.contains(name); };
        if (!each.clients.empty() && std::ranges::none_of(processes, is_hit)) continue;
        if (role == Role::kNode && each.action.starts_with("alter_")) continue;
        healed = std::max(healed, each.span.to);
        add(each, healed);
    }
}

/// `healed` is the time at which this disturbance and all earlier ones have ended.
void Allowance::add(const Disturbance& next, sim::Instant healed) {
    if (periods_.empty() || periods_.back().span.to < next.span.from) {
        periods_.push_back({{next.span.from, next.span.from}, 0, &next});
    }
    Period& period = periods_.back();
    // A disturbance can interrupt the orderly recovery from another disturbance. For example, a
    // member loses its id if the coordinator moves while the member joins.
    const bool had_fault = period.steps != 0 && !period.cause->action.empty();
    if (had_fault && !next.action.empty()) period.steps |= Disturbance::kAllSteps;
    const unsigned both = period.steps | next.steps;
    if (period.steps != 0 && (both & Disturbance::kRebalance) && (both & Disturbance::kNewLeader))
        period.steps |= Disturbance::kEviction;
    period.steps |= next.steps;
    if (!had_fault || !next.action.empty()) period.cause = &next;
    const sim::Instant calm = period.steps == Disturbance::kEndless  ? sim::Instant::never()
                              : period.steps & Disturbance::kSilence ? healed
                              : next.action.empty()                  ? next.span.to
                                                                     : next.span.from;
    // A mild disturbance at the end of a period does not start all of its timeouts again.
    const bool is_echo =
        next.action.empty() && period.steps == both && !(both & Disturbance::kSilence);
    period.span.to = std::max(period.span.to, calm + time_for(is_echo ? next.steps : period.steps));
}

TimeSpan Allowance::longest_excess(TimeSpan span) const {
    TimeSpan longest{span.from, span.from};
    const auto offer = [&](sim::Instant to) {
        if (span.from < to && to - span.from > longest.length()) longest = {span.from, to};
    };
    for (const Period& each : periods_) {
        offer(std::min(span.to, each.span.from));
        span.from = std::max(span.from, each.span.to);
    }
    offer(span.to);
    return longest;
}

const Allowance::Period* Allowance::period_before(sim::Instant at) const {
    const auto next =
        std::ranges::find_if(periods_, [&](const Period& each) { return each.span.from >= at; });
    return next == periods_.begin() ? nullptr : &*std::prev(next);
}

sim::Duration Allowance::time_for(unsigned steps) const {
    sim::Duration sum = steps == 0 ? kNoticedWait : sim::Duration::zero();
    for (const Timeout& each : timeouts_) {
        if (each.step == steps || (each.step & steps)) sum += each.time;
    }
    return sum;
}

std::string Allowance::timeout_for(unsigned steps, sim::Duration wait) const {
    std::string setting;
    for (const Timeout& each : timeouts_) {
        if (each.step != steps && !(each.step & steps)) continue;
        setting = each.setting;
        if (each.time >= wait) break;
    }
    return setting;
}

}  // namespace assize::checkers
