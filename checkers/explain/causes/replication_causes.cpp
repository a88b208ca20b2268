#include "checkers/explain/causes/replication_causes.h"

#include <fmt/format.h>

#include <algorithm>
#include <string_view>
#include <utility>

#include "checkers/core/witness.h"

namespace assize::checkers {

void ReplicationCauses::on_event(const Events& event) {
    if (!event.emitter) return;
    if (const auto* sent = event.as<model::MessageSent>()) {
        if (sent->error != "OFFSET_OUT_OF_RANGE") return;
        out_of_range_.insert_or_assign(sent->peer, OutOfRange{event.emitter->process, event.id});
        return;
    }
    if (const auto* changed = event.as<model::PartitionChanged>()) return on(*changed, event.id);
    if (const auto* deleted = event.as<model::TopicDeleted>()) {
        for (auto& [name, partition] : partitions_) {
            if (topic_of(name) == deleted->topic) partition.replicas.clear();
        }
        return;
    }
    if (const auto* set = event.as<model::ConsumerPositionSet>()) {
        return on(*set, event.emitter->process);
    }
    const auto name = partition_of(event);
    if (!name) return;
    if (by_name_.size() <= name->value()) by_name_.resize(name->value() + 1);
    Partition*& partition = by_name_[name->value()];
    if (!partition) partition = &find(trace_.name(*name));
    on_role(event, *partition);
    on_log(event, *partition);
}

ReplicationCauses::Partition& ReplicationCauses::find(std::string_view name) {
    return partitions_.try_emplace(std::string(name), Partition{std::string(name)}).first->second;
}

void ReplicationCauses::on_role(const Events& event, Partition& partition) {
    if (const auto* fetched = event.as<model::FollowerStateUpdated>()) {
        on(*fetched, event.id, partition);
    } else if (const auto* proposed = event.as<model::IsrChangeProposed>()) {
        on(*proposed, event.id, partition);
    } else if (const auto* committed = event.as<model::IsrCommitted>()) {
        partition.replicas[committed->broker.value()].leaving.clear();
    } else if (const auto* reverted = event.as<model::IsrChangeReverted>()) {
        partition.replicas[reverted->broker.value()].leaving.clear();
    } else if (const auto* moved = event.as<model::HighWatermarkMoved>()) {
        on(*moved, event.id, partition);
    } else if (const auto* leader = event.as<model::BecameLeader>()) {
        Replica& replica = partition.replicas[leader->broker.value()];
        replica.follows = false;
        replica.leaving.clear();
    } else if (const auto* follower = event.as<model::BecameFollower>()) {
        Replica& replica = partition.replicas[follower->broker.value()];
        replica.process = event.emitter->process;
        replica.leader_epoch = follower->leader_epoch.value();
        replica.follows = true;
        replica.fetched_in = -1;
    }
}

void ReplicationCauses::on_log(const Events& event, Partition& partition) {
    const auto restart = [&](Replica& replica) {
        replica.process = event.emitter->process;
        const auto& drops = shadows_.events_of(partition.name).drops;
        if (drops.empty() || drops.back().event != event.id) return;
        replica.shortened = WitnessStep{event.id, "has lost records", StepKind::kLogShortened};
        replica.has_truncated = false;
    };
    if (const auto* appended = event.as<model::BatchAppended>()) {
        partition.replicas[appended->broker].shortened.reset();
    } else if (const auto* decided = event.as<model::TruncationDecided>()) {
        on(*decided, event.id, partition);
    } else if (const auto* truncated = event.as<model::LogTruncated>()) {
        on(*truncated, event.id, partition);
    } else if (const auto* loaded = event.as<model::LogLoaded>()) {
        restart(partition.replicas[loaded->broker]);
    } else if (const auto* created = event.as<model::LogCreated>()) {
        restart(partition.replicas[created->broker]);
    }
}

/// Records a cause if the leader counts a fetch from an older leader epoch, or from a follower
/// whose log differs. Only the follower's first fetch in each leader epoch is checked.
void ReplicationCauses::on(const model::FollowerStateUpdated& payload, sim::EventId event,
                           Partition& partition) {
    const std::int32_t id = payload.follower.value(), epoch = payload.leader_epoch.value();
    partition.replicas[payload.broker.value()].fetched[id] = payload.end_offset.value();
    Replica& follower = partition.replicas[id];
    if (!follower.follows || follower.leader_epoch > epoch) return;
    if (std::exchange(follower.fetched_in, epoch) == epoch) return;
    const EpochRuns& of_leader = shadows_.log_of(partition.name, payload.broker);
    const EpochRuns& of_follower = shadows_.log_of(partition.name, payload.follower);
    if (follower.leader_epoch < epoch) {
        partition.causes.push_back(
            {.steps = {{event, fmt::format("a fetch of epoch {} is served in epoch {}",
                                           follower.leader_epoch, epoch)}}});
    } else if (of_leader.first_conflict_with(of_follower, payload.end_offset.value())) {
        partition.causes.push_back(
            {.steps = {{event, "the logs differ, but nothing is truncated"}}});
    }
}

void ReplicationCauses::on(const model::IsrChangeProposed& payload, sim::EventId event,
                           Partition& partition) {
    Replica& leader = partition.replicas[payload.broker.value()];
    leader.shrinks_since = event;
    leader.leaving.clear();
    for (const model::BrokerId member : payload.isr) {
        if (!sim::contains(payload.proposed, member)) leader.leaving.push_back(member.value());
    }
    if (!payload.joining || !payload.joining_broker_epoch) return;
    Replica& joining = partition.replicas[payload.joining->value()];
    joining.proposed_at = event;
    joining.proposed_as = payload.joining_broker_epoch->value();
    joining.proposed_in = payload.partition_epoch.value();
}

void ReplicationCauses::on(const model::HighWatermarkMoved& payload, sim::EventId event,
                           Partition& partition) {
    if (payload.reason != model::HighWatermarkReason::kLeader) return;
    Replica& leader = partition.replicas[payload.broker];
    const auto passed = std::ranges::find_if(
        leader.leaving, [&](std::int32_t member) { return leader.fetched[member] < payload.to; });
    if (passed == leader.leaving.end()) return;
    partition.causes.push_back(
        {.steps = {{leader.shrinks_since, "not confirmed by the controller yet"},
                   {event, fmt::format("does not wait for broker {}", *passed)}}});
    leader.leaving.clear();  // Record only one cause for each request.
}

void ReplicationCauses::on(const model::TruncationDecided& payload, sim::EventId event,
                           Partition& partition) {
    if (payload.cause != "unknown_epoch" || payload.to != payload.high_watermark ||
        payload.to >= payload.log_end)
        return;
    const WitnessStep step{event, "truncates to its own high watermark"};
    Replica& replica = partition.replicas[payload.broker.value()];
    replica.shortened = step;
    replica.has_truncated = true;
    partition.causes.push_back({.steps = {step}, .kind = CausalEvent::Kind::kTruncation});
}

void ReplicationCauses::on(const model::LogTruncated& payload, sim::EventId event,
                           Partition& partition) {
    const Replica& replica = partition.replicas[payload.broker];
    if (!replica.shortened || !replica.has_truncated) return;
    CausalEvent& last = partition.causes.back();
    if (last.effect == replica.shortened->event) last.effect = event;
}

void ReplicationCauses::on(const model::PartitionChanged& payload, sim::EventId event) {
    Partition& partition = find(fmt::format("{}-{}", payload.topic, payload.partition));
    for (std::size_t i = 0; i < payload.isr_broker_epochs.size(); ++i) {
        const Replica& member = partition.replicas[payload.isr[i]];
        const bool joins = payload.reason == "alter_partition" &&
                           payload.partition_epoch == member.proposed_in + 1;
        if (!joins || payload.isr_broker_epochs[i] <= member.proposed_as) continue;
        partition.causes.push_back(
            {.steps = {
                 {member.proposed_at, fmt::format("for broker epoch {}", member.proposed_as)},
                 {event, fmt::format("accepted, but broker {} has restarted", payload.isr[i])}}});
    }
    if (!payload.leader_elected || !payload.leader) return;
    Replica& leader = partition.replicas[*payload.leader];
    const auto shortened = std::exchange(leader.shortened, std::nullopt);
    if (!shortened) return;
    using enum CausalEvent::Kind;
    partition.causes.push_back(
        {.steps = {*shortened, {event, "elected with that log", StepKind::kElectedWithShortLog}},
         .kind = leader.has_truncated ? kElectionAfterTruncation : kOther});
}

void ReplicationCauses::on(const model::ConsumerPositionSet& event, sim::ProcessId consumer) {
    if (event.reason != model::PositionReason::kReset || !event.position_before) return;
    const auto* response = sim::lookup(out_of_range_, processes_.find(consumer).host);
    if (!response) return;
    Partition& partition = find(event.partition);
    for (const auto& [broker, replica] : partition.replicas) {
        if (!replica.follows || replica.process != response->sender) continue;
        partition.causes.push_back(
            {.steps = {{response->event, fmt::format("serves the fetch as a follower of epoch {}",
                                                     replica.leader_epoch)}}});
    }
}

std::span<const CausalEvent> ReplicationCauses::about(const std::vector<SubjectRange>& subjects,
                                                      sim::EventId impact) const {
    for (const SubjectRange& subject : subjects) {
        const auto found = partitions_.find(subject.name);
        if (found == partitions_.end()) continue;
        std::span<const CausalEvent> causes = found->second.causes;
        for (const sim::EventId deletion : shadows_.deletions_named(topic_of(subject.name))) {
            if (deletion >= impact) break;
            causes = {std::ranges::upper_bound(causes, deletion, {}, &CausalEvent::effect),
                      causes.end()};
        }
        if (!causes.empty()) return causes;
    }
    return {};
}

}  // namespace assize::checkers
