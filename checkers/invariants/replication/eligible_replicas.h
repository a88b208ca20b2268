#pragma once

#include <cstdint>
#include <map>
#include <set>

#include "checkers/state/cluster/process_history.h"
#include "sim/trace.h"

namespace assize::checkers {

/// The replicas of a partition that left the ISR but must remain eligible as leaders (KIP-966).
/// While fewer than min.insync.replicas replicas are in sync nothing is committed, so these
/// replicas have all committed records.
///
/// This follows from the ISRs and from the faults. It does not use the ELR of the controller, which
/// may be wrong. A replica is left out once it has registered after an unclean shutdown.
/// Source: docs/kafka/rules.md#loss-of-records
class EligibleReplicas {
public:
    using Brokers = std::set<std::int32_t>;

    /// A committed change of the partition.
    struct Change {
        const Brokers& replicas;
        const Brokers& isr;
        std::int32_t min_isr;
        bool unclean;  // The leader was elected from outside of ISR and ELR.
        sim::EventId decided_at;
    };
    void on_change(const Change& change);

    /// Returns the eligible replicas outside of the ISR. `valid_since`: the event of the last
    /// change of min.insync.replicas, which makes earlier members ineligible.
    Brokers find(const ProcessHistory& processes, sim::EventId valid_since) const;

private:
    struct Member {
        std::uint64_t joined_at;  // The ISR.
        std::uint64_t left_at = 0;
    };
    std::map<std::int32_t, Member> in_sync_;
    std::map<std::int32_t, Member> left_;
};

}  // namespace assize::checkers
