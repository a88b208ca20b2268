#pragma once

#include <string>

#include "model/planted_bug.h"
#include "sim/result.h"

namespace assize::scenarios {

/// Returns the planted bug of that name. Fails: with an error message that suggests another name.
sim::Result<model::PlantedBug, std::string> parse_bug(const std::string& name);

}  // namespace assize::scenarios
