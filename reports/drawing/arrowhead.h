#pragma once

#include <cstdint>
#include <string>

#include "reports/drawing/picture.h"

namespace assize::reports {

/// A position in tenths of a point. The ends of slanted lines and the corners of arrowheads need
/// this precision.
struct FinePoint {
    std::int32_t x_tenths;
    std::int32_t y_tenths;

    bool operator==(const FinePoint&) const = default;
};

FinePoint fine(Point point);
/// Formats a number of tenths as a decimal, such as "12" or "12.5".
std::string decimal(std::int32_t tenths);

/// The length of an arrowhead in points. The width is 7/10 of the length.
constexpr std::int32_t kHeadLength = 7;

/// The arrowhead of a line. The tip of the arrowhead is the line's end point.
struct Arrowhead {
    FinePoint base;  // The middle of the back edge. The drawn line stops here.
    FinePoint left;
    FinePoint right;
};
Arrowhead arrowhead_of(const Line& line);

}  // namespace assize::reports
