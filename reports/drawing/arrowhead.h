#pragma once

#include <cstdint>
#include <string>

#include "reports/drawing/picture.h"

namespace assize::reports {

/// A point in tenths, for the end of a slanted line and the corners of its head.
struct FinePoint {
    std::int32_t x_tenths;
    std::int32_t y_tenths;

    bool operator==(const FinePoint&) const = default;
};

FinePoint fine(Point point);
/// Returns "12" or "12.5".
std::string decimal(std::int32_t tenths);

/// The length of an arrowhead in points. Its width is 7/10 of that.
constexpr std::int32_t kHeadLength = 7;

/// The head of a line. Its tip is the end of the line.
struct Arrowhead {
    FinePoint base;  // The middle of its back, where the line stops.
    FinePoint left;
    FinePoint right;
};
Arrowhead arrowhead_of(const Line& line);

}  // namespace assize::reports
