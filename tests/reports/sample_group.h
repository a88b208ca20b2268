#pragma once

#include "reports/trace/event_log.h"
#include "reports/trace/run_summary.h"

namespace assize::reports {

/// The events of repeating_run(): consumer-1 processes orders-0@41..43 and crashes before the next
/// automatic commit; after a rebalance consumer-2 begins at the committed offset 41.
EventLog repeating_events();

/// A run in which a consumer group processed three records twice, as it may: made by hand.
RunSummary repeating_run();

}  // namespace assize::reports
