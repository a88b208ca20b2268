#pragma once

#include "checkers/app/app_history.h"
#include "checkers/app/traffic.h"
#include "checkers/properties/run_state.h"
#include "checkers/verdict.h"

namespace assize::checkers::app {

/// Adds app.at-least-once and app.at-most-once to the verdict of a session, with their impacts,
/// summaries and missing checks, and decides its result anew. Makes the properties of delivery
/// undecided where they depend on an application that was not checked.
/// Requires: the verdict is that of CheckerSet::finish() for `run`.
void add_app_verdict(const AppSetup& setup, const AppHistory& history, const RunState& run,
                     Verdict& verdict);

}  // namespace assize::checkers::app
