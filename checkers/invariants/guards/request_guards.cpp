#include "checkers/invariants/guards/request_guards.h"

#include <fmt/format.h>

#include <array>

#include "checkers/core/witness.h"
#include "checkers/invariants/invariant_table.h"

namespace assize::checkers {

using namespace model;

namespace {

struct GuardRow {
    Invariant invariant;
    std::string_view words;
    std::string_view cause = "the node enters a later epoch";
};

/// Indexed by EpochKind.
constexpr auto kGuardRows = std::to_array<GuardRow>({
    {Invariant::kStaleBrokerEpochRejected, "the epoch of broker ",
     "the broker has registered again"},
    {Invariant::kStaleBrokerEpochRejected, "the epoch of the ISR member ",
     "the broker has restarted"},
    {Invariant::kStaleLeaderEpochRejected, "the leader epoch of "},
    {Invariant::kStaleLeaderEpochRejected, "the partition epoch of "},
    {Invariant::kStaleQuorumEpochRejected, "the epoch of the quorum"},
    {Invariant::kStaleGenerationRejected, "the generation of "},
    {Invariant::kStaleGenerationRejected, "the epoch of "},
    {Invariant::kStaleProducerRejected, "the epoch of producer id "},
});
static_assert(kGuardRows.size() == static_cast<std::size_t>(EpochKind::kProducer) + 1);

}  // namespace

const RequestGuards::Known* RequestGuards::newer_than(const KeyView& key, std::int64_t epoch,
                                                      sim::EventId received_at,
                                                      std::string_view api) const {
    const auto found = known_.find(key);
    if (found == known_.end() || found->second.rises_since > received_at) return nullptr;
    // These requests raise the epoch. If the response is lost, the client repeats the old epoch.
    const bool raises =
        api == "ConsumerGroupHeartbeat" || api == "EndTxn" || api == "InitProducerId";
    const Known& known = found->second;
    return epoch < (raises ? known.of_retry : known.epoch) ? &known : nullptr;
}

void RequestGuards::on_message(const EventOf<MessageSent, MessageReceived>& event) {
    if (const auto* received = event.as<MessageReceived>()) {
        for (const CarriedEpoch& each : received->epochs) {
            if (!event.emitter || !event.about.message) return;
            const KeyView key{life_of(event), each.kind, each.of};
            if (newer_than(key, each.epoch, event.id, received->api))
                unanswered_.emplace(*event.about.message, Stale{Key(key), each.epoch, event.id});
        }
        return;
    }
    const MessageSent& sent = *event.as<MessageSent>();
    if (unanswered_.empty() || !sent.responds_to) return;
    const auto request = unanswered_.extract(*sent.responds_to);
    if (request.empty() || sent.error) return;
    // Compare again, because the node may have reverted its epoch while the request waited.
    const Stale& stale = request.mapped();
    const Known* known = newer_than(stale.key, stale.epoch, stale.received_at, sent.api);
    if (!known) return;
    const GuardRow& row = kGuardRows.at(static_cast<std::size_t>(std::get<EpochKind>(stale.key)));
    violations_.add(row.invariant, {std::string(trace_.name(event.emitter->process))},
                    fmt::format("an error, because {}{} is {}", row.words,
                                std::get<std::string>(stale.key), known->epoch),
                    fmt::format("{} succeeded with {}", sent.api, stale.epoch), {},
                    {{known->said_at, std::string(row.cause)},
                     {stale.received_at,
                      fmt::format("a request of epoch {} arrives, and is accepted in epoch {}",
                                  stale.epoch, known->epoch)}});
}

RequestGuards::Known& RequestGuards::learn(const sim::Event& event, EpochKind kind,
                                           std::string_view of, std::int64_t epoch) {
    const Known first{epoch, 0, event.id, event.id};
    const KeyView key{life_of(event), kind, of};
    const auto found = known_.find(key);
    if (found == known_.end()) return known_.emplace(Key(key), first).first->second;
    Known& known = found->second;
    if (epoch < known.epoch) known = first;
    if (epoch > known.epoch) known = {epoch, known.epoch, known.rises_since, event.id};
    return known;
}

void RequestGuards::forget(const sim::Event& event, std::initializer_list<EpochKind> kinds) {
    for (const EpochKind kind : kinds) {
        const auto next = static_cast<EpochKind>(static_cast<int>(kind) + 1);
        known_.erase(known_.lower_bound({life_of(event), kind, ""}),
                     known_.lower_bound({life_of(event), next, ""}));
    }
}

/// Called when a group is deleted or changes its protocol. A classic group accepts OffsetFetch with
/// any member epoch, and so does a coordinator that no longer has the group.
/// Source: Kafka, ClassicGroup.validateOffsetFetch.
void RequestGuards::forget_members(const sim::Event& event, std::string_view group) {
    const std::string suffix = fmt::format(" of {}", group);
    std::erase_if(known_, [&](const auto& entry) {
        const auto& [life, kind, of] = entry.first;
        return life == life_of(event) && kind == EpochKind::kMember && of.ends_with(suffix);
    });
}

void RequestGuards::on_state(const States& event) {
    using enum EpochKind;
    if (!event.emitter) return;
    const auto partition = partition_of(event);
    const auto label = [&] { return partition ? trace_.name(*partition) : std::string_view(); };
    if (const auto* leads = event.as<BecameLeader>()) {
        learn(event, kLeader, label(), leads->leader_epoch.value());
    } else if (const auto* follows = event.as<BecameFollower>()) {
        learn(event, kLeader, label(), follows->leader_epoch.value());
    } else if (event.as<ReplicaStopped>()) {
        known_.erase({life_of(event), kLeader, std::string(label())});
    } else if (const auto* quorum = event.as<KraftStateChanged>()) {
        learn(event, kQuorum, "", quorum->epoch);
    } else if (const auto* group = event.as<GroupStateChanged>()) {
        // With the new protocol, a member may be behind the epoch of its group.
        learn(event, kGeneration, group->group,
              group->protocol == "classic" ? group->generation : -1);
        if (group->to == "Dead") forget_members(event, group->group);
    } else if (const auto* member = event.as<MemberAssigned>()) {
        learn(event, kMember, fmt::format("{} of {}", member->member, member->group),
              member->generation);
    } else if (const auto* state = event.as<TransactionStateChanged>()) {
        // A retried request may have the previous epoch, but only until the next transaction
        // begins.
        learn(event, kProducer, std::to_string(state->producer_id), state->producer_epoch)
            .of_retry = state->producer_epoch - (state->to == "Ongoing" ? 0 : 1);
    } else if (event.as<CoordinatorLoaded>() || event.as<CoordinatorUnloaded>()) {
        forget(event, {kGeneration, kMember});
    } else if (event.as<TransactionCoordinatorLoaded>() ||
               label().starts_with("__transaction_state-")) {
        // A coordinator keeps the old epoch if it cannot commit the record with the new one.
        forget(event, {kProducer});
    }
}

void RequestGuards::on_decision(const Decisions& event) {
    using enum EpochKind;
    if (!event.emitter) return;
    if (const auto* changed = event.as<PartitionChanged>()) {
        learn(event, kLeader, fmt::format("{}-{}", changed->topic_id, changed->partition),
              changed->leader_epoch);
    } else if (const auto* accepted = event.as<BrokerRegistrationAccepted>()) {
        learn(event, kBroker, std::to_string(accepted->broker), accepted->broker_epoch);
    } else if (const auto* fencing = event.as<BrokerFencingChanged>()) {
        learn(event, kBroker, std::to_string(fencing->broker), fencing->broker_epoch);
    } else if (event.as<ControllerResigned>()) {
        forget(event, {kBroker, kIsrMember, kLeader, kPartition});  // It reverts its decisions.
    }
}

void RequestGuards::on_kraft_decision(const Decisions& event) {
    on_decision(event);
    if (!event.emitter) return;
    if (const auto* changed = event.as<PartitionChanged>()) {
        learn(event, EpochKind::kPartition,
              fmt::format("{}-{}", changed->topic_id, changed->partition),
              changed->partition_epoch);
    } else if (const auto* accepted = event.as<BrokerRegistrationAccepted>()) {
        learn(event, EpochKind::kIsrMember, std::to_string(accepted->broker),
              accepted->broker_epoch);
    }
}

}  // namespace assize::checkers
