#pragma once

#include <string>
#include <vector>

#include "scenarios/hunt/results/hunt_result.h"

namespace assize::scenarios {

/// The state of the hunt that a JUnit file describes.
enum class HuntState { kRunning, kEnded };

/// Returns a JUnit file, as Jenkins, GitLab and GitHub actions read it: one test case for each
/// property, and for "crash" and "determinism". Properties without a failure are skipped tests
/// while the hunt runs, so that a hunt that was killed does not look as if it had passed.
std::string to_junit(const HuntResult& result, const std::vector<std::string>& properties,
                     const std::string& git, HuntState state);

}  // namespace assize::scenarios
