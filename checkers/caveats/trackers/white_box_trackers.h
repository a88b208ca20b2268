#pragma once

#include "checkers/caveats/trackers/forgotten_records.h"
#include "checkers/caveats/trackers/stale_min_isr.h"
#include "checkers/caveats/trackers/undetected_divergences.h"
#include "checkers/invariants/white_box.h"

namespace assize::checkers {

/// The trackers that get their events from the white box, and read the state of its checkers.
struct WhiteBoxTrackers final : CauseTrackers {
    /// Requires: the box has seen no event yet, and sees none after this object is destroyed.
    explicit WhiteBoxTrackers(WhiteBox& box)
        : stale_min_isr(box.history().partitions, box.losses()),
          divergences(box),
          forgotten_records(box.transactions()) {
        box.set_trackers(*this);
    }

    void add_before_logs(Router& router) override {
        router.add(stale_min_isr);
        router.add<&UndetectedDivergences::on_log>(divergences);
    }
    void add_after_logs(Router& router) override {
        router.add<&UndetectedDivergences::on_transaction>(divergences);
        router.add(forgotten_records);
    }
    void on_in_force(const PartitionShadow& partition) override { stale_min_isr.update(partition); }
    std::optional<Shortfall> shortfall_of(const PartitionShadow& partition,
                                          std::int32_t broker) const override {
        const auto from = stale_min_isr.may_lack_from(partition, broker);
        return from ? std::optional(Shortfall{Loss::Cause::kStaleMinIsr, *from}) : std::nullopt;
    }
    const UndetectedDivergence* divergence_of(const PartitionShadow& partition,
                                              std::int32_t broker) const override {
        return divergences.find(partition, broker);
    }

    StaleMinIsr stale_min_isr;
    UndetectedDivergences divergences;
    ForgottenRecords forgotten_records;
};

}  // namespace assize::checkers
