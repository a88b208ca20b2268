#include "checkers/invariants/replication/replication_checker.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "checkers/invariants/invariant_table.h"

namespace assize::checkers {

using namespace model;

namespace {

std::set<std::int32_t> numbers_of(const std::vector<BrokerId>& brokers) {
    std::set<std::int32_t> numbers;
    for (const BrokerId broker : brokers) numbers.insert(broker.value());
    return numbers;
}

}  // namespace

void ReplicationChecker::on_event(const Events& event) {
    with_partition<BatchAppended, HighWatermarkMoved, FollowerStateUpdated, ProduceCommitted,
                   BecameLeader, BecameFollower, ReplicaStopped, IsrChangeProposed, IsrCommitted,
                   IsrChangeReverted, FetcherStarted, FetcherStopped, ProduceFailed, LogTruncated,
                   LogRestarted, MinIsrChanged, FollowerReadServed>(
        shadows_, event, [&](const auto& payload, PartitionShadow& partition) {
            on(payload, {partition, ghost_of(partition), BrokerId(payload.broker).value()});
        });
    if (const auto* registered = event.as<BrokerRegistered>()) {
        registered_at_[registered->broker] = event.id.value();
        registered_as_[registered->broker] = registered->epoch;
    }
}

ReplicationChecker::Ghost& ReplicationChecker::ghost_of(const PartitionShadow& partition) {
    if (partition.number >= ghosts_.size()) ghosts_.resize(partition.number + 1);
    return ghosts_[partition.number];
}

ReplicationChecker::Replica& ReplicationChecker::replica_of(const ReplicaRef& replica_ref) {
    Replica& replica = replica_ref.ghost.replicas[replica_ref.broker];
    if (sim::EventId(replica.since) < processes_.node(BrokerId(replica_ref.broker)).died_at)
        replica = Replica();
    return replica;
}

void ReplicationChecker::violate(Invariant invariant, const ReplicaRef& replica_ref,
                                 std::string expected, std::string observed,
                                 std::vector<sim::EventId> witnesses,
                                 std::vector<WitnessStep> causes) {
    violations_.add(
        invariant, about_replica(replica_ref.partition.label, BrokerId(replica_ref.broker)),
        std::move(expected), std::move(observed), std::move(witnesses), std::move(causes));
}

void ReplicationChecker::on_in_force(PartitionShadow& partition, LossOracle::PartitionState state) {
    const LossOracle::PartitionState* old = losses_.in_force(partition);
    const auto with_elr = old && !old->elr.empty() ? std::optional(*old) : std::nullopt;
    Ghost& ghost = ghost_of(partition);
    ghost.ever_leaving.insert(state.leaving.begin(), state.leaving.end());
    losses_.on_in_force(partition, std::move(state));
    if (with_elr) check_elr(partition, *with_elr);
    for (auto& [broker, replica] : ghost.replicas) {
        check_maximal({partition, ghost, broker}, replica);
    }
}

/// Checks that the controller does not remove a replica that still belongs in the ELR. The loss
/// oracle covers the other error, in which the controller never adds the replica to the ELR.
void ReplicationChecker::check_elr(const PartitionShadow& partition,
                                   const LossOracle::PartitionState& before) {
    const LossOracle::PartitionState& now = *losses_.in_force(partition);
    for (const std::int32_t broker : losses_.required_elr(partition)) {
        if (!before.elr.contains(broker) || now.elr.contains(broker)) continue;
        violations_.add(Invariant::kReplicaStaysInElr, about_partition(partition.label),
                        fmt::format("broker {} to stay in the ELR", broker),
                        fmt::format("ISR [{}] and ELR [{}]", fmt::join(now.isr, ", "),
                                    fmt::join(now.elr, ", ")),
                        {},
                        {{before.decided_at, "the replica is in the ELR"},
                         {now.decided_at, "the controller drops it"}});
    }
}

// --- Roles ---------------------------------------------------------------------------------

void ReplicationChecker::check_leader_of_epoch(const ReplicaRef& replica_ref, std::int32_t epoch,
                                               std::optional<std::int32_t> leader) {
    const auto [known, is_new] = replica_ref.ghost.leaders.try_emplace(
        epoch, Known{.leader = leader, .said_at = violations_.event()});
    if (is_new || known->second.leader == leader) return;
    const auto text = [](std::optional<std::int32_t> broker) {
        return broker ? fmt::format("broker {}", *broker) : std::string("no broker");
    };
    violate(Invariant::kOneLeaderPerEpoch, replica_ref,
            fmt::format("{} to lead in epoch {}", text(known->second.leader), epoch), text(leader),
            {known->second.said_at});
}

void ReplicationChecker::check_epoch_goes_up(const ReplicaRef& replica_ref, const Replica& replica,
                                             std::int32_t epoch) {
    if (epoch < replica.epoch) {
        violate(Invariant::kPartitionEpochsIncrease, replica_ref,
                fmt::format("an epoch of at least {}", replica.epoch), fmt::format("{}", epoch),
                {sim::EventId(replica.since)});
    }
}

void ReplicationChecker::on(const BecameLeader& event, ReplicaRef replica_ref) {
    const std::int32_t epoch = event.leader_epoch.value();
    Replica& replica = replica_of(replica_ref);
    check_leader_of_epoch(replica_ref, epoch, replica_ref.broker);
    check_epoch_goes_up(replica_ref, replica, epoch);
    const bool is_overlooked = losses_.may_lead_tainted(replica_ref.partition, replica_ref.broker);
    if (epoch > replica_ref.ghost.latest_epoch) {
        check_new_leader(replica_ref, epoch);
        replica_ref.ghost.latest_epoch = epoch;
        replica_ref.ghost.latest_leader = replica_ref.broker;
    } else if (replica.role == Role::kNone &&
               (is_overlooked || losses_.is_loss_legal(replica_ref.partition))) {
        // A restarted broker is leading in an old epoch, for one of three reasons. The controllers
        // lost their log, or they did not notice the restart, or the broker has not applied the
        // newest metadata yet. If the broker is missing committed records, check it as a new
        // leader, unless it has been replaced.
        const LossOracle::PartitionState* in_force = losses_.in_force(replica_ref.partition);
        const bool is_replaced = in_force && in_force->leader_epoch > epoch &&
                                 !(is_overlooked && in_force->leader == replica_ref.broker);
        if (!is_replaced &&
            losses_.first_committed_missing(replica_ref.partition, replica_ref.broker)) {
            check_new_leader(replica_ref, replica_ref.ghost.latest_epoch + 1);
        }
    }
    const ReplicaShadow& shadow = replica_ref.log();
    replica_ref.partition.leaders.insert_or_assign(event.leader_epoch, event.broker);
    replica = Replica{.role = Role::kLeader,
                      .since = violations_.event().value(),
                      .epoch = epoch,
                      .min_isr = event.min_isr,
                      .high_watermark = shadow.high_watermark.value(),
                      .fetches_from = replica.fetches_from,
                      .fetches_since = replica.fetches_since};
    set_isr(replica_ref, replica, numbers_of(event.isr));
    // Note the ISR members that are no longer assigned to the partition, because the leader need
    // not wait for them. With ZooKeeper, the controller ends a reassignment in two steps. It first
    // sends the new replica list to the leader, and then shrinks the ISR.
    // Source: Kafka 3.9, KafkaController.onPartitionReassignment.
    for (const std::int32_t broker : replica_ref.ghost.ever_leaving) {
        if (replica.isr.contains(broker) && !sim::contains(event.replicas, BrokerId(broker)))
            replica.unassigned.insert(broker);
    }
    replica_ref.ghost.high_watermark_max =
        std::max(replica_ref.ghost.high_watermark_max, shadow.high_watermark.value());
    check_maximal(replica_ref, replica);
}

/// Checks that a new leader has all committed records, unless the loss is allowed.
void ReplicationChecker::check_new_leader(const ReplicaRef& replica_ref, std::int32_t epoch) {
    const EpochRuns committed = losses_.committed(replica_ref.partition);
    const auto loss = losses_.on_new_leader(replica_ref.partition, replica_ref.broker, epoch,
                                            violations_.event());
    if (!loss || loss->cause != Loss::Cause::kNone) return;
    const ReplicaShadow& shadow = replica_ref.log();
    const bool is_short = shadow.end.value() <= loss->begin;
    violate(is_short ? Invariant::kNewLeaderHasCommitted : Invariant::kCommittedNeverChanges,
            replica_ref,
            fmt::format("offset {} of epoch {}, committed up to {}", loss->begin,
                        committed.epoch_at(loss->begin).value_or(-1), loss->end),
            is_short ? fmt::format("a new leader whose log ends at {}", shadow.end.value())
                     : fmt::format("a new leader with epoch {} there",
                                   shadow.runs.epoch_at(loss->begin).value_or(-1)),
            {shadow.lost_at});
}

/// Stores the ISR. If the replica is the latest leader, also passes the ISR to the loss oracle.
void ReplicationChecker::set_isr(const ReplicaRef& replica_ref, Replica& replica, Brokers isr) {
    replica.maximal = isr;
    replica.isr = std::move(isr);
    if (replica_ref.broker == replica_ref.ghost.latest_leader) {
        losses_.on_leader_isr(replica_ref.partition, replica.isr);
    }
}

void ReplicationChecker::on(const BecameFollower& event, ReplicaRef replica_ref) {
    const std::int32_t epoch = event.leader_epoch.value();
    Replica& replica = replica_of(replica_ref);
    std::optional<std::int32_t> leader;
    if (event.leader) leader = event.leader->value();
    check_leader_of_epoch(replica_ref, epoch, leader);
    check_epoch_goes_up(replica_ref, replica, epoch);
    if (replica.role == Role::kLeader && replica.epoch == epoch) {
        violate(Invariant::kOneLeaderPerEpoch, replica_ref,
                fmt::format("to lead in epoch {} to its end", epoch), "follows in that epoch",
                {sim::EventId(replica.since)});
    }
    replica.role = Role::kFollower;
    replica.epoch = epoch;
    replica.since = violations_.event().value();
}

void ReplicationChecker::on(const ReplicaStopped&, ReplicaRef replica_ref) {
    Replica& replica = replica_of(replica_ref);
    replica.role = Role::kNone;
    replica.since = violations_.event().value();
}

void ReplicationChecker::on(const FetcherStarted& event, ReplicaRef replica_ref) {
    Replica& replica = replica_of(replica_ref);
    const std::int32_t leader = event.leader.value();
    if (replica.fetches_from) {
        violate(Invariant::kFollowsCommittedMetadata, replica_ref,
                fmt::format("to fetch from {} alone", *replica.fetches_from),
                fmt::format("fetches from {} too", leader), {sim::EventId(replica.fetches_since)});
    }
    replica.fetches_from = leader;
    replica.fetches_since = violations_.event().value();
    replica.since = std::max(replica.since, replica.fetches_since);
}

void ReplicationChecker::on(const FetcherStopped&, ReplicaRef replica_ref) {
    replica_of(replica_ref).fetches_from.reset();
}

// --- Leaders -------------------------------------------------------------------------------

void ReplicationChecker::on(const BatchAppended& event, ReplicaRef replica_ref) {
    if (event.origin != AppendedBy::kClient && event.origin != AppendedBy::kCoordinator) return;
    const auto known = replica_ref.ghost.leaders.find(event.leader_epoch);
    if (known != replica_ref.ghost.leaders.end() && known->second.leader != replica_ref.broker) {
        violate(Invariant::kOneLeaderPerEpoch, replica_ref,
                fmt::format("only the leader of epoch {} to append in it", event.leader_epoch),
                fmt::format("a batch at {}", event.base), {known->second.said_at});
    }
}

void ReplicationChecker::on(const HighWatermarkMoved& event, ReplicaRef replica_ref) {
    Ghost& ghost = replica_ref.ghost;
    Replica& replica = replica_of(replica_ref);
    if (event.reason == HighWatermarkReason::kFollower) {
        if (ghost.high_watermark_max >= 0 && event.to > ghost.high_watermark_max) {
            violate(Invariant::kIsrReachesHighWatermark, replica_ref,
                    fmt::format("at most {}, the highest of any leader", ghost.high_watermark_max),
                    fmt::format("a follower's high watermark {}", event.to));
        }
        return;
    }
    if (event.reason != HighWatermarkReason::kLeader || replica.role != Role::kLeader) return;
    if (event.to < replica.high_watermark) {
        violate(Invariant::kIsrReachesHighWatermark, replica_ref,
                fmt::format("at least {}", replica.high_watermark),
                fmt::format("the leader's high watermark {}", event.to),
                {sim::EventId(replica.since)});
    }
    replica.high_watermark = event.to;
    ghost.high_watermark_max = std::max(ghost.high_watermark_max, event.to);
    const auto in_sync = static_cast<std::int32_t>(replica.isr.size());
    if (in_sync < replica.min_isr) {
        violate(Invariant::kNoCommitBelowMinIsr, replica_ref,
                fmt::format("no progress with {} in sync", in_sync),
                fmt::format("high watermark {} though {} must be", event.to, replica.min_isr));
    }
    if (replica.epoch != ghost.latest_epoch) {
        return losses_.on_late_high_watermark(replica_ref.partition, event.to, replica.epoch);
    }
    check_covered(replica_ref, replica, event.from, event.to);
    losses_.commit(replica_ref.partition, replica_ref.broker, event.to);
}

/// Checks that the followers have the leader's records in [from, to). The check covers the leader's
/// maximal ISR and the controller's ISR. A follower is exempt if a reassignment has deleted its
/// records in the meantime.
void ReplicationChecker::check_covered(const ReplicaRef& replica_ref, const Replica& leader,
                                       std::int64_t from, std::int64_t to, const Brokers& except) {
    const EpochRuns& runs = replica_ref.log().runs;
    const auto check = [&](std::int32_t broker) {
        if (except.contains(broker) || leader.unassigned.contains(broker)) return;
        if (broker == replica_ref.broker || losses_.is_tainted(replica_ref.partition, broker))
            return;
        const ReplicaShadow* shadow = replica_ref.partition.find(BrokerId(broker));
        if (!shadow || !shadow->exists) return;
        const auto missing = replica_ref.partition.removed.first_missing(
            runs, shadow->runs, std::max(from, shadow->log_start.value()), to);
        if (!missing || was_affected_since_fetch(replica_ref, leader, broker)) return;
        if (has_new_replica(replica_ref, leader, broker)) return;
        const bool is_short = shadow->end.value() <= *missing;
        violate(is_short ? Invariant::kIsrReachesHighWatermark : Invariant::kIsrHasCommitted,
                replica_ref, fmt::format("offset {} on {}, which is in the ISR", *missing, broker),
                is_short ? fmt::format("a high watermark of {}, though its log ends at {}", to,
                                       shadow->end.value())
                         : fmt::format("a high watermark of {}, though it has another record", to),
                {shadow->appended_at, shadow->lost_at},
                is_short ? std::vector<WitnessStep>() : append_by_leader(replica_ref, *missing));
    };
    std::ranges::for_each(leader.maximal, check);
    const LossOracle::PartitionState* in_force = losses_.in_force(replica_ref.partition);
    if (!in_force || in_force->leader_epoch != leader.epoch) return;
    for (const std::int32_t broker : in_force->isr) {
        if (!leader.maximal.contains(broker)) check(broker);
    }
}

/// Returns the replicas that may have lost records because of a fault after `event`.
ReplicationChecker::Brokers ReplicationChecker::fired_since(const ReplicaRef& replica_ref,
                                                            std::uint64_t event) const {
    Brokers affected;
    for (const auto& [id, shadow] : replica_ref.partition.replicas) {
        if (damage_.fired_at(replica_ref.partition, id.value()) > event)
            affected.insert(id.value());
    }
    return affected;
}

/// Returns true if a fault may have removed the follower's records after its last fetch. A leader
/// that cannot reach the controller still believes that the follower has these records.
bool ReplicationChecker::was_affected_since_fetch(const ReplicaRef& replica_ref,
                                                  const Replica& leader,
                                                  std::int32_t follower) const {
    const auto fetch = leader.fetches.find(follower);
    if (fetch == leader.fetches.end()) return false;
    const std::uint64_t sent_after =
        fetch->second.is_from_earlier_incarnation ? leader.since : fetch->second.event.value();
    return damage_.fired_at(replica_ref.partition, follower) > sent_after;
}

/// Returns true if the follower's replica was replaced without the leader knowing. This happens if
/// a reassignment removes a broker and adds it again. The leader's ISR then still refers to the old
/// replica. The new replica cannot be elected until it has caught up.
///
/// A replica counts as new under two conditions. The controller's ISR of a later leader epoch does
/// not contain the replica. Also, its log was created or loaded after `leader` took over.
bool ReplicationChecker::has_new_replica(const ReplicaRef& replica_ref, const Replica& leader,
                                         std::int32_t follower) const {
    const LossOracle::PartitionState* in_force = losses_.in_force(replica_ref.partition);
    return in_force && in_force->leader_epoch > leader.epoch && !in_force->isr.contains(follower) &&
           replica_ref.partition.replicas.at(BrokerId(follower)).loaded_at.value() > leader.since;
}

std::vector<WitnessStep> ReplicationChecker::append_by_leader(const ReplicaRef& replica_ref,
                                                              std::int64_t offset) {
    const auto epoch = replica_ref.log().epoch_at(Offset(offset));
    if (!epoch || !replica_ref.partition.epochs.contains(*epoch)) return {};
    const BatchMark* batch = replica_ref.partition.epochs.at(*epoch).find_around(Offset(offset));
    if (!batch) return {};
    return {{batch->written_at, "the record of the leader"}};
}

void ReplicationChecker::on(const ProduceCommitted& event, ReplicaRef replica_ref) {
    Ghost& ghost = replica_ref.ghost;
    const Replica& replica = replica_of(replica_ref);
    const std::int64_t begin = event.first_offset.value();
    const std::int64_t end = event.last_offset.value() + 1;
    if (event.high_watermark.value() < end || event.maximal_isr < event.min_isr) {
        violate(Invariant::kAcksAllWaitsForIsr, replica_ref,
                fmt::format("high watermark {} and {} in sync", end, event.min_isr),
                fmt::format("high watermark {} and {} in sync", event.high_watermark.value(),
                            event.maximal_isr));
    }
    if (replica.role != Role::kLeader) return;
    const EpochRuns& runs = replica_ref.log().runs;
    if (replica.epoch == ghost.latest_epoch) {
        // A producer may retry records that are already committed. The leader acknowledges the
        // retry, even if faults have since removed these records from followers.
        const bool was_committed = end <= losses_.committed_end(replica_ref.partition);
        check_covered(replica_ref, replica, begin, end,
                      was_committed ? fired_since(replica_ref, replica.since) : Brokers());
        losses_.commit(replica_ref.partition, replica_ref.broker, end);
        return;
    }
    if (losses_.was_uncleanly_replaced(replica_ref.partition, replica.epoch)) return;
    // Check only the records that are not committed yet. If a producer retries committed records,
    // even a replaced leader may acknowledge them at once.
    const auto uncommitted =
        runs.first_missing_in(losses_.committed(replica_ref.partition), begin, end);
    if (!uncommitted) return;
    if (losses_.on_late_commit(replica_ref.partition, *uncommitted, replica.epoch)) return;
    const ReplicaShadow* latest = replica_ref.partition.find(BrokerId(ghost.latest_leader));
    if (!latest || !latest->exists ||
        losses_.is_tainted(replica_ref.partition, ghost.latest_leader)) {
        return;
    }
    // Skip the check if a fault hit the latest leader after its election, because the fault may
    // have removed the records. It does not matter whether that leader is still in the ISR or ELR.
    const sim::EventId elected = ghost.leaders.at(ghost.latest_epoch).said_at;
    if (damage_.fired_at(replica_ref.partition, ghost.latest_leader) > elected.value()) return;
    if (const auto missing = runs.first_missing_in(
            latest->runs, std::max(*uncommitted, latest->log_start.value()), end)) {
        violate(Invariant::kAcksAllWaitsForIsr, replica_ref,
                fmt::format("offset {} on {}, which leads in epoch {}", *missing,
                            ghost.latest_leader, ghost.latest_epoch),
                fmt::format("acks=all answered by the leader of epoch {}", replica.epoch),
                {elected});
    }
}

void ReplicationChecker::on(const ProduceFailed& event, ReplicaRef replica_ref) {
    if (event.error == "NOT_ENOUGH_REPLICAS" && event.first_offset) {
        violate(Invariant::kAcksAllWaitsForIsr, replica_ref,
                "nothing written when NOT_ENOUGH_REPLICAS is answered",
                fmt::format("records at {}", event.first_offset->value()));
    }
}

// --- In-sync replicas ----------------------------------------------------------------------

/// Returns true if the fetch carries the broker epoch of a registration that came after `event`.
bool ReplicationChecker::is_sent_after(const FollowerStateUpdated& payload,
                                       std::uint64_t event) const {
    const auto registered = registered_as_.find(payload.follower.value());
    return payload.broker_epoch && registered != registered_as_.end() &&
           registered->second == payload.broker_epoch->value() &&
           registered_at_.at(registered->first) > event;
}

void ReplicationChecker::on(const FollowerStateUpdated& event, ReplicaRef replica_ref) {
    const std::int32_t follower = event.follower.value();
    const auto died_at = processes_.node(BrokerId(follower)).died_at;
    replica_of(replica_ref).fetches[follower] = {
        .event = violations_.event(),
        .is_from_earlier_incarnation = died_at && !is_sent_after(event, died_at->value())};
    const ReplicaShadow* shadow = replica_ref.partition.find(event.follower);
    const ReplicaRef there{replica_ref.partition, replica_ref.ghost, follower};
    const Replica& replica = replica_of(there);
    if (!shadow || !shadow->exists || shadow->cut_by_length) return;
    // Skip a delayed fetch that the follower sent before a restart or in an earlier epoch.
    if (replica.role != Role::kFollower || replica.epoch != event.leader_epoch.value()) return;
    // Skip a fetch that may have been sent before a fault hit the follower. Such a fetch can claim
    // records that the follower has since lost.
    const std::uint64_t affected = damage_.fired_at(replica_ref.partition, follower);
    if (affected > 0 && !is_sent_after(event, affected)) return;
    if (shadow->end < event.end_offset) {
        violate(Invariant::kFollowerHasFetched, replica_ref,
                fmt::format("{} to have all below {}", follower, event.end_offset.value()),
                fmt::format("its log ends at {}", shadow->end.value()), {shadow->appended_at});
    }
}

void ReplicationChecker::on(const IsrChangeProposed& event, ReplicaRef replica_ref) {
    Replica& replica = replica_of(replica_ref);
    replica.maximal = numbers_of(event.maximal);
    replica.proposed_at = violations_.event().value();
    losses_.on_isr_proposed(replica_ref.partition,
                            static_cast<std::int32_t>(event.partition_epoch.value()),
                            numbers_of(event.proposed));
    check_maximal(replica_ref, replica);
    if (!event.joining) return;
    const std::int64_t end = event.joining_end ? event.joining_end->value() : -1;
    const std::int64_t needed =
        std::max(event.high_watermark.value(), event.leader_epoch_start.value());
    if (end < needed) {
        violate(Invariant::kJoinsIsrWhenCaughtUp, replica_ref,
                fmt::format("{} to have all below {}", event.joining->value(), needed),
                fmt::format("it joins with all below {}", end));
    }
}

void ReplicationChecker::on(const IsrCommitted& event, ReplicaRef replica_ref) {
    Replica& replica = replica_of(replica_ref);
    const Brokers isr = numbers_of(event.isr);
    check_joined(replica_ref, replica, isr);
    set_isr(replica_ref, replica, isr);
    check_maximal(replica_ref, replica);
}

/// Checks that the replicas that join the ISR have all committed records.
void ReplicationChecker::check_joined(const ReplicaRef& replica_ref, const Replica& leader,
                                      const Brokers& isr) {
    if (leader.role != Role::kLeader || leader.epoch != replica_ref.ghost.latest_epoch) return;
    for (const std::int32_t broker : isr) {
        if (leader.isr.contains(broker)) continue;
        const ReplicaShadow* shadow = replica_ref.partition.find(BrokerId(broker));
        if (!shadow || !shadow->exists) continue;
        // If a fault occurred after the proposal, the controller must handle it, and the leader is
        // not to blame.
        if (damage_.fired_at(replica_ref.partition, broker) > leader.proposed_at) continue;
        // Skip a follower that lost records after it sent its last fetch. The leader cannot know of
        // the loss, even if a slow link delivered that fetch after the fault.
        if (was_affected_since_fetch(replica_ref, leader, broker)) continue;
        if (has_new_replica(replica_ref, leader, broker)) continue;
        // Skip a follower that lost records after the proposal because of an earlier fault. The
        // fault may have damaged a record, and a restart may then have truncated the log at that
        // record.
        if (shadow->lost_at.value() > leader.proposed_at &&
            losses_.is_tainted(replica_ref.partition, broker))
            continue;
        if (const auto missing = losses_.first_committed_missing(replica_ref.partition, broker)) {
            violate(Invariant::kIsrHasCommitted, replica_ref,
                    fmt::format("{} to have offset {} when it is in sync", broker, *missing),
                    fmt::format("its log ends at {}", shadow->end.value()), {shadow->appended_at});
        }
    }
}

void ReplicationChecker::on(const IsrChangeReverted& event, ReplicaRef replica_ref) {
    Replica& replica = replica_of(replica_ref);
    set_isr(replica_ref, replica, numbers_of(event.isr));
    check_maximal(replica_ref, replica);
}

void ReplicationChecker::on(const MinIsrChanged& event, ReplicaRef replica_ref) {
    Replica& replica = replica_of(replica_ref);
    if (replica.epoch == event.leader_epoch.value()) replica.min_isr = event.to;
}

/// Checks that a follower serves only records below its own high watermark, and below the highest
/// high watermark of any leader.
void ReplicationChecker::on(const FollowerReadServed& event, ReplicaRef replica_ref) {
    const std::int64_t end = event.end.value();
    if (end > event.high_watermark.value()) {
        violate(Invariant::kFollowerServesCommitted, replica_ref,
                fmt::format("records below its high watermark {}", event.high_watermark.value()),
                fmt::format("serves records up to {}", end));
    }
    const std::int64_t highest = replica_ref.ghost.high_watermark_max;
    if (highest >= 0 && end > highest) {
        violate(Invariant::kFollowerServesCommitted, replica_ref,
                fmt::format("records below {}, the highest of any leader", highest),
                fmt::format("serves records up to {}", end));
    }
}

void ReplicationChecker::check_maximal(const ReplicaRef& replica_ref, const Replica& leader) {
    const LossOracle::PartitionState* in_force = losses_.in_force(replica_ref.partition);
    if (!in_force || leader.role != Role::kLeader) return;
    if (sim::EventId(leader.since) < processes_.node(BrokerId(replica_ref.broker)).died_at) return;
    if (leader.epoch != in_force->leader_epoch) return;
    if (!std::ranges::includes(leader.maximal, in_force->isr)) {
        violate(Invariant::kLeaderWaitsForIsr, replica_ref,
                fmt::format("to wait for [{}] at least", fmt::join(in_force->isr, ", ")),
                fmt::format("waits for [{}]", fmt::join(leader.maximal, ", ")),
                {sim::EventId(leader.since)});
    }
}

// --- Losses --------------------------------------------------------------------------------

/// Checks the records that a replica removes from its log. The replica may remove committed records
/// only if it is not in sync and another replica has them.
void ReplicationChecker::check_dropped(const ReplicaRef& replica_ref, std::int64_t from,
                                       std::int64_t to) {
    const ReplicaShadow& shadow = replica_ref.log();
    const std::int64_t first =
        replica_ref.partition.removed.next_kept(std::max(to, shadow.log_start.value()));
    if (first >= std::min(from, losses_.committed_end(replica_ref.partition))) return;
    const auto epoch = losses_.committed(replica_ref.partition).epoch_at(first);
    if (!epoch || shadow.runs.epoch_at(first) != epoch) return;
    const bool anyone_has =
        std::ranges::any_of(replica_ref.partition.replicas, [&](const auto& other) {
            return &other.second != &shadow && other.second.runs.epoch_at(first) == epoch;
        });
    if (losses_.is_loss_legal(replica_ref.partition)) return;
    const std::string observed = fmt::format("cut from {} to {}", from, to);
    if (!anyone_has) {
        violate(Invariant::kSomeReplicaHasCommitted, replica_ref,
                fmt::format("offset {} of epoch {} on some replica", first, *epoch), observed,
                {shadow.appended_at});
    }
    if (losses_.eligible(replica_ref.partition).contains(replica_ref.broker) &&
        !losses_.is_tainted(replica_ref.partition, replica_ref.broker)) {
        violate(Invariant::kIsrKeepsCommitted, replica_ref,
                fmt::format("offset {}, committed in epoch {}, to stay", first, *epoch), observed,
                {shadow.appended_at});
    }
}

void ReplicationChecker::on(const LogTruncated& event, ReplicaRef replica_ref) {
    check_dropped(replica_ref, event.from, event.to);
}

void ReplicationChecker::on(const LogRestarted& event, ReplicaRef replica_ref) {
    check_dropped(replica_ref, event.from, event.at);
}

}  // namespace assize::checkers
