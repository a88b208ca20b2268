#pragma once

#include <string>
#include <string_view>

#include "reports/drawing/picture.h"

namespace assize::reports {

/// Returns the picture as a DOT graph with all positions: `dot` draws it without a layout of its
/// own (layout=nop2, which is `neato -n2`). Shapes are nodes; lines are edges between invisible
/// points. The same picture gives the same bytes. Requires: texts are clean (text.h), ids differ.
std::string to_dot(const Picture& picture);

/// Returns clean text as a quoted string of DOT.
std::string dot_quoted(std::string_view text);

}  // namespace assize::reports
