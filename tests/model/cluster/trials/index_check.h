#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "sim/fiber.h"

namespace assize::model {

/// Reads all segments below a log directory of the fiber's host, batch by batch, and checks their
/// indexes (`index_matches_log`): each entry must have the position of a batch, or the largest
/// timestamp up to there. Returns descriptions of the errors.
/// Requires: no log is being written there.
std::vector<std::string> check_indexes(sim::Fiber& fiber, std::string_view log_directory);

}  // namespace assize::model
