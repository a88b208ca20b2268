#include "checkers/properties/group/single_owner.h"

#include <fmt/format.h>

#include <algorithm>

#include "checkers/core/property_table.h"
#include "checkers/core/witness.h"
#include "checkers/properties/white_box_property.h"

namespace assize::checkers {

void SingleOwner::on_event(const Events& event) {
    if (const auto* assigned = event.as<model::PartitionAssigned>()) {
        on(*assigned, event);
    } else if (const auto* revoked = event.as<model::PartitionRevoked>()) {
        on(*revoked, event);
    } else if (const auto* ended = event.as<model::ConsumerRebalanceEnded>()) {
        on(*ended, event);
    } else if (const auto* removed = event.as<model::GroupMemberRemoved>()) {
        Group& group = groups_[std::string(removed->group)];
        group.ever_removed.emplace(removed->member);
        group.removed_by(process_of(event)).emplace(removed->member);
    } else if (const auto* loaded = event.as<model::CoordinatorLoaded>()) {
        on(*loaded, event);
    } else if (const auto* added = event.as<model::GroupMemberAdded>()) {
        Group& group = groups_[std::string(added->group)];
        group.removed_by(process_of(event)).erase(std::string(added->member));
    } else if (const auto* changed = event.as<model::GroupStateChanged>()) {
        on(*changed);
    } else if (const auto* stored = event.as<model::MemberAssigned>()) {
        note_coordinator(groups_[std::string(stored->group)], process_of(event),
                         stored->coordinator_epoch);
    } else if (const auto* leader = event.as<model::BecameLeader>()) {
        const auto log = partition_of(event);
        for (auto& [id, group] : groups_) {
            if (!log || trace_.name(*log) != group.log) continue;
            if (group.former_coordinators.contains(process_of(event)))
                note_coordinator(group, process_of(event), leader->leader_epoch.value());
        }
    } else if (const auto* created = event.as<model::TopicCreated>()) {
        on(*created);
    } else if (event.as<sim::ProcessDied>()) {
        on_process_died(event);
    }
}

void SingleOwner::on_view(const EventOf<sim::ProcessStarted, model::MessageSent>& event) {
    if (const auto* sent = event.as<model::MessageSent>()) {
        if (sent->error == "FENCED_INSTANCE_ID") was_instance_fenced_ = true;
        if (sent->api == "ConsumerGroupHeartbeat") of_consumer_protocol_.insert(process_of(event));
    } else if (event.as<sim::ProcessStarted>()) {
        of_consumer_protocol_.erase(process_of(event));
    }
}

/// Returns true if both consumers started so recently that neither session.timeout.ms nor
/// max.poll.interval.ms can have expired. We measure from the start of each process, because a
/// member's timers cannot start earlier. The last heartbeat would be unreliable, because the
/// response may have come from a coordinator that had already been replaced.
bool SingleOwner::are_within_timeouts(const std::string& one, const std::string& other,
                                      sim::Instant at) const {
    if (!of_consumer_protocol_.contains(one) && !of_consumer_protocol_.contains(other))
        return false;
    const auto is_within = [&](const std::string& name) {
        const ConsumerSetup* consumer = setup_.consumer(name);
        const auto& starts = box_.history().processes.find(name).starts;
        if (!consumer || !consumer->membership || starts.empty()) return false;
        const MembershipSetup& member = *consumer->membership;
        return at - starts.back() < std::min(member.session_timeout, member.max_poll_interval);
    };
    return is_within(one) && is_within(other);
}

std::string SingleOwner::process_of(const sim::Event& event) const {
    return event.emitter ? std::string(trace_.name(event.emitter->process)) : std::string();
}

void SingleOwner::on(const model::PartitionAssigned& payload, const sim::Event& event) {
    assigned_ += 1;
    const std::string consumer = process_of(event);
    const std::string group(payload.group);
    const std::string partition(payload.partition);
    sim::EventId& last =
        groups_[group].assignments.try_emplace({partition, consumer}, 0).first->second;
    groups_[group].partitions[partition].insert_or_assign(
        consumer, Owner{.member = std::string(payload.member),
                        .generation = payload.generation,
                        .assigned_at = event.id,
                        .assigned_before = std::exchange(last, event.id)});
    check(group, partition, consumer, event);
}

void SingleOwner::on(const model::PartitionRevoked& payload, const sim::Event& event) {
    groups_[std::string(payload.group)].partitions[std::string(payload.partition)].erase(
        process_of(event));
}

/// After a rebalance, updates the member id and the generation for each partition that the consumer
/// still owns.
void SingleOwner::on(const model::ConsumerRebalanceEnded& payload, const sim::Event& event) {
    const std::string consumer = process_of(event);
    const std::string group(payload.group);
    for (auto& [partition, owners] : groups_[group].partitions) {
        const auto owner = owners.find(consumer);
        if (owner == owners.end() || owner->second.generation == payload.generation) continue;
        owner->second.member = payload.member;
        owner->second.generation = payload.generation;
    }
}

/// Handles a change of the coordinator. The new coordinator's log may contain the removal of a
/// member that the previous coordinator still knew. We therefore treat every member that was ever
/// removed as removed again. This is safe, because the new coordinator reports its actual members
/// as added directly after this event.
void SingleOwner::on(const model::CoordinatorLoaded& payload, const sim::Event& event) {
    for (const sim::Subject& subject : event.about.subjects) {
        if (subject.kind != "group") continue;
        Group& group = groups_[std::string(trace_.name(subject.name))];
        note_coordinator(group, process_of(event), payload.coordinator_epoch);
        group.log = payload.partition;
        group.removed_by(process_of(event)) = group.ever_removed;
    }
}

/// The KIP-848 protocol assigns partitions by topic id. It therefore does not wait for the owners
/// of an earlier topic that had the same name.
void SingleOwner::on(const model::TopicCreated& event) {
    recreated_.on(event);
    for (auto& [id, group] : groups_) {
        if (group.is_classic) continue;
        group.last_with_old_topic[event.topic] = group.epoch;
        std::erase_if(group.partitions,
                      [&](const auto& each) { return topic_of(each.first) == event.topic; });
    }
}

/// A coordinator continues to assign the earlier topic until it learns of the new one.
void SingleOwner::on(const model::GroupStateChanged& event) {
    recreated_.on(event);
    Group& group = groups_[std::string(event.group)];
    group.is_classic = event.protocol != "consumer";
    if (group.is_classic) return;
    group.epoch = std::max(group.epoch, event.generation);
    for (const std::string& topic : recreated_.unnoticed_by(event.group))
        group.last_with_old_topic[topic] = group.epoch;
}

void SingleOwner::note_coordinator(Group& group, std::string process, std::int32_t epoch) {
    if (epoch >= group.coordinator_epoch) {
        group.coordinator_epoch = epoch;
        std::swap(group.coordinator, process);
    }
    if (process == group.coordinator) return;
    group.former_coordinators.try_emplace(std::move(process), group.removed);
    // A broker that is elected again before it learns that it was replaced does not load the log.
    // It keeps its state, in which the members that it removed are gone, even if its successor
    // did not have these removals in its log.
    // Source: Kafka, CoordinatorRuntime.scheduleLoadOperation.
    if (auto returned = group.former_coordinators.extract(group.coordinator))
        group.removed.merge(returned.mapped());
}

void SingleOwner::on_process_died(const sim::Event& event) {
    const std::string consumer = process_of(event);
    for (auto& [id, group] : groups_) {
        for (auto& [partition, owners] : group.partitions) owners.erase(consumer);
    }
}

void SingleOwner::check(const std::string& group_id, const std::string& partition,
                        const std::string& consumer, const sim::Event& event) {
    const Group& group = groups_[group_id];
    const Owners& owners = group.partitions.at(partition);
    const Owner& newest = owners.at(consumer);
    // A member can take a partition of the earlier topic after the new topic has been created.
    const auto last = group.last_with_old_topic.find(topic_of(partition));
    const auto has_old_topic = [&](const Owner& owner) {
        return last != group.last_with_old_topic.end() && owner.generation <= last->second;
    };
    for (const auto& [other, owner] : owners) {
        if (other == consumer) continue;
        if (owner.generation != newest.generation &&
            (has_old_topic(owner) || has_old_topic(newest)))
            continue;
        const bool has_zombie = group.removed.contains(owner.member) ||
                                group.removed.contains(newest.member) ||
                                (group.is_classic && owner.generation != newest.generation);
        if (has_zombie && !are_within_timeouts(other, consumer, event.at)) {
            zombies_ += 1;
            continue;
        }
        cases_.push_back(
            {group_id, partition, {other, owner}, {consumer, newest}, event.id, has_zombie});
    }
}

void SingleOwner::tell(PropertyVerdict& verdict, const Case& found) {
    const auto& [group, partition, one, other, event, is_by_timeouts] = found;
    verdict.summary = fmt::format("{} and {} both owned {} in group {}", one.first, other.first,
                                  partition, group);
    verdict.expected = fmt::format("one member of group {} that has {}", group, partition);
    verdict.observed =
        fmt::format("{} had it since generation {}, and {} got it in generation {}", one.first,
                    one.second.generation, other.first, other.second.generation);
    const auto [older, newer] =
        std::minmax(one.second.assigned_before, other.second.assigned_before);
    verdict.witness = {{older, "its claim, which the next step makes outdated"},
                       {newer, "its earlier claim"},
                       {one.second.assigned_at, one.first + " gets " + partition},
                       {event, "violated here"}};
    keep_few(verdict.witness);
    const std::int64_t generation = other.second.generation;
    verdict.subjects = {{"group", group, generation, generation + 1}};
}

Findings SingleOwner::finish(const RunState&) {
    Findings findings{.property = Property::kSingleOwner,
                      .was_tested = assigned_ > 0,
                      .exposure = {{"partitions_assigned", assigned_}, {"zombies", zombies_}}};
    for (const Case& each : cases_) {
        // A static member can be fenced before its timeouts expire. If that happened in this run,
        // the timeouts do not prove that both owners were members.
        if (each.is_by_timeouts && was_instance_fenced_) continue;
        findings.violations.push_back(
            {.anomaly = Anomaly::kTwoOwners,
             .scope = {.partition = each.partition,
                       .client = each.one.first,
                       .peer = each.other.first,
                       .group = each.group},
             .at = each.event,
             .describe = [&each](PropertyVerdict& verdict) { tell(verdict, each); }});
    }
    add_invariants(findings, box_);
    return findings;
}

}  // namespace assize::checkers
