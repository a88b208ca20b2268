#pragma once

#include <algorithm>

#include "checkers/caveats/trackers/damaged_offset_loads.h"
#include "checkers/caveats/trackers/forgotten_records.h"
#include "checkers/caveats/trackers/leaderless_markers.h"
#include "checkers/caveats/trackers/removed_elr_members.h"
#include "checkers/caveats/trackers/removed_isr_members.h"
#include "checkers/caveats/trackers/stale_min_isr.h"
#include "checkers/caveats/trackers/undetected_divergences.h"
#include "checkers/invariants/white_box.h"

namespace assize::checkers {

/// The trackers that receive their events from WhiteBox and read the state of its checkers.
struct WhiteBoxTrackers final : CauseTrackers {
    /// Requires: `box` has received no event yet, and receives no event after this object is
    /// destroyed.
    explicit WhiteBoxTrackers(WhiteBox& box)
        : checked(box),
          stale_min_isr(box.history().partitions, box.losses()),
          removed_elr_members(box.history().partitions, box.losses()),
          removed_isr_members(box.history().partitions, box.losses()),
          divergences(box),
          damaged_offset_loads(box),
          forgotten_records(box.transactions()),
          leaderless_markers(box.transactions()) {
        box.set_trackers(*this);
    }

    void add_before_logs(Router& router) override {
        router.add(stale_min_isr);
        router.add(removed_elr_members);
        router.add(removed_isr_members);
        router.add<&UndetectedDivergences::on_log>(divergences);
        router.add(damaged_offset_loads);
    }
    void add_after_logs(Router& router) override {
        router.add<&UndetectedDivergences::on_transaction>(divergences);
        router.add(forgotten_records);
        router.add(leaderless_markers);
    }
    void on_in_force(const PartitionShadow& partition) override {
        stale_min_isr.update(partition);
        removed_elr_members.update(partition);
        removed_isr_members.update(partition);
    }
    std::optional<Shortfall> shortfall_of(const PartitionShadow& partition,
                                          std::optional<std::int32_t> leader,
                                          const std::set<std::int32_t>& isr) const override {
        if (leader && removed_elr_members.removed_at(partition, *leader))
            return Shortfall{Loss::Cause::kRemovedFromReplicas, 0};
        const auto from = leader ? stale_min_isr.may_lack_from(partition, *leader) : std::nullopt;
        if (from) return Shortfall{Loss::Cause::kStaleMinIsr, *from};
        if (!checked.zookeeper()) return std::nullopt;
        if (const auto behind =
                leader ? removed_isr_members.may_lack_from(partition, *leader) : std::nullopt)
            return Shortfall{Loss::Cause::kRemovedButInIsr, *behind};
        // KAFKA-14424: the ISR contains only replicas that a reassignment added and then removed.
        const KafkaZnodes::Partition& znode = checked.zookeeper()->znodes().being_committed();
        const auto is_dropped = [&](std::int32_t id) {
            return !broker_lists::contains(znode.replicas, id) && znode.ever_adding.contains(id);
        };
        if (!std::ranges::all_of(isr, is_dropped)) return std::nullopt;
        return Shortfall{.cause = Loss::Cause::kIsrDropped, .from = 0, .deletes_logs = true};
    }
    /// With ZooKeeper, a damaged replica can join the ISR (KAFKA-14139). The leader requests the
    /// ISR expansion, a fault then damages the replica, and the request takes effect afterwards.
    std::optional<Loss::Cause> why_tainted_may_join(const PartitionShadow& partition,
                                                    std::int32_t leader_epoch) const override {
        const bool is_by_leader =
            checked.losses().in_force(partition)->leader_epoch == leader_epoch;
        if (!checked.zookeeper() || !is_by_leader) return std::nullopt;
        return Loss::Cause::kStaleIsrExpansion;
    }
    const UndetectedDivergence* divergence_of(const PartitionShadow& partition,
                                              std::int32_t broker) const override {
        return divergences.find(partition, broker);
    }

    const WhiteBox& checked;
    StaleMinIsr stale_min_isr;
    RemovedElrMembers removed_elr_members;
    RemovedIsrMembers removed_isr_members;
    UndetectedDivergences divergences;
    DamagedOffsetLoads damaged_offset_loads;
    ForgottenRecords forgotten_records;
    LeaderlessMarkers leaderless_markers;
};

}  // namespace assize::checkers
