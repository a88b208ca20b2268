#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "reports/drawing/arrangement.h"
#include "reports/drawing/grid.h"

namespace assize::reports {

/// The position of an arrow and of its label.
struct Route {
    Point from;
    /// The tip of the arrow. The arrow of a lost message ends before it reaches the receiver.
    Point to;
    std::optional<Box> label;  // Empty if the arrow has no label, or the label does not fit.
    std::string text;          // The label, shortened if necessary.
};

/// The routes of all arrows. No label overlaps another element.
struct Routes {
    std::vector<Route> of_wire;
    /// The indexes of the arrows whose label does not fit, in Arrangement::wires().
    std::vector<std::size_t> without_room;
};
Routes find_routes(const Arrangement& arrangement, const Grid& grid);

}  // namespace assize::reports
