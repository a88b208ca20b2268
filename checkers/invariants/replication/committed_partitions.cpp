#include "checkers/invariants/replication/committed_partitions.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>

#include "checkers/core/witness.h"
#include "checkers/invariants/invariant_table.h"

namespace assize::checkers {

using namespace model;

namespace broker_lists {

bool contains(const Numbers& all, std::int32_t one) {
    return sim::contains(all, one);
}
bool includes(const Numbers& all, const Numbers& some) {
    return std::ranges::all_of(some, [&](std::int32_t one) { return contains(all, one); });
}
bool are_apart(const Numbers& some, const Numbers& others) {
    return std::ranges::none_of(some, [&](std::int32_t one) { return contains(others, one); });
}
std::string list(const Numbers& numbers) {
    return fmt::format("[{}]", fmt::join(numbers, ", "));
}

}  // namespace broker_lists

const PartitionChanged* CommittedPartitions::before(const PartitionChanged& change) const {
    const auto found = partitions_.find({change.topic_id, change.partition});
    return found == partitions_.end() ? nullptr : &found->second.state;
}

void CommittedPartitions::commit(const Change& change) {
    using broker_lists::are_apart;
    const PartitionChanged& now = change.state;
    const sim::EventId at = change.decided_at;
    const auto key = std::pair(now.topic_id, now.partition);
    check_sets(now, at);
    if (const auto old = partitions_.find(key); old != partitions_.end()) {
        if (!change.concerns_assignment) check_epochs(old->second, now, at);
        check_reassignment(old->second, now, at);
    }
    partitions_.insert_or_assign(key, Partition{.state = now, .decided_at = at});
    if (!change.logs) return;
    const std::set<std::int32_t> last_known(now.last_known_elr.begin(), now.last_known_elr.end());
    replication_.on_in_force(*change.logs,
                             {.leader_epoch = now.leader_epoch,
                              .partition_epoch = now.partition_epoch,
                              .leader = now.leader,
                              .replicas = {now.replicas.begin(), now.replicas.end()},
                              .isr = {now.isr.begin(), now.isr.end()},
                              .elr = {now.elr.begin(), now.elr.end()},
                              .last_known_elr = last_known,
                              .min_isr = now.min_isr,
                              .by_operator = now.reason == kElectedByOperator,
                              .adds_removed_replica = !are_apart(now.adding, now.removing),
                              .leaving = {change.leaving.begin(), change.leaving.end()},
                              .decided_at = at});
}

void CommittedPartitions::check_sets(const PartitionChanged& now, sim::EventId at) {
    using namespace broker_lists;
    const auto check = [&](bool holds, std::string expected) {
        if (holds) return;
        violations_.add(
            Invariant::kValidIsrAndElr, {label_in(now)}, std::move(expected),
            fmt::format("replicas {}, ISR {}, ELR {}, leader {}, min ISR {}", list(now.replicas),
                        list(now.isr), list(now.elr), now.leader.value_or(-1), now.min_isr),
            {at});
    };
    check(includes(now.replicas, now.isr), "an ISR among the replicas");
    // Kafka leaves a removed replica in the ELR (docs/findings/removed-replica-stays-eligible.md).
    const PartitionChanged* old = before(now);
    const auto may_be_listed = [&](std::int32_t broker) {
        return contains(now.replicas, broker) ||
               (old && (contains(old->isr, broker) || contains(old->elr, broker)));
    };
    check(std::ranges::all_of(now.elr, may_be_listed),
          "an ELR among the replicas, the previous ISR and the previous ELR");
    check(are_apart(now.isr, now.elr), "no broker in both ISR and ELR");
    check(static_cast<std::int32_t>(now.isr.size()) < now.min_isr || now.elr.empty(),
          "no ELR when enough are in sync");
    check(!now.leader || contains(now.isr, *now.leader), "a leader that is in sync");
    // We do not require `adding` and `removing` to be disjoint. A replica is in both lists if a
    // reassignment is replaced by a reassignment back to the old replicas.
    if (!includes(now.replicas, now.adding) || !includes(now.replicas, now.removing)) {
        violations_.add(Invariant::kReassignmentEndsInSync, {label_in(now)},
                        "replicas to add and to remove, of the replicas",
                        fmt::format("replicas {}, adding {}, removing {}", list(now.replicas),
                                    list(now.adding), list(now.removing)),
                        {at});
    }
}

void CommittedPartitions::check_epochs(const Partition& before, const PartitionChanged& now,
                                       sim::EventId at) {
    const PartitionChanged& old = before.state;
    const auto check = [&](bool holds, std::string expected) {
        if (holds) return;
        violations_.add(Invariant::kPartitionEpochsIncrease, {label_in(now)}, std::move(expected),
                        fmt::format("partition epoch {}, leader epoch {}, leader {}",
                                    now.partition_epoch, now.leader_epoch, now.leader.value_or(-1)),
                        {before.decided_at, at});
    };
    check(now.partition_epoch > old.partition_epoch,
          fmt::format("a partition epoch beyond {}", old.partition_epoch));
    check(now.leader_epoch >= old.leader_epoch,
          fmt::format("a leader epoch of at least {}", old.leader_epoch));
    check(now.leader == old.leader || now.leader_epoch > old.leader_epoch,
          fmt::format("a leader epoch beyond {} for another leader", old.leader_epoch));
}

/// Checks that a reassignment ends only when all added replicas are in sync. If the reassignment
/// removes more replicas than it adds, all target replicas must be in sync.
void CommittedPartitions::check_reassignment(const Partition& before, const PartitionChanged& now,
                                             sim::EventId at) {
    using namespace broker_lists;
    const PartitionChanged& old = before.state;
    const bool was_in_flight = !old.adding.empty() || !old.removing.empty();
    if (!was_in_flight || !now.adding.empty() || !now.removing.empty()) return;
    const bool completed =
        are_apart(now.replicas, old.removing) && includes(now.replicas, old.adding);
    if (!completed) return;
    const auto& awaited = old.adding.size() < old.removing.size() ? now.replicas : old.adding;
    // One change can both complete the reassignment and elect a leader uncleanly. The unclean
    // election overwrites the ISR, so in that case it is enough if the awaited replicas were in the
    // previous ISR.
    if (includes(now.isr, awaited) || (now.unclean && includes(old.isr, awaited))) return;
    violations_.add(Invariant::kReassignmentEndsInSync, {label_in(now)},
                    fmt::format("all of {} in sync when the reassignment ends", list(awaited)),
                    fmt::format("ISR {}", list(now.isr)), {before.decided_at, at});
}

}  // namespace assize::checkers
