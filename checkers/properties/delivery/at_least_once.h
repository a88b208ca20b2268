#pragma once

#include "checkers/properties/ledger_property.h"

namespace assize::checkers {

/// Adds the acknowledged sends that a reader did not get, and those that could not be checked.
void add_missing_sends(Findings& findings, const RunState& run);

/// delivery.at-least-once: each acknowledged send is delivered to the final read, and to each
/// consumer that runs at the end, from its first position on. Records that were deleted by
/// retention or on request do not count. A consumer group processes each record from its first
/// position on. Source: `acknowledged_is_delivered` and `processing_follows_commits`.
class AtLeastOnce final : public LedgerProperty {
public:
    /// Requires: the arguments outlive this object.
    AtLeastOnce(const state::Ledger& ledger, const GroupDelivery& groups)
        : LedgerProperty(ledger), groups_(groups) {}
    Findings finish(const RunState& run) override;
    Answers answers() const override { return Answers::kOnlyAtTheEnd; }

private:
    const GroupDelivery& groups_;
};

}  // namespace assize::checkers
