#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "sim/result.h"
#include "tests/conformance/answers.h"
#include "tests/conformance/script.h"
#include "tests/conformance/test_cluster.h"
#include "tests/conformance/values.h"

namespace assize::conformance {

/// A difference between Kafka's answer and ours, and the line of the script.
struct StepDifference {
    std::size_t line;
    Difference difference;
};

/// The result of a script.
struct Played {
    std::vector<StepDifference> differences;  // Empty if all answers are the same.
    std::vector<std::string> notes;  // Settings and features that the simulated cluster lacks.
};

/// Plays a script to a new cluster and compares the answers.
/// Fails: a step that cannot be done, such as a request with a field that Kafka does not have.
sim::Result<Played, ScriptError> play(const Script& script);

/// Like play(), to a cluster that exists. Adds the values that the steps bind to `bindings`.
sim::Result<std::vector<StepDifference>, ScriptError> play(const Script& script,
                                                           TestCluster& cluster,
                                                           Bindings& bindings);

}  // namespace assize::conformance
