#pragma once

#include <string>
#include <vector>

#include "reports/about/followed.h"
#include "scenarios/launch/saved_run.h"
#include "scenarios/run/exit_code.h"
#include "sim/result.h"

namespace assize::scenarios {

/// The help of the option --about, which `assize log` and `assize timeline` share.
inline constexpr char kAboutHelp[] =
    "Show only the events of a record (producer-1/41, orders-0@41), partition (orders-0), process, "
    "group, transactional id or znode";

/// Returns the events that the values of --about select. Names the other records that a given
/// offset has had on standard error.
/// Fails: no event is about one of the values, or the trace is damaged. The error has been printed.
sim::Result<reports::Followed, ExitCode> follow_about_option(const SavedRun& run,
                                                             const std::vector<std::string>& texts);

}  // namespace assize::scenarios
