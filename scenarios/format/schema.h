#pragma once

#include <string>

#include "scenarios/format/language.h"

namespace assize::scenarios {

/// Returns the JSON Schema (draft 2020-12) of scenario files, or of plans, for editors and other
/// tools. Generated from the tables that the reader uses.
std::string json_schema(file::Language language = file::Language::kScenario);

}  // namespace assize::scenarios
