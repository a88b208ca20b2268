#pragma once

#include <cstdint>

#include "reports/drawing/picture.h"
#include "reports/trace/timeline.h"

namespace assize::reports {

/// Adds the meaning of all signs that occur, from `at` on, in lines no wider than `width`.
/// Returns the height of the legend.
std::int32_t paint_legend(const Timeline& timeline, Point at, std::int32_t width, Picture& picture);

}  // namespace assize::reports
