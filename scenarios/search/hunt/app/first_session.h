#pragma once

// What the first session of a hunt says about the tests that are possible.

#include <optional>
#include <string>

#include "scenarios/search/batch/program_runner.h"
#include "scenarios/search/batch/results/case_results.h"

namespace assize::scenarios {

/// The reason why the hunt cannot start. The hunt finds such a problem in its first session, which
/// runs the application without added faults.
struct NoHunt {
    std::string why;
    int exit_status;
    std::string output = {};  // The last lines of the session's output.
};

/// Returns std::nullopt if the session has passed with records, or has a failure to report.
std::optional<NoHunt> rejection_of_first_session(const Outcome& outcome);

/// Adds the services that have no step to CaseResults::untried. Returns the reason why the hunt
/// cannot pass, or an empty string.
std::string note_untried_services(const ProgramRun& first, bool has_virtual_time,
                                  CaseResults& results);

}  // namespace assize::scenarios
