#pragma once

#include "reports/trace/event_log.h"
#include "reports/trace/run_summary.h"

namespace assize::reports {

/// The events of torn_run(): the first EndTxn of producer-1 is delayed by three seconds. Its second
/// try commits transaction 1; the late one then commits transaction 2 half way, and the rest of
/// that is aborted.
EventLog torn_events();

/// A run that tears a transaction, as transaction.version 1 may: made by hand.
RunSummary torn_run();

}  // namespace assize::reports
