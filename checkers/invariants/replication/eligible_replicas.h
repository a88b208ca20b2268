#pragma once

#include <cstdint>
#include <map>
#include <set>

#include "checkers/state/cluster/process_history.h"
#include "sim/trace.h"

namespace assize::checkers {

/// Tracks the replicas of a partition that left the ISR but must remain eligible as leaders
/// (KIP-966). No record is committed while the ISR is smaller than min.insync.replicas, so these
/// replicas have all committed records.
///
/// This class derives the set from the ISR changes and the faults. It does not use the controller's
/// ELR, which may be wrong. A replica stops being eligible when its broker registers after an
/// unclean shutdown.
/// Source: docs/internals/rules.md#loss-of-records
class EligibleReplicas {
public:
    using Brokers = std::set<std::int32_t>;

    /// A committed change of the partition.
    struct Change {
        const Brokers& replicas;
        const Brokers& isr;
        std::int32_t min_isr;
        bool unclean;  // True if the new leader was in neither the ISR nor the ELR.
        sim::EventId decided_at;
    };
    void on_change(const Change& change);

    /// Returns the eligible replicas that are not in the ISR. `valid_since` is the event that last
    /// changed min.insync.replicas. Replicas that left the ISR before that event are not eligible.
    Brokers find(const ProcessHistory& processes, sim::EventId valid_since) const;

private:
    struct Member {
        std::uint64_t joined_at;  // The event at which the replica joined the ISR.
        std::uint64_t left_at = 0;
    };
    std::map<std::int32_t, Member> in_sync_;
    std::map<std::int32_t, Member> left_;
};

}  // namespace assize::checkers
