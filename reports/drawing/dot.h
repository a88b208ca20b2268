#pragma once

#include <string>
#include <string_view>

#include "reports/drawing/picture.h"

namespace assize::reports {

/// Returns the picture as a DOT graph in which every position is fixed, so `dot` does no layout
/// (layout=nop2, which equals `neato -n2`). Shapes become nodes, and lines become edges between
/// invisible points. The output is deterministic.
/// Requires: all texts have been passed through clean() (text.h), and all ids are unique.
std::string to_dot(const Picture& picture);

/// Returns the text as a quoted DOT string. The text must have been passed through clean().
std::string dot_quoted(std::string_view text);

}  // namespace assize::reports
