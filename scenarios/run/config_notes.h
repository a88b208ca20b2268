#pragma once

#include <string>
#include <vector>

#include "scenarios/plan/plan.h"

namespace assize::scenarios {

/// Returns notes about settings of a plan that may surprise the user. The notes cover combinations
/// that Kafka accepts although they make no sense, and keys that the model ignores. Each note
/// appears once, even if several nodes or clients have the setting. The notes are sorted by how
/// much they can affect the result of the run, most important first.
std::vector<std::string> config_notes(const Plan& plan);

}  // namespace assize::scenarios
