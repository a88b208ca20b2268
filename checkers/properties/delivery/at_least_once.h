#pragma once

#include "checkers/properties/ledger_property.h"

namespace assize::checkers {

/// Adds a violation for each acknowledged send that a reader did not receive. Adds a doubt for the
/// sends that could not be checked.
void add_missing_sends(Findings& findings, const RunState& run);

}  // namespace assize::checkers
