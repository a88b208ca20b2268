#include "checkers/caveats/trackers/stale_assignments.h"

#include <algorithm>
#include <utility>

#include "checkers/core/field.h"
#include "checkers/core/witness.h"

namespace assize::checkers {

void StaleAssignments::on_event(const Events& event) {
    if (const auto* changed = event.as<model::GroupStateChanged>()) {
        Group& group = groups_[std::string(changed->group)];
        if (changed->coordinator_epoch < group.coordinator_epoch) return;
        group.coordinator_epoch = changed->coordinator_epoch;
        group.is_classic = changed->protocol == "classic";
        const bool was_upgraded = std::exchange(group.is_upgraded, !group.is_classic);
        if (was_upgraded && changed->to == "PreparingRebalance")
            group.downgraded_in = changed->generation;
        group.has_lost_rebalance = group.is_classic && changed->to == "Stable" &&
                                   changed->generation == group.downgraded_in;
        if (group.is_assigning) group.assigning_until = event.at;
        group.is_assigning = changed->to == "Assigning";
        group.is_stable = changed->to == "Stable";
        // Treat the partitions as handled only once the rebalance is past PreparingRebalance. If
        // the coordinator fails earlier, the next one does not know that a rebalance had started.
        if (!group.is_stable && changed->to != "PreparingRebalance") {
            group.present_at_return.clear();
            group.is_returning = false;
        }
    } else if (const auto* removed = event.as<model::GroupMemberRemoved>()) {
        if (removed->reason != model::MemberRemoval::kReplaced) return;
        Group& group = groups_[std::string(removed->group)];
        if (group.is_classic) group.present_at_return = partitions_;
        group.has_skipped_round = group.is_classic && group.assigned.size() < group.most_assigned;
        group.is_returning = group.is_classic;
    } else if (const auto* assigned = event.as<model::MemberAssigned>()) {
        on(*assigned);
    } else if (const auto* ended = event.as<model::ConsumerRebalanceEnded>()) {
        groups_[std::string(ended->group)].is_returning = false;
    } else if (const auto* deleted = event.as<model::TopicDeleted>()) {
        const auto is_deleted = [&](const std::string& each) {
            return topic_of(each) == deleted->topic;
        };
        std::erase_if(partitions_, is_deleted);
        for (auto& [id, group] : groups_) {
            std::erase_if(group.present_at_return, is_deleted);
            std::erase_if(group.never_assigned, is_deleted);
        }
    } else if (const auto* partition = event.as<model::PartitionChanged>()) {
        if (partition->topic.starts_with("__")) return;
        const std::string label = label_in(*partition);
        partitions_.insert(label);
        if (partition->partition_epoch != 0) return;
        for (auto& [id, group] : groups_) {
            group.never_assigned.insert(label);
            if (group.is_returning) group.present_at_return.insert(label);
        }
    }
}

void StaleAssignments::on(const model::MemberAssigned& event) {
    Group& group = groups_[std::string(event.group)];
    if (event.coordinator_epoch < group.coordinator_epoch) return;
    if (!group.never_assigned.empty()) {
        for (const std::string& each : names_in(event.partitions)) group.never_assigned.erase(each);
    }
    if (!group.is_classic) return;
    if (std::exchange(group.assigned_by, event.coordinator_epoch) != event.coordinator_epoch) {
        group.assigned.clear();
    }
    if (event.generation != group.assigned_in) {
        group.assigned_in = event.generation;
        group.assigned.clear();
        group.has_skipped_round = false;
    }
    group.assigned.merge(names_in(event.partitions));
    group.most_assigned = std::max(group.most_assigned, group.assigned.size());
}

StaleAssignments::Group StaleAssignments::of(std::string_view group) const {
    return sim::value_or(groups_, group, Group());
}

}  // namespace assize::checkers
