#pragma once

#include "checkers/contract/property.h"
#include "checkers/invariants/white_box.h"
#include "checkers/state/ledger.h"

namespace assize::checkers {

/// group.commit-monotonic: coordinators only accept commits of the current generation (G3), and a
/// committed offset only decreases if the position of the consumer did (by a seek, a reset, or a
/// truncated log), or if it was committed from outside of the group.
///
/// Kafka accepts the commits of a member in the order of their arrival: nothing is promised if a
/// later request overtakes a delayed one, or after an allowed loss of offsets.
class CommitMonotonic final : public PropertyChecker {
public:
    /// Requires: the arguments outlive this object, and handle each event.
    CommitMonotonic(const ledger::Ledger& ledger, const WhiteBox& box)
        : ledger_(ledger), box_(box) {}

    PropertyVerdict finish(const Contract& contract) override;

private:
    const ledger::Ledger& ledger_;
    const WhiteBox& box_;
};

}  // namespace assize::checkers
