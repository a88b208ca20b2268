#pragma once

#include <string>
#include <vector>

namespace assize::scenarios::format {

/// Returns the names of the properties that runs are checked for, and that [expect] can contain.
const std::vector<std::string>& property_names();

}  // namespace assize::scenarios::format
