#pragma once

#include <string_view>
#include <vector>

#include "checkers/core/caveat_info.h"

namespace assize::checkers {

/// Returns the known causes of violations, sorted by id.
std::vector<const CaveatInfo*> list_caveats();
/// Returns null if no caveat has this id.
const CaveatInfo* find_caveat(std::string_view id);

}  // namespace assize::checkers
