#pragma once

#include "checkers/app/app_history.h"
#include "checkers/app/traffic.h"
#include "checkers/check.h"

namespace assize::checkers::app {

/// Checks client.protocol and the guarantees of the application except app.progress. Adds the
/// findings to `outside`, with their impacts, summaries and missing checks.
/// Requires: `cluster` has seen the last event of the run.
void check_application(const AppSetup& setup, const AppHistory& history, CheckerSet& cluster,
                       OutsideEvidence& outside);

}  // namespace assize::checkers::app
