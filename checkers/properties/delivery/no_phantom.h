#pragma once

#include "checkers/properties/ledger_property.h"

namespace assize::checkers {

/// delivery.no-phantom: each delivered record was sent, with the same key and to the same
/// partition. Records that were certainly not written according to their producer are in no log.
/// Source: `only_sent_is_delivered`, and docs/kafka/rules.md#what-an-error-says-about-a-record.
class NoPhantom final : public LedgerProperty {
public:
    using LedgerProperty::LedgerProperty;
    Findings finish(const RunState& run) override;
};

}  // namespace assize::checkers
