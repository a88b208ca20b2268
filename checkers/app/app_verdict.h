#pragma once

#include "checkers/app/app_history.h"
#include "checkers/app/traffic.h"
#include "checkers/properties/run_state.h"
#include "checkers/verdict.h"

namespace assize::checkers::app {

/// Adds app.at-least-once, app.at-most-once and app.order to the verdict of a run with real
/// clients, with their impacts, summaries and missing checks. Then recomputes the overall result.
///
/// The cluster's own delivery guarantees, such as exactly-once, also depend on the application.
/// They become undecided unless the checks of the application passed.
/// Requires: `verdict` is the result of CheckerSet::finish() for `run`.
void add_app_verdict(const AppSetup& setup, const AppHistory& history, const RunState& run,
                     Verdict& verdict);

}  // namespace assize::checkers::app
