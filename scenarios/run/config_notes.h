#pragma once

#include <string>
#include <vector>

#include "scenarios/plan/plan.h"

namespace assize::scenarios {

/// Returns notes about settings of a plan that may surprise the reader: combinations that Kafka
/// accepts although they make no sense, and keys that the model ignores. Each note occurs once,
/// even if several nodes or clients have the setting. The note that can change the result of the
/// run most comes first.
std::vector<std::string> config_notes(const Plan& plan);

}  // namespace assize::scenarios
