#include <fmt/format.h>

#include <algorithm>

#include "checkers/invariants/timeouts/timeout_checker.h"

// The timeouts of the coordinators of groups and of transactions.

namespace assize::checkers {

using namespace model;

namespace {

/// A group coordinator repeats a removal that it could not write after this time.
constexpr sim::Duration kRemovalBackoff = sim::Duration::milliseconds(500);

/// Returns the state of a group or a transactional id, which is created at its first use.
template <class States>
auto& state_in(States& states, std::string_view name, const OffsetsTopic& topic) {
    const auto found = states.find(name);
    if (found != states.end()) return found->second;
    return states[std::string(name)] = {.partition = topic.partition_of(name)};
}

template <class Instants>
sim::Instant last_of(const Instants& instants, std::string_view partition) {
    const auto found = instants.find(partition);
    return found == instants.end() ? sim::Instant::origin() : found->second;
}

}  // namespace

void TimeoutChecker::on_coordinator(const CoordinatorFacts& event) {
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

void TimeoutChecker::on_group(const CoordinatorFacts& event, Duties& duties) {
    const Start now{event.at, event.id};
    const auto members_in = [&](const auto& fact) -> auto& {
        return state_in(duties.groups, fact.group, offsets_topic_).members;
    };
    if (const auto* changed = event.as<GroupStateChanged>()) {
        Group& group = state_in(duties.groups, changed->group, offsets_topic_);
        if (changed->to == "Dead") group.members.clear();
        // The end of a classic rebalance renews all sessions, and so does a change of the protocol.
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
        const auto member = members_in(*pending).find(pending->member);
        if (member != members_in(*pending).end()) member->second = now;
    } else if (const auto* unloaded = event.as<CoordinatorUnloaded>()) {
        std::erase_if(duties.groups, [&](const auto& each) {
            return each.second.partition == unloaded->partition;
        });
    }
}

void TimeoutChecker::check_members(Process& node) {
    for (auto& entry : node.duties.groups) {
        Group& group = entry.second;
        // In a classic rebalance members wait for responses, and send no heartbeats.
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

/// A change takes effect in the coordinator only if its write succeeds. A transaction that another
/// coordinator began is left out, because its begin was measured with another clock.
void TimeoutChecker::on_transaction(const CoordinatorFacts& event, Duties& duties) {
    if (const auto* changed = event.as<TransactionStateChanged>()) {
        Transaction& transaction =
            state_in(duties.transactions, changed->transactional_id, transactions_topic_);
        const bool goes_on = changed->from == "Ongoing" && changed->to == "Ongoing";
        if (!goes_on) transaction.began.reset();
        transaction.pending.reset();
        if (changed->to != "Ongoing" || (goes_on && !transaction.began)) return;
        transaction.pending = changed->written_at;
        transaction.timeout = sim::Duration::milliseconds(changed->timeout_ms);
    } else if (const auto* unloaded = event.as<TransactionCoordinatorUnloaded>()) {
        std::erase_if(duties.transactions, [&](const auto& each) {
            return each.second.partition == unloaded->partition;
        });
    }
    if (duties.transactions.empty()) return;
    with_partition<ProduceCommitted, ProduceFailed>(
        shadows_, event, [&](const auto& fact, const PartitionShadow& partition) {
            for (auto& [id, transaction] : duties.transactions) {
                if (!transaction.pending || fact.first_offset != Offset(*transaction.pending) ||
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
