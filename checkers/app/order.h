#pragma once

#include "checkers/app/traffic.h"
#include "checkers/verdict.h"

namespace assize::checkers::app {

/// Adds app.order and its impact to `verdict`, for the deliveries that state an order. Only the
/// first readable output of each input counts, because a repetition is not a reordering. See
/// docs/applications.md#order.
void add_order(const Traffic& traffic, Verdict& verdict);

}  // namespace assize::checkers::app
