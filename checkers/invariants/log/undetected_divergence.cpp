#include "checkers/invariants/log/undetected_divergence.h"

#include <algorithm>
#include <type_traits>

namespace assize::checkers {

std::string_view to_string(UndetectedDivergence::Cause cause) {
    switch (cause) {
        case UndetectedDivergence::Cause::kFalseSync:
            return "its disk had ignored or failed syncs and lost power, so records may be missing "
                   "in the middle of its log, or be back after a truncation";
        case UndetectedDivergence::Cause::kMissedMarker:
            return "compaction had removed a marker before this replica copied it "
                   "(delete.retention.ms), so the next marker ends that transaction";
        case UndetectedDivergence::Cause::kSecondLog:
            return "it has a second log of the partition in a directory that had failed";
        case UndetectedDivergence::Cause::kEmptyEnd:
            return "its log was truncated where compaction had left no record, so it ended earlier "
                   "after a restart";
        case UndetectedDivergence::Cause::kDeletedEpoch:
            return "it had kept divergent records where its leader had deleted all, and has the "
                   "producer states of these";
        case UndetectedDivergence::Cause::kDeletedDivergence:
            return "it had deleted divergent records, so it did not truncate, and never copied the "
                   "records at these offsets";
        case UndetectedDivergence::Cause::kCompactedEpoch:
            return "it had kept divergent records at offsets that its leader never got because of "
                   "compaction";
        case UndetectedDivergence::Cause::kReusedEpoch:
            return "its leader had lost records, and wrote others at their offsets in the same "
                   "leader epoch";
    }
    return "";
}

void UndetectedDivergences::on_event(const Events& event) {
    with_partition<model::BecameLeader>(
        shadows_, event, [&](const auto& fact, const PartitionShadow& partition) {
            compare_own_deleted(partition, fact.broker.value(), event.id);
            compare_compacted(partition, fact.broker.value(), event.id);
        });
    with_partition<model::LogTruncated, model::LogCreated, model::LogRestarted,
                   model::LogStartMoved>(
        shadows_, event, [&]<class F>(const F& fact, const PartitionShadow& partition) {
            const ReplicaKey key(partition.number, fact.broker);
            if constexpr (std::is_same_v<F, model::LogStartMoved>) {
                if (fact.reason != model::LogStartReason::kLeader) return;
                compare_deleted(partition, fact.broker, fact.to, event.id);
            } else if constexpr (std::is_same_v<F, model::LogTruncated>) {
                const UndetectedDivergence* known = find(partition, fact.broker);
                if (known && known->from >= fact.to) of_replicas_.erase(key);
                compare_deleted(partition, fact.broker, fact.to, event.id);
            } else {
                of_replicas_.erase(key);
            }
        });
}

void UndetectedDivergences::on_leader(const EventOf<model::BecameLeader>& event) {
    with_partition<model::BecameLeader>(
        shadows_, event, [&](const auto& fact, const PartitionShadow& partition) {
            const ReplicaShadow* own = partition.find(fact.broker.value());
            if (!own || own->lost_at.value() == 0) return;
            for (const auto& [id, other] : partition.replicas) {
                if (other.end <= own->end || other.runs.empty() ||
                    other.runs.last_epoch() != fact.leader_epoch.value())
                    continue;
                add(partition, id, UndetectedDivergence::Cause::kReusedEpoch, own->end, event.id);
            }
        });
}

/// A leader knows no epochs below its log start, so a follower truncates only down to there. No
/// invariant compares deleted records, so first_in() need not know of it.
void UndetectedDivergences::compare_deleted(const PartitionShadow& partition, std::int32_t broker,
                                            std::int64_t below, sim::EventId now) {
    if (partition.leaders.empty()) return;
    const ReplicaShadow* leader = partition.find(partition.leaders.rbegin()->second);
    const ReplicaShadow* follower = partition.find(broker);
    if (!leader || !follower) return;
    add_first_conflict({partition.number, broker}, follower->runs, leader->deleted,
                       {.cause = UndetectedDivergence::Cause::kDeletedEpoch,
                        .from = 0,
                        .end = below,
                        .since = now});
}

/// A follower whose records are all deleted has no epoch for its fetch, and goes on from its end if
/// the leader's log has grown that far. Called before it leads, when it may have later records.
void UndetectedDivergences::compare_own_deleted(const PartitionShadow& partition,
                                                std::int32_t broker, sim::EventId now) {
    if (partition.leaders.empty()) return;
    const ReplicaShadow* leader = partition.find(partition.leaders.rbegin()->second);
    const ReplicaShadow* own = partition.find(broker);
    if (!leader || !own) return;
    EpochRuns led = leader->deleted;
    led.append_from(leader->runs, leader->log_start, leader->end);
    add_first_conflict({partition.number, broker}, own->deleted, led,
                       {.cause = UndetectedDivergence::Cause::kDeletedDivergence,
                        .from = 0,
                        .end = own->log_start,
                        .since = now});
}

/// A leader that copied a compacted log takes the first batch that it got of an epoch for the begin
/// of that epoch, so a follower truncates only down to there. Called before that follower leads.
void UndetectedDivergences::compare_compacted(const PartitionShadow& partition, std::int32_t broker,
                                              sim::EventId now) {
    const ReplicaShadow* own = partition.find(broker);
    if (!own || partition.cleaned_end == 0) return;
    for (const auto& [id, other] : partition.replicas) {
        const bool has_led = std::ranges::any_of(
            partition.leaders, [leader = id](const auto& each) { return each.second == leader; });
        if (id == broker || !has_led) continue;
        for (const Gap& gap : other.gaps) {
            if (!partition.removed.contains(gap.begin)) continue;
            EpochRuns skipped;
            skipped.append_from(other.runs, gap.begin, gap.end);
            add_first_conflict({partition.number, broker}, own->runs, skipped,
                               {.cause = UndetectedDivergence::Cause::kCompactedEpoch,
                                .from = 0,
                                .end = gap.end,
                                .since = now});
        }
    }
}

/// Adds a difference that begins at the first conflict below its end.
void UndetectedDivergences::add_first_conflict(ReplicaKey replica, const EpochRuns& own,
                                               const EpochRuns& of_leader,
                                               UndetectedDivergence difference) {
    const auto from = own.first_conflict_with(of_leader, difference.end);
    if (!from) return;
    difference.from = *from;
    difference.end = std::min(difference.end, of_leader.end());
    of_replicas_.try_emplace(replica, difference);
}

void UndetectedDivergences::add(const PartitionShadow& partition, std::int32_t broker,
                                UndetectedDivergence::Cause cause, std::int64_t from,
                                sim::EventId now) {
    if (cause == UndetectedDivergence::Cause::kEmptyEnd && !has_allowed_loss_(partition)) return;
    UndetectedDivergence difference{.cause = cause, .from = from, .end = from, .since = now};
    for (const auto& [id, replica] : partition.replicas) {
        difference.end = std::max(difference.end, replica.end);
    }
    first_.try_emplace(partition.label, difference);
    const auto known = of_replicas_.try_emplace({partition.number, broker}, difference).first;
    known->second.from = std::min(known->second.from, difference.from);
    known->second.end = std::max(known->second.end, difference.end);
}

const UndetectedDivergence* UndetectedDivergences::find(const PartitionShadow& partition,
                                                        std::int32_t broker) const {
    const auto found = of_replicas_.find({partition.number, broker});
    return found == of_replicas_.end() ? nullptr : &found->second;
}

const UndetectedDivergence* UndetectedDivergences::first_in(std::string_view partition) const {
    const auto found = first_.find(partition);
    return found == first_.end() ? nullptr : &found->second;
}

}  // namespace assize::checkers
