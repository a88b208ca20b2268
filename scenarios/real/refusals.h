#pragma once

// The parts of a plan that real processes cannot be given.

#include <string>
#include <string_view>
#include <vector>

#include "scenarios/format/file_error.h"
#include "scenarios/plan/plan.h"

namespace assize::scenarios::real {

/// Returns each setting, fault and trigger that real processes cannot be given, with the reason:
/// "fault 2 (power_loss) cannot be given to a real Kafka: ...". `path` is the file of the plan.
/// Only faults have a line. Empty if the plan can run.
std::vector<FileError> refusals_of(const Plan& plan, std::string_view path);

/// Returns a note for each setting of the plan that only the model's scheduling or hardware has.
std::vector<std::string> notes_on_ignored_settings(const Plan& plan);

/// Returns true if the target can select no node. Clients are simulated on both targets.
bool selects_only_clients(const Target& target);

/// Returns true if a run on real processes has each event that the pattern matches in the model.
bool is_visible(const EventPattern& pattern);

}  // namespace assize::scenarios::real
