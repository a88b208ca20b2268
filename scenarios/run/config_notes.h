#pragma once

#include <map>
#include <string>
#include <vector>

#include "checkers/core/run_config.h"
#include "model/config/key_definitions.h"
#include "scenarios/plan/plan.h"

namespace assize::scenarios {

/// The settings of a plan, grouped by scope. If a key has several values, only one is kept. A value
/// that needs a permission takes precedence.
using SettingsByScope = std::map<model::config::Scope, model::config::Settings>;
SettingsByScope settings_in(const Plan& plan);

/// Returns notes about settings of a plan that may surprise the user. The notes cover combinations
/// that Kafka accepts although they make no sense, and keys that the model ignores. Each note
/// appears once, even if several nodes or clients have the setting. The notes are sorted by how
/// much they can affect the result of the run, most important first.
std::vector<std::string> config_notes(const Plan& plan);

/// Returns a note if the time limit for healing (`within`) is too short. A crashed broker cannot
/// rejoin until its old session has expired, and the limit must allow for that. ZooKeeper expires
/// sessions only once per tick, which adds to the wait.
std::optional<std::string> note_on_short_healing(const Plan& plan,
                                                 const checkers::RunConfig& setup);

}  // namespace assize::scenarios
