#include "checkers/caveats/trackers/withdrawals.h"

#include <utility>

#include "checkers/core/field.h"
#include "checkers/invariants/group/group_checker.h"

namespace assize::checkers {

void Withdrawals::on_event(const Events& event) {
    if (!event.emitter) return;
    const auto process = [&] { return std::string(run_.trace().name(event.emitter->process)); };
    if (const auto* received = event.as<model::MessageReceived>()) {
        if (received->side == model::MessageSide::kRequest ||
            received->api != "ConsumerGroupHeartbeat")
            return;
        for (auto& [id, group] : groups_) {
            const auto known = group.consumers.find(process());
            if (known != group.consumers.end()) known->second.unreported.clear();
        }
    } else if (const auto* omitted = event.as<model::PartitionUnreported>()) {
        groups_[std::string(omitted->group)].consumers[process()].unreported.emplace(
            omitted->partition);
    } else if (const auto* stored = event.as<model::MemberAssigned>()) {
        on(*stored, event.id);
    } else if (const auto* assigned = event.as<model::PartitionAssigned>()) {
        on(*assigned, process(), event.id);
    } else if (const auto* revoked = event.as<model::PartitionRevoked>()) {
        release(process(), revoked->partition, event.id);
    } else if (const auto* ended = event.as<model::ConsumerRebalanceEnded>()) {
        Consumer& consumer = groups_[std::string(ended->group)].consumers[process()];
        consumer.member = ended->member;
        if (std::exchange(consumer.generation, ended->generation) != ended->generation)
            consumer.has_missed_downgrade = false;
    } else if (const auto* changed = event.as<model::GroupStateChanged>()) {
        Group& group = groups_[std::string(changed->group)];
        const bool was_classic = std::exchange(group.is_classic, changed->protocol != "consumer");
        group.is_dead = changed->to == "Dead";
        if (changed->from == "CompletingRebalance" && changed->to == "PreparingRebalance")
            group.has_cleared_assignments = true;
        if (!group.is_classic || changed->to == "Stable" || changed->to == "Empty")
            group.has_cleared_assignments = false;
        if (was_classic || !group.is_classic) return;
        for (auto& [name, consumer] : group.consumers) {
            if (consumer.generation < changed->generation) consumer.has_missed_downgrade = true;
        }
    } else if (event.as<sim::ProcessDied>()) {
        release(process(), "", event.id);
    }
}

void Withdrawals::on(const model::PartitionAssigned& payload, const std::string& consumer,
                     sim::EventId event) {
    const std::string id(payload.group), partition(payload.partition);
    Group& group = groups_[id];
    Consumer& known = group.consumers[consumer];
    known.member = payload.member;
    known.generation = payload.generation;
    if (known.owned.empty()) known.stored_at = event;
    known.owned.insert(partition);
    if (group.not_taken[known.member].erase(partition) > 0) {
        all_.push_back({Reason::kNotTakenYet, id, partition, consumer, event});
    }
}

void Withdrawals::on(const model::MemberAssigned& payload, sim::EventId event) {
    const std::string id(payload.group), member(payload.member);
    Group& group = groups_[id];
    if (payload.coordinator_epoch < group.coordinator_epoch) return;
    group.coordinator_epoch = payload.coordinator_epoch;
    const Partitions now = names_in(payload.partitions);
    Partitions before = std::exchange(group.stored[member], now);
    for (auto& [name, consumer] : group.consumers) {
        if (consumer.member != member) continue;
        const bool is_late = heartbeats_.last_of(run_.processes().find(name).host) >
                             std::exchange(consumer.stored_at, event);
        const bool has_left = payload.generation == kEpochOfAbsentStaticMember;
        const Reason reason = has_left  ? Reason::kStaticMemberLeft
                              : is_late ? Reason::kLateHeartbeat
                                        : Reason::kDowngrade;
        for (const std::string& partition : consumer.owned) {
            before.erase(partition);
            const bool is_withdrawn =
                !now.contains(partition) && (is_late || consumer.has_missed_downgrade);
            if (has_left || is_withdrawn) {
                all_.push_back({reason, id, partition, name, event});
            } else if (now.empty() && group.is_dead && group.has_cleared_assignments) {
                all_.push_back({Reason::kUpgrade, id, partition, name, event});
            } else if (!now.contains(partition) && consumer.unreported.contains(partition)) {
                all_.push_back({Reason::kNotTakenYet, id, partition, name, event});
            }
        }
    }
    Partitions& not_taken = group.not_taken[member];
    if (!group.is_classic) not_taken.merge(before);
    for (const std::string& partition : now) not_taken.erase(partition);
}

void Withdrawals::release(const std::string& consumer, std::string_view partition,
                          sim::EventId event) {
    const auto is_meant = [&](const std::string& each) {
        return partition.empty() || each == partition;
    };
    for (auto& [id, group] : groups_) {
        const auto known = group.consumers.find(consumer);
        if (known != group.consumers.end()) std::erase_if(known->second.owned, is_meant);
    }
    for (Withdrawal& each : all_) {
        if (each.until.value() == 0 && each.consumer == consumer && is_meant(each.partition))
            each.until = event;
    }
}

bool Withdrawals::has_stored_assignment(const std::string& group,
                                        const std::string& consumer) const {
    const auto known = groups_.find(group);
    if (known == groups_.end()) return false;
    const auto own = known->second.consumers.find(consumer);
    if (own == known->second.consumers.end()) return false;
    const auto stored = known->second.stored.find(own->second.member);
    return stored != known->second.stored.end() && stored->second == own->second.owned;
}

}  // namespace assize::checkers
