#pragma once

#include <string>
#include <vector>

namespace assize::scenarios::format {

/// Returns the names of all guarantees that Assize checks. These are the names that [expect]
/// accepts.
const std::vector<std::string>& property_names();

}  // namespace assize::scenarios::format
