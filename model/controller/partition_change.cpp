#include "model/controller/partition_change.h"

#include <algorithm>

#include "model/planted_bug_list.h"

namespace assize::model::controller {

using metadata::contains;
using metadata::LeaderRecoveryState;

namespace {

constexpr std::int32_t kNoLeader = -1;
constexpr std::int32_t kLeaderAsBefore = -2;

std::int32_t to_wire(std::optional<BrokerId> leader) {
    return leader ? leader->value() : kNoLeader;
}

bool has_elr(const ClusterView& view) {
    return view.elr_enabled() && view.config.bug != PlantedBug::kNoEligibleLeaderReplicas;
}

bool is_no_op(const wire::PartitionChangeRecord& record) {
    wire::PartitionChangeRecord nothing{.partition_id = record.partition_id,
                                        .topic_id = record.topic_id};
    return record == nothing;
}

}  // namespace

bool Liveness::may_lead(const PartitionRegistration& partition, BrokerId broker) const {
    if (broker == leaving) return false;
    const BrokerRegistration* registration = image.broker(broker);
    if (!registration) return false;
    if (broker != coming && !registration->is_active()) return false;
    return !contains(partition.replicas, broker) ||
           registration->has_online(partition.directory_of(broker));
}

Uuid default_directory(const MetadataImage& image, BrokerId broker) {
    const BrokerRegistration* registration = image.broker(broker);
    if (!registration || registration->directories.size() != 1) {
        return metadata::kDirectoryUnassigned;
    }
    return registration->directories.front();
}

PartitionChangeBuilder::PartitionChangeBuilder(const ClusterView& view,
                                               const PartitionRef& partition, Liveness liveness,
                                               std::int32_t min_isr)
    : isr(partition.registration.isr),
      replicas(partition.registration.replicas),
      adding(partition.registration.adding),
      removing(partition.registration.removing),
      leader_recovery_state(partition.registration.leader_recovery_state),
      view_(view),
      before_(partition.registration),
      liveness_(liveness),
      min_isr_(min_isr),
      elr_(partition.registration.elr) {
    record_.topic_id = partition.topic.id;
    record_.partition_id = partition.index;
}

std::optional<wire::PartitionChangeRecord> PartitionChangeBuilder::build() {
    wire::PartitionChangeRecord record = record_;
    complete_reassignment();
    settle_elr();
    elect_into(record);
    // Without ELRs, the last replica stays in the ISR, to record which one has all records.
    if (!record.isr && isr != before_.isr && (!isr.empty() || has_elr(view_))) {
        record.isr = metadata::to_wire(isr);
    }
    bump_leader_epoch_if_replicas_left(record);
    write_elr(record);
    write_assignment(record);
    if (record.leader_recovery_state < 0 &&
        leader_recovery_state != before_.leader_recovery_state) {
        record.leader_recovery_state = static_cast<std::int8_t>(leader_recovery_state);
    }
    if (is_no_op(record)) return std::nullopt;
    return record;
}

// A reassignment is complete when all added replicas are in sync; if it removes more than it adds,
// when all remaining ones are.
// Source: PartitionReassignmentReplicas.maybeCompleteReassignment.
void PartitionChangeBuilder::complete_reassignment() {
    if (adding.empty() && removing.empty()) return;
    const BrokerIds remaining = metadata::without(replicas, removing);
    const BrokerIds in_sync = metadata::without(isr, removing);
    if (remaining.empty() || in_sync.empty() || !metadata::is_subset(adding, in_sync)) return;
    if (adding.size() < removing.size() && !metadata::is_subset(remaining, in_sync)) return;
    replicas = remaining;
    isr = in_sync;
    adding.clear();
    removing.clear();
}

std::size_t PartitionChangeBuilder::effective_min_isr() const {
    return std::min(static_cast<std::size_t>(min_isr_), replicas.size());
}

// Kafka lets a broker stay in the ELR, or enter it, even if it is no longer a replica.
// Source: PartitionChangeBuilder.maybePopulateTargetElr;
// docs/findings/removed-replica-stays-eligible.md. Departs: Kafka limits the minimum by the number
// of replicas of partition 0 before the change.
void PartitionChangeBuilder::settle_elr() {
    if (!has_elr(view_) || isr.size() >= effective_min_isr()) {
        elr_.clear();
        return;
    }
    if (view_.config.bug == PlantedBug::kElrForgetsMembers) elr_.clear();
    const BrokerIds candidates = metadata::joined(elr_, before_.isr);
    elr_.clear();
    for (BrokerId broker : candidates) {
        if (contains(isr, broker) || contains(unclean_shutdown, broker)) continue;
        elr_.push_back(broker);
    }
    std::sort(elr_.begin(), elr_.end());
}

bool PartitionChangeBuilder::is_valid_leader(BrokerId broker) const {
    const bool eligible =
        contains(isr, broker) ||
        (view_.config.bug == PlantedBug::kElectOutsideIsr && contains(replicas, broker)) ||
        (has_elr(view_) && isr.empty() && contains(elr_, broker));
    return eligible && liveness_.may_lead(before_, broker);
}

bool PartitionChangeBuilder::is_last_known_leader_electable() const {
    const BrokerIds& known = before_.last_known_elr;
    return has_elr(view_) && isr.empty() && elr_.empty() && known.size() == 1 &&
           contains(replicas, known.front()) && liveness_.may_lead(before_, known.front());
}

PartitionChangeBuilder::Elected PartitionChangeBuilder::elect() const {
    if (election == Election::kPreferred && !replicas.empty() &&
        is_valid_leader(replicas.front())) {
        return {replicas.front()};
    }
    if (before_.leader && is_valid_leader(*before_.leader)) return {before_.leader};
    for (BrokerId broker : replicas) {
        if (is_valid_leader(broker)) return {broker};
    }
    if (is_last_known_leader_electable()) return {before_.last_known_elr.front(), true};
    if (election == Election::kUnclean) {
        for (BrokerId broker : replicas) {
            if (liveness_.may_lead(before_, broker)) return {broker, true};
        }
    }
    return {std::nullopt};
}

void PartitionChangeBuilder::elect_into(wire::PartitionChangeRecord& record) {
    const Elected elected = elect();
    if (elected.leader == before_.leader) return;
    record.leader = to_wire(elected.leader);
    if (!elected.leader || contains(isr, *elected.leader)) return;

    // The leader is from the ELR or elected uncleanly: no other replica is known to have its
    // records.
    isr = {*elected.leader};
    record.isr = metadata::to_wire(isr);
    std::erase(elr_, *elected.leader);
    // After an unclean election the others may have records that the leader lacks.
    if (elected.unclean || isr.size() >= effective_min_isr()) elr_.clear();
    if (elected.unclean) leader_recovery_state = LeaderRecoveryState::kRecovering;
}

// A removed replica must not be accepted by this leader any more (KAFKA-14139).
void PartitionChangeBuilder::bump_leader_epoch_if_replicas_left(
    wire::PartitionChangeRecord& record) const {
    if (record.leader != kLeaderAsBefore) return;
    if (metadata::is_subset(before_.replicas, replicas)) return;
    record.leader = to_wire(before_.leader);
}

void PartitionChangeBuilder::write_elr(wire::PartitionChangeRecord& record) const {
    if (elr_ != before_.elr) record.eligible_leader_replicas = metadata::to_wire(elr_);
    if (!has_elr(view_) || record.leader == kLeaderAsBefore) return;

    // The last known leader is stored when a partition loses its leader, and cleared when it has a
    // new one.
    const bool has_leader = record.leader != kNoLeader;
    if (has_leader && !before_.last_known_elr.empty()) record.last_known_elr.emplace();
    if (!has_leader && before_.leader && before_.last_known_elr.empty()) {
        record.last_known_elr = {before_.leader->value()};
    }
}

void PartitionChangeBuilder::write_assignment(wire::PartitionChangeRecord& record) const {
    if (replicas != before_.replicas) {
        record.replicas = metadata::to_wire(replicas);
        record.directories.emplace();
        for (BrokerId broker : replicas) {
            record.directories->push_back(contains(before_.replicas, broker)
                                              ? before_.directory_of(broker)
                                              : default_directory(view_.image, broker));
        }
    }
    if (adding != before_.adding) record.adding_replicas = metadata::to_wire(adding);
    if (removing != before_.removing) record.removing_replicas = metadata::to_wire(removing);
}

}  // namespace assize::model::controller
