#pragma once

#include <cstddef>
#include <vector>

#include "reports/trace/timeline.h"

namespace assize::reports {

/// Splits a timeline into pages of at most `rows_most` rows. Each page begins with the last row of
/// the one before, and counts its own events. Requires: rows_most >= 2.
std::vector<Timeline> split_into_pages(Timeline timeline, std::size_t rows_most);

}  // namespace assize::reports
