#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string>

#include "scenarios/plan/format/value.h"

namespace assize::scenarios {

nlohmann::ordered_json json_of(const format::Value& value);

/// Returns the JSON Schema (draft 2020-12) of scenario files or plan files, for use by editors and
/// other tools. The schema is generated from the field definitions that the reader uses.
std::string json_schema(format::Language language = format::Language::kScenario);

}  // namespace assize::scenarios
