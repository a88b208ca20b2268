#pragma once

#include "checkers/app/traffic.h"
#include "checkers/check.h"

namespace assize::checkers::app {

/// Adds app.order and its impact to `outside`, for the deliveries that state an order. Only the
/// first readable output of each input counts, because a repetition is not a reordering. See
/// docs/reference/sessions.md#order.
void check_order(const Traffic& traffic, CheckerSet& cluster, OutsideEvidence& outside);

}  // namespace assize::checkers::app
