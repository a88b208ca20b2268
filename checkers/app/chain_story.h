#pragma once

#include <string>

#include "checkers/app/comparison.h"

namespace assize::checkers::app {

// These functions explain the violations that involve a second program. Each one changes the
// description in `verdict`, and returns the likely cause.

/// Explains outputs that are repeated because their input was written twice.
/// Requires: `repeated.duplicate` is set.
std::string tell_duplicated_input(const Case& repeated, const DeliveryRule& delivery,
                                  const Traffic& traffic, PropertyVerdict& verdict);
/// Explains a lost input whose identity has reached another topic as `forwarded`.
std::string tell_forwarded_loss(const Case& lost, const Item& forwarded, const Traffic& traffic,
                                PropertyVerdict& verdict);

}  // namespace assize::checkers::app
