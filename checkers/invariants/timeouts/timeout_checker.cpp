#include "checkers/invariants/timeouts/timeout_checker.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <type_traits>
#include <utility>

#include "checkers/invariants/invariant_table.h"

namespace assize::checkers {

using namespace model;

namespace {

constexpr sim::Duration kBetweenTimeoutChecks = sim::Duration::milliseconds(100);

constexpr auto kRequestsOfMembers = std::to_array<std::string_view>(
    {"Heartbeat", "ConsumerGroupHeartbeat", "JoinGroup", "SyncGroup", "OffsetCommit"});

/// If a group coordinator cannot write the removal of a member, it retries after this time.
constexpr sim::Duration kRemovalBackoff = sim::Duration::milliseconds(500);

/// Returns the state of a group or a transactional id. Creates the state if it does not exist.
template <class States>
auto& state_in(States& states, std::string_view name, const OffsetsTopic& topic) {
    if (auto* found = sim::lookup(states, name)) return *found;
    return states[std::string(name)] = {.partition = topic.partition_of(name)};
}

template <class Instants>
sim::Instant last_of(const Instants& instants, std::string_view partition) {
    return sim::value_or(instants, partition, sim::Instant::origin());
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

void TimeoutChecker::on_world(const HostEvents& event) {
    if (const auto* started = event.as<sim::ProcessStarted>(); started && event.emitter && setup_) {
        const auto node =
            std::ranges::find(setup_->nodes, trace_.name(event.emitter->process), &NodeSetup::name);
        const bool is_checked = node != setup_->nodes.end() && node->timeouts;
        process_of(event) = {.timeouts = is_checked ? &*node->timeouts : nullptr,
                             .host = started->host};
    } else if (event.as<sim::ProcessResumed>() && event.emitter) {
        process_of(event).resumed_at = event.at;
    } else if (const auto* fault = event.as<sim::DiskFaultFired>()) {
        // The checker skips a node after a disk fault. The trace does not say when a slow operation
        // ends, or which other operations wait for it.
        for (Process& each : processes_) each.duties.has_disk_fault |= each.host == fault->host;
    } else if (const auto* jumped = event.as<sim::WallClockJumped>()) {
        clocks_[jumped->host].set_back +=
            std::max(sim::Duration::zero(), sim::Duration::zero() - jumped->by);
    } else if (const auto* drifts = event.as<sim::WallDriftChanged>()) {
        std::int64_t& slowest = clocks_[drifts->host].drift_ppb;
        slowest = std::min(slowest, drifts->parts_per_billion);
    }
}

void TimeoutChecker::on_delay(const EventOf<WorkDelayed, WorkResumed>& event) {
    Duties* duties = duties_of(event);
    if (!duties) return;
    if (const auto* began = event.as<WorkDelayed>()) {
        Delayed& delayed = duties->delayed[began->point];
        delayed = {delayed.waiting + 1, std::max(delayed.until, event.at + began->by)};
        return;
    }
    Delayed& delayed = duties->delayed[event.as<WorkResumed>()->point];
    delayed.until = --delayed.waiting == 0 ? event.at : std::max(delayed.until, event.at);
}

sim::Instant TimeoutChecker::Duties::after_delays(sim::Instant time,
                                                  std::initializer_list<DelayPoint> points) const {
    for (const DelayPoint point : points) {
        if (const auto* found = sim::lookup(delayed, point)) time = std::max(time, found->until);
    }
    return time;
}

void TimeoutChecker::on_message(const EventOf<MessageReceived>& event) {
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
    const auto& message = *event.as<MessageReceived>();
    if (message.side != MessageSide::kRequest) return;
    on_request(message.api, message.peer, node.duties, {event.at, event.id});
}

/// Renews the sessions that a request keeps alive. A message event identifies the sender only by
/// its host, so a request renews all sessions of that host.
void TimeoutChecker::on_request(std::string_view api, sim::HostId peer, Duties& duties, Start now) {
    if (api == "BrokerHeartbeat") {
        for (auto& [broker, last] : duties.unfenced) {
            if (history_.node(BrokerId(broker)).host == peer) last = now;
        }
    }
    if (duties.groups.empty() || !sim::contains(kRequestsOfMembers, api)) return;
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
        const std::int64_t elapsed = sim::whole_ms(now_ - begin);
        return sim::Duration::milliseconds(elapsed + elapsed * drift / 1'000'000'000);
    };
    const sim::Duration reaction = timer.check_interval + kTolerance;
    return since(timer.start.at) > timer.timeout + clock.set_back + reaction &&
           since(std::max(timer.blocked_until, node.resumed_at)) > reaction;
}

void TimeoutChecker::violate(Invariant invariant, std::string about, std::string_view action,
                             const Timer& timer, std::string_view start) {
    violations_.add(invariant, {std::move(about)},
                    fmt::format("{} after {} ms", action, sim::whole_ms(timer.timeout)),
                    fmt::format("none after {} ms", sim::whole_ms(now_ - timer.start.at)), {},
                    {{timer.start.event, std::string(start)}});
}

void TimeoutChecker::on_cluster(const ClusterEvents& event) {
    Duties* duties = duties_of(event);
    if (!duties) return;
    const auto* appended = event.as<BatchAppended>();
    if (appended && appended->origin == AppendedBy::kReplication) return;
    on_leader(event, *duties);
    on_controller(event, *duties);
}

// --- Lagging followers ---------------------------------------------------------------------

void TimeoutChecker::on_leader(const ClusterEvents& event, Duties& duties) {
    const Start now{event.at, event.id};
    const auto set_isr = [&](Leadership& leadership, const auto& payload) {
        leadership.isr_since = now.at;
        for (auto& [id, follower] : leadership.followers) {
            follower.is_in_isr = sim::contains(payload.isr, BrokerId(id));
        }
    };
    with_partition<BecameLeader>(shadows_, event, [&](const auto& payload, const auto& partition) {
        Leadership leadership{.partition = &partition, .log_end = payload.start_offset.value()};
        // A follower counts as lagging until its first fetch, even if it has all records.
        for (const BrokerId id : payload.isr) {
            if (id != payload.broker) leadership.followers[id.value()].behind = now;
        }
        set_isr(leadership, payload);
        duties.leaderships.insert_or_assign(partition.number, std::move(leadership));
        duties.may_lag.insert(partition.number);
    });
    with_partition<BatchAppended, FollowerStateUpdated, IsrChangeProposed, IsrCommitted,
                   IsrChangeReverted, BecameFollower, ReplicaStopped>(
        shadows_, event, [&]<class F>(const F& payload, const PartitionShadow& partition) {
            const auto found = duties.leaderships.find(partition.number);
            if (found == duties.leaderships.end()) return;
            Leadership& leadership = found->second;
            duties.may_lag.insert(partition.number);
            if constexpr (std::is_same_v<F, BatchAppended>) {
                leadership.log_end = payload.end;
                for (auto& [id, follower] : leadership.followers) {
                    if (!follower.behind) follower = {follower.is_in_isr, now, payload.end};
                }
            } else if constexpr (std::is_same_v<F, FollowerStateUpdated>) {
                Follower& follower = leadership.followers[payload.follower.value()];
                if (follower.behind && payload.end_offset.value() < follower.needs) return;
                follower = {follower.is_in_isr, now, leadership.log_end};
                if (payload.end_offset.value() >= leadership.log_end) follower.behind.reset();
            } else if constexpr (std::is_same_v<F, IsrChangeProposed>) {
                leadership.isr_since.reset();
            } else if constexpr (requires { payload.isr; }) {
                set_isr(leadership, payload);
            } else {
                duties.leaderships.erase(found);
            }
        });
}

void TimeoutChecker::check_followers(Process& node) {
    const sim::Duration timeout = node.timeouts->replica_lag_time_max;
    auto& leaderships = node.duties.leaderships;
    std::erase_if(node.duties.may_lag, [&](std::size_t number) {
        const auto* found = sim::lookup(leaderships, number);
        const auto is_behind = [](const auto& each) { return each.second.behind.has_value(); };
        return !found || std::ranges::none_of(found->followers, is_behind);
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

void TimeoutChecker::on_controller(const ClusterEvents& event, Duties& duties) {
    const Start now{event.at, event.id};
    if (const auto* activated = event.as<ControllerActivated>()) {
        // Ignore a controller that has already been replaced, because it does not know which
        // brokers its successor has unfenced.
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
        // The controller fences one broker at a time, so the time allowed for its reaction starts
        // no earlier than its last fencing (`blocked_until`).
        Timer timer{.start = broker.second,
                    .timeout = timeout,
                    .check_interval = timeout / 8,
                    .blocked_until = node.duties.fenced_at};
        // If an injected delay holds up a heartbeat, the session is renewed only when the
        // controller handles the heartbeat. The timeout therefore starts after such delays.
        timer.start.at = node.duties.after_delays(
            timer.start.at, {DelayPoint::kRequestQueue, DelayPoint::kControllerEvent});
        if (!is_overdue(node, timer)) return false;
        violate(Invariant::kSilentBrokerFenced, "the active controller",
                fmt::format("a decision to fence broker {}", broker.first), timer,
                "the session of the broker is renewed for the last time");
        return true;
    });
}

void TimeoutChecker::on_coordinator(const CoordinatorEvents& event) {
    offsets_topic_.on_event(event);
    transactions_topic_.on_event(event);
    if (const auto* changed = event.as<ConfigChanged>()) {
        has_session_of_group_ |= changed->key == "consumer.session.timeout.ms";
    }
    if (const auto* joined = event.as<ConsumerRebalanceEnded>(); joined && setup_) {
        const ConsumerSetup* consumer = setup_->consumer(trace_.name(event.emitter->process));
        if (!consumer || !consumer->membership) return;
        members_.try_emplace(std::string(joined->member),
                             Member{process_of(event).host, consumer->membership->session_timeout});
    }
    Duties* duties = duties_of(event);
    if (!duties) return;
    with_partition<ProduceFailed>(shadows_, event, [&](const auto&, const auto& partition) {
        duties->write_failed_at.insert_or_assign(partition.label, event.at);
    });
    on_group(event, *duties);
    on_transaction(event, *duties);
}

// --- Silent members ------------------------------------------------------------------------

void TimeoutChecker::on_group(const CoordinatorEvents& event, Duties& duties) {
    const Start now{event.at, event.id};
    const auto members_in = [&](const auto& payload) -> auto& {
        return state_in(duties.groups, payload.group, offsets_topic_).members;
    };
    if (const auto* changed = event.as<GroupStateChanged>()) {
        Group& group = state_in(duties.groups, changed->group, offsets_topic_);
        if (changed->to == "Dead") group.members.clear();
        // Restart the session timeouts of all members at each state change of a classic group. This
        // covers the end of a rebalance and a change of protocol, which both renew the sessions.
        if (group.is_classic) {
            for (auto& [id, last] : group.members) last = now;
        }
        group.is_classic = changed->protocol != "consumer";
        group.is_stable = changed->to == "Stable";
    } else if (const auto* added = event.as<GroupMemberAdded>()) {
        members_in(*added)[std::string(added->member)] = now;
    } else if (const auto* assigned = event.as<MemberAssigned>()) {
        members_in(*assigned).try_emplace(std::string(assigned->member), now);
    } else if (const auto* removed = event.as<GroupMemberRemoved>()) {
        members_in(*removed).erase(std::string(removed->member));
    } else if (const auto* pending = event.as<OffsetPending>()) {
        if (auto* member = sim::lookup(members_in(*pending), pending->member)) *member = now;
    } else if (const auto* unloaded = event.as<CoordinatorUnloaded>()) {
        std::erase_if(duties.groups, [&](const auto& each) {
            return each.second.partition == unloaded->partition;
        });
    }
}

void TimeoutChecker::check_members(Process& node) {
    for (auto& entry : node.duties.groups) {
        Group& group = entry.second;
        // Skip a classic group that is rebalancing, because its members wait for responses and send
        // no heartbeats. Skip groups with the new protocol if any group has overridden
        // consumer.session.timeout.ms.
        if (group.is_classic ? !group.is_stable : has_session_of_group_) continue;
        std::erase_if(group.members, [&](const auto& member) {
            const auto known = members_.find(member.first);
            if (known == members_.end()) return false;
            Timer timer{.start = member.second, .timeout = known->second.session_timeout};
            if (!group.is_classic) {
                timer.timeout = std::max(timer.timeout, node.timeouts->consumer_session_timeout);
                timer.blocked_until =
                    last_of(node.duties.write_failed_at, group.partition) + kRemovalBackoff;
            }
            timer.start.at = node.duties.after_delays(
                timer.start.at, {DelayPoint::kRequestQueue, DelayPoint::kGroupEvent});
            timer.blocked_until =
                node.duties.after_delays(timer.blocked_until, {DelayPoint::kCoordinatorUnload});
            if (!is_overdue(node, timer)) return false;
            violate(Invariant::kSilentMemberRemoved,
                    fmt::format("the coordinator of group {}", entry.first),
                    fmt::format("the removal of {}", member.first), timer,
                    "the session of the member is renewed for the last time");
            return true;
        });
    }
}

// --- Open transactions ---------------------------------------------------------------------

/// Tracks the open transactions of a coordinator. A state change takes effect in the coordinator
/// only if the change is written successfully. The checker ignores a transaction that another
/// coordinator started, because the transaction's start time comes from a different clock.
void TimeoutChecker::on_transaction(const CoordinatorEvents& event, Duties& duties) {
    constexpr std::int64_t kLastProducerEpoch = 32766;
    if (const auto* changed = event.as<TransactionStateChanged>()) {
        Transaction& transaction =
            state_in(duties.transactions, changed->transactional_id, transactions_topic_);
        const bool goes_on = changed->from == "Ongoing" && changed->to == "Ongoing";
        if (!goes_on) transaction.began.reset();
        transaction.pending.reset();
        if (changed->to != "Ongoing" || (goes_on && !transaction.began)) return;
        // If the producer has used up its epochs, the coordinator needs a new producer id before it
        // can end the transaction. It gets ids from the controller, so the wait has no time limit.
        // Source: Kafka, TransactionCoordinator.endTransaction.
        if (changed->producer_epoch >= kLastProducerEpoch) return;
        transaction.pending = changed->written_at;
        transaction.timeout = sim::Duration::milliseconds(changed->timeout_ms);
    } else if (const auto* unloaded = event.as<TransactionCoordinatorUnloaded>()) {
        std::erase_if(duties.transactions, [&](const auto& each) {
            return each.second.partition == unloaded->partition;
        });
    }
    if (duties.transactions.empty()) return;
    with_partition<ProduceCommitted, ProduceFailed>(
        shadows_, event, [&](const auto& payload, const PartitionShadow& partition) {
            for (auto& [id, transaction] : duties.transactions) {
                if (!transaction.pending || payload.first_offset != Offset(*transaction.pending) ||
                    transaction.partition != partition.label) {
                    continue;
                }
                transaction.pending.reset();
                transaction.written_at = event.at;
                const bool begins = !transaction.began && event.as<ProduceCommitted>();
                if (begins) transaction.began = Start{event.at, event.id};
            }
        });
}

void TimeoutChecker::check_transactions(Process& node) {
    for (auto& [id, transaction] : node.duties.transactions) {
        if (!transaction.began || transaction.pending) continue;
        const sim::Instant failed_at = last_of(node.duties.write_failed_at, transaction.partition);
        const Timer timer{
            .start = *transaction.began,
            .timeout = transaction.timeout,
            .check_interval = node.timeouts->transaction_check_interval,
            .blocked_until = node.duties.after_delays(std::max(transaction.written_at, failed_at),
                                                      {DelayPoint::kCoordinatorUnload}),
            .uses_wall_clock = true};
        if (!is_overdue(node, timer)) continue;
        violate(Invariant::kExpiredTransactionAborted, fmt::format("the coordinator of {}", id),
                "an abort of the transaction", timer, "the transaction begins");
        transaction.began.reset();
    }
}

}  // namespace assize::checkers
