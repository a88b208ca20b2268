#pragma once

#include "checkers/properties/ledger_property.h"

namespace assize::checkers {

/// Adds the acknowledged sends that a reader did not get, and those that could not be checked.
void add_missing_sends(Findings& findings, const RunState& run);

}  // namespace assize::checkers
