#pragma once

#include <string>
#include <vector>

#include "scenarios/hunt/results/hunt_result.h"

namespace assize::scenarios {

/// Returns a JUnit file, as Jenkins, GitLab and GitHub actions read it: one test case for each
/// property, and for "crash" and "determinism".
///
/// `trouble` is why the hunt does not pass, apart from its failures; empty if nothing is wrong. It
/// is the error of one more test case, "hunt". Properties without a failure are then skipped tests,
/// so that a hunt that was killed or proves nothing does not look as if it had passed.
std::string to_junit(const HuntResult& result, const std::vector<std::string>& properties,
                     const std::string& git, const std::string& trouble);

}  // namespace assize::scenarios
