#include "checkers/invariants/kraft/controller_checker.h"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <utility>

#include "checkers/core/witness.h"
#include "checkers/invariants/invariant_table.h"

namespace assize::checkers {

using namespace model;

namespace {

/// Returns true if a reassignment was cancelled while only the added replicas were in sync. In that
/// case, the first original replica becomes the only ISR member, even if it is fenced. The loss
/// oracle treats this change as an unclean election.
/// Source: docs/internals/rules.md#reassignment.
bool is_unclean_revert(const PartitionChanged& before, const PartitionChanged& now) {
    using namespace broker_lists;
    const bool was_reassigning = !before.adding.empty() || !before.removing.empty();
    return was_reassigning && includes(before.adding, before.isr) && now.adding.empty() &&
           now.removing.empty() && are_apart(now.replicas, before.adding) && now.isr.size() == 1 &&
           !now.replicas.empty() && now.isr.front() == now.replicas.front();
}

std::string broker_name(std::int32_t broker) {
    return fmt::format("broker {}", broker);
}

}  // namespace

void ControllerChecker::on_event(const Events& event) {
    if (const auto* applied = event.as<MetadataApplied>()) return on(*applied);
    if (const auto* changed = event.as<PartitionChanged>()) {
        PartitionShadow* partition = shadows_.find_decided(event, changed->topic_id);
        return decide(changed->offset, changed->epoch, PartitionDecision{*changed, partition});
    }
    if (const auto* accepted = event.as<BrokerRegistrationAccepted>()) {
        return decide(accepted->offset, accepted->epoch, *accepted);
    }
    if (const auto* fencing = event.as<BrokerFencingChanged>()) {
        return decide(fencing->offset, fencing->epoch, *fencing);
    }
    if (const auto* gone = event.as<BrokerUnregistered>()) {
        return decide(gone->offset, gone->epoch, *gone);
    }
    if (const auto* completed = event.as<WriteOperationCompleted>()) return on(*completed);
    if (const auto* granted = event.as<BrokerShutdownGranted>()) return on(*granted);
}

// --- Commits of decisions ------------------------------------------------------------------

void ControllerChecker::decide(std::int64_t offset, std::int32_t epoch, Decision decision) {
    pending_.emplace(offset, Pending{.epoch = epoch,
                                     .decided_at = violations_.event(),
                                     .decision = std::move(decision)});
}

void ControllerChecker::on(const MetadataApplied& event) {
    const auto [known, is_new] = applied_.try_emplace(
        event.end, Applied{.digest = event.digest, .said_at = violations_.event()});
    if (!is_new && known->second.digest != event.digest) {
        violations_.add(Invariant::kMetadataImagesMatch, {fmt::format("node {}", event.node)},
                        fmt::format("an image of digest {} at {}", known->second.digest, event.end),
                        fmt::format("one of digest {}", event.digest), {known->second.said_at});
    }
    if (quorum_.high_watermark() && event.end > *quorum_.high_watermark()) {
        violations_.add(
            Invariant::kFollowsCommittedMetadata, {fmt::format("node {}", event.node)},
            fmt::format("at most {} applied, which is committed", *quorum_.high_watermark()),
            fmt::format("applied up to {}", event.end));
    }
    if (event.snapshot && event.epochs.empty()) return;
    for (std::size_t i = 0; i < event.epochs.size(); ++i) {
        const bool last = i + 1 == event.epochs.size();
        note_committed(event.epoch_begins[i],
                       {last ? event.end : event.epoch_begins[i + 1], event.epochs[i]});
    }
    while (!pending_.empty() && pending_.begin()->first < event.end) {
        const auto first = pending_.begin();
        const std::int64_t offset = first->first;
        const Pending pending = std::move(first->second);
        pending_.erase(first);
        if (was_replaced(offset, pending.epoch)) continue;
        std::visit([&](const auto& each) { take(offset, pending, each); }, pending.decision);
    }
}

void ControllerChecker::note_committed(std::int64_t begin, Run run) {
    // After the quorum has lost committed metadata, it commits different records at the same
    // offsets. Forget the old records at these offsets.
    if (quorum_.metadata_lost()) {
        std::erase_if(committed_, [&](const auto& old) {
            return begin <= old.first && old.first < run.end && old.second.epoch != run.epoch;
        });
    }
    const auto after = committed_.upper_bound(begin);
    if (after != committed_.begin()) {
        Run& before = std::prev(after)->second;
        if (before.epoch == run.epoch && begin <= before.end) {
            before.end = std::max(before.end, run.end);
            return;
        }
    }
    committed_.insert_or_assign(begin, run);
}

/// Returns true if the committed record at `offset` is known to have an epoch other than `epoch`.
/// In that case, the controller of `epoch` was replaced before its own record at `offset` was
/// committed. That controller's decision had no effect.
bool ControllerChecker::was_replaced(std::int64_t offset, std::int32_t epoch) const {
    const auto after = committed_.upper_bound(offset);
    if (after == committed_.begin()) return false;
    const Run& run = std::prev(after)->second;
    return offset < run.end && run.epoch != epoch;
}

// --- Partitions ----------------------------------------------------------------------------

void ControllerChecker::take(std::int64_t, const Pending& pending,
                             const PartitionDecision& decision) {
    check_brokers(partitions_.before(decision.payload), decision.payload, pending.decided_at);
    partitions_.commit({decision.payload, decision.partition, pending.decided_at});
}

/// Checks that each broker that joins the ISR is unfenced and has its current broker epoch. Also
/// checks that a newly elected leader is unfenced.
void ControllerChecker::check_brokers(const PartitionChanged* before, const PartitionChanged& now,
                                      sim::EventId at) {
    const bool may_join = before && !is_unclean_revert(*before, now);
    for (std::size_t i = 0; may_join && i < now.isr.size(); ++i) {
        const auto* broker = sim::lookup(brokers_, now.isr[i]);
        if (!broker || broker_lists::contains(before->isr, now.isr[i])) continue;
        const bool is_current =
            i >= now.isr_broker_epochs.size() || now.isr_broker_epochs[i] == broker->epoch;
        if (broker->fenced || !is_current) {
            violations_.add(
                Invariant::kJoinsIsrWhenCaughtUp, {label_in(now)},
                fmt::format("{}, unfenced, with epoch {} to join", broker_name(now.isr[i]),
                            broker->epoch),
                broker->fenced ? "it is fenced" : fmt::format("epoch {}", now.isr_broker_epochs[i]),
                {broker->said_at, at});
        }
    }
    const bool elected = now.leader && now.leader_elected;
    const auto leader = elected ? brokers_.find(*now.leader) : brokers_.end();
    if (leader != brokers_.end() && leader->second.fenced) {
        violations_.add(
            Invariant::kFencedBrokerLeadsNothing, {label_in(now)}, "a leader that is not fenced",
            fmt::format("{} elected", broker_name(*now.leader)), {leader->second.said_at, at});
    }
}

// --- Brokers -------------------------------------------------------------------------------

std::vector<std::int32_t> ControllerChecker::unfenced_brokers() const {
    std::vector<std::int32_t> unfenced;
    for (const auto& [id, broker] : brokers_) {
        if (!broker.fenced) unfenced.push_back(id);
    }
    return unfenced;
}

void ControllerChecker::take(std::int64_t offset, const Pending& pending,
                             const BrokerRegistrationAccepted& event) {
    Broker& broker = brokers_[event.broker];
    const bool is_same_again =
        event.incarnation == broker.incarnation && event.broker_epoch == broker.epoch;
    if (!is_same_again && (event.broker_epoch <= broker.epoch || event.broker_epoch != offset)) {
        violations_.add(
            Invariant::kBrokerEpochsIncrease, {broker_name(event.broker)},
            fmt::format("epoch {}, where the registration is, beyond {}", offset, broker.epoch),
            fmt::format("epoch {}", event.broker_epoch), {broker.said_at, pending.decided_at});
    }
    broker = {.epoch = event.broker_epoch,
              .incarnation = event.incarnation,
              .fenced = event.fenced,
              .registered = true,
              .said_at = pending.decided_at};
}

void ControllerChecker::take(std::int64_t, const Pending& pending,
                             const BrokerFencingChanged& event) {
    Broker& broker = brokers_[event.broker];
    if (broker.registered && event.broker_epoch != broker.epoch) {
        violations_.add(Invariant::kBrokerEpochsIncrease, {broker_name(event.broker)},
                        fmt::format("its epoch {}", broker.epoch),
                        fmt::format("a change of its epoch {}", event.broker_epoch),
                        {broker.said_at, pending.decided_at});
    }
    const bool is_unfenced = broker.fenced && !event.fenced;
    if (is_unfenced && event.metadata_offset && *event.metadata_offset < event.broker_epoch) {
        violations_.add(Invariant::kFencedBrokerLeadsNothing, {broker_name(event.broker)},
                        fmt::format("metadata up to its registration at {}", event.broker_epoch),
                        fmt::format("unfenced with metadata up to {}", *event.metadata_offset),
                        {pending.decided_at});
    }
    broker.epoch = event.broker_epoch;
    broker.fenced = event.fenced;
    broker.registered = true;
    broker.said_at = pending.decided_at;
}

void ControllerChecker::take(std::int64_t, const Pending& pending,
                             const BrokerUnregistered& event) {
    Broker& broker = brokers_[event.broker];
    broker.registered = false;
    broker.fenced = true;
    broker.said_at = pending.decided_at;
}

// --- Responses -----------------------------------------------------------------------------

void ControllerChecker::on(const WriteOperationCompleted& event) {
    if (!quorum_.high_watermark() || event.end <= *quorum_.high_watermark()) return;
    violations_.add(Invariant::kResponseAfterCommit,
                    {fmt::format("controller {}", event.controller)},
                    fmt::format("an answer on records below {}", *quorum_.high_watermark()),
                    fmt::format("{} answered on records below {}", event.operation, event.end));
}

void ControllerChecker::on(const BrokerShutdownGranted& event) {
    if (!event.controlled || event.leads == 0) return;
    violations_.add(Invariant::kFencedBrokerLeadsNothing, {broker_name(event.broker)},
                    "to lead nothing when it goes",
                    fmt::format("it leads {} partitions", event.leads));
}

}  // namespace assize::checkers
