#include <fmt/format.h>

#include <algorithm>
#include <type_traits>
#include <utility>

#include "checkers/invariants/timeouts/timeout_checker.h"

// The timeouts of leaders and of the active controller.

namespace assize::checkers {

using namespace model;

void TimeoutChecker::on_cluster(const ClusterFacts& event) {
    Duties* duties = duties_of(event);
    if (!duties) return;
    const auto* appended = event.as<BatchAppended>();
    if (appended && appended->origin == AppendedBy::kReplication) return;
    on_leader(event, *duties);
    on_controller(event, *duties);
}

// --- Lagging followers ---------------------------------------------------------------------

void TimeoutChecker::on_leader(const ClusterFacts& event, Duties& duties) {
    const Start now{event.at, event.id};
    const auto set_isr = [&](Leadership& leadership, const auto& fact) {
        leadership.isr_since = now.at;
        for (auto& [id, follower] : leadership.followers) {
            follower.is_in_isr = std::ranges::count(fact.isr, BrokerId(id)) > 0;
        }
    };
    with_partition<BecameLeader>(shadows_, event, [&](const auto& fact, const auto& partition) {
        Leadership leadership{.partition = &partition, .log_end = fact.start_offset.value()};
        // A follower counts as lagging until its first fetch, even if it has all records.
        for (const BrokerId id : fact.isr) {
            if (id != fact.broker) leadership.followers[id.value()].behind = now;
        }
        set_isr(leadership, fact);
        duties.leaderships.insert_or_assign(partition.number, std::move(leadership));
        duties.may_lag.insert(partition.number);
    });
    with_partition<BatchAppended, FollowerStateUpdated, IsrChangeProposed, IsrCommitted,
                   IsrChangeReverted, BecameFollower, ReplicaStopped>(
        shadows_, event, [&]<class F>(const F& fact, const PartitionShadow& partition) {
            const auto found = duties.leaderships.find(partition.number);
            if (found == duties.leaderships.end()) return;
            Leadership& leadership = found->second;
            duties.may_lag.insert(partition.number);
            if constexpr (std::is_same_v<F, BatchAppended>) {
                leadership.log_end = fact.end;
                for (auto& [id, follower] : leadership.followers) {
                    if (!follower.behind) follower = {follower.is_in_isr, now, fact.end};
                }
            } else if constexpr (std::is_same_v<F, FollowerStateUpdated>) {
                Follower& follower = leadership.followers[fact.follower.value()];
                if (follower.behind && fact.end_offset.value() < follower.needs) return;
                follower = {follower.is_in_isr, now, leadership.log_end};
                if (fact.end_offset.value() >= leadership.log_end) follower.behind.reset();
            } else if constexpr (std::is_same_v<F, IsrChangeProposed>) {
                leadership.isr_since.reset();
            } else if constexpr (requires { fact.isr; }) {
                set_isr(leadership, fact);
            } else {
                duties.leaderships.erase(found);
            }
        });
}

void TimeoutChecker::check_followers(Process& node) {
    const sim::Duration timeout = node.timeouts->replica_lag_time_max;
    auto& leaderships = node.duties.leaderships;
    std::erase_if(node.duties.may_lag, [&](std::size_t number) {
        const auto found = leaderships.find(number);
        const auto is_behind = [](const auto& each) { return each.second.behind.has_value(); };
        return found == leaderships.end() ||
               std::ranges::none_of(found->second.followers, is_behind);
    });
    for (const std::size_t number : node.duties.may_lag) {
        Leadership& leadership = leaderships.at(number);
        if (!leadership.isr_since) continue;
        for (auto& [id, follower] : leadership.followers) {
            if (!follower.is_in_isr || !follower.behind) continue;
            const Timer timer{.start = *follower.behind,
                              .timeout = timeout,
                              .check_interval = timeout / 2,
                              .blocked_until = node.duties.after_delays(*leadership.isr_since,
                                                                        {DelayPoint::kIsrShrink}),
                              .uses_wall_clock = true};
            if (!is_overdue(node, timer)) continue;
            violate(Invariant::kLaggingFollowerRemoved,
                    fmt::format("the leader of {}", leadership.partition->label),
                    fmt::format("a request to remove broker {} from the ISR", id), timer,
                    "the follower lags from here on");
            follower.is_in_isr = false;
        }
    }
}

// --- Silent brokers ------------------------------------------------------------------------

void TimeoutChecker::on_controller(const ClusterFacts& event, Duties& duties) {
    const Start now{event.at, event.id};
    if (const auto* activated = event.as<ControllerActivated>()) {
        // A controller that has been replaced does not know the brokers that its successor
        // unfenced.
        if (activated->epoch < controller_epoch_) return;
        controller_epoch_ = activated->epoch;
        duties.is_controller = true;
        for (const std::int32_t broker : controllers_.unfenced_brokers()) {
            duties.unfenced[broker] = now;
        }
    }
    if (!duties.is_controller) return;
    if (event.as<ControllerResigned>() || event.as<KraftStateChanged>()) {
        duties.is_controller = false;
        duties.unfenced.clear();
    } else if (const auto* changed = event.as<BrokerFencingChanged>()) {
        if (!changed->fenced) {
            duties.unfenced[changed->broker] = now;
            return;
        }
        duties.unfenced.erase(changed->broker);
        duties.fenced_at = now.at;
    } else if (const auto* registered = event.as<BrokerRegistrationAccepted>()) {
        if (registered->fenced) duties.unfenced.erase(registered->broker);
    } else if (const auto* unregistered = event.as<BrokerUnregistered>()) {
        duties.unfenced.erase(unregistered->broker);
    }
}

void TimeoutChecker::check_brokers(Process& node) {
    const sim::Duration timeout = node.timeouts->broker_session_timeout;
    std::erase_if(node.duties.unfenced, [&](const auto& broker) {
        // The controller fences one broker at a time.
        Timer timer{.start = broker.second,
                    .timeout = timeout,
                    .check_interval = timeout / 8,
                    .blocked_until = node.duties.fenced_at};
        // A heartbeat that has waited renews the session when it is handled.
        timer.start.at = node.duties.after_delays(
            timer.start.at, {DelayPoint::kRequestQueue, DelayPoint::kControllerEvent});
        if (!is_overdue(node, timer)) return false;
        violate(Invariant::kSilentBrokerFenced, "the active controller",
                fmt::format("a decision to fence broker {}", broker.first), timer,
                "the session of the broker is renewed for the last time");
        return true;
    });
}

}  // namespace assize::checkers
