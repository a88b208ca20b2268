#pragma once

#include "checkers/app/traffic.h"

namespace assize::checkers::app {

// Both functions compare two inputs that have the same identity, of which `previous` is the
// earlier.

/// Returns true if `input` may be another copy of `previous`. A reader may remove such a copy.
bool may_be_duplicate(const Item& input, const Item& previous, const Traffic& traffic);

/// Returns true if the events show why a producer has written `previous` again: it got no
/// acknowledgement, or its program was stopped.
/// Requires: may_be_duplicate() is true.
bool has_cause_of_duplicate(const Item& input, const Item& previous, const Traffic& traffic);

}  // namespace assize::checkers::app
