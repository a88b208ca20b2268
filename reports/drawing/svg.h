#pragma once

#include <string>
#include <string_view>

#include "reports/drawing/picture.h"

namespace assize::reports {

/// Returns the picture as an SVG 1.1 document. Graphviz would draw the same picture, but takes 50
/// times as long. The output is deterministic.
std::string to_svg(const Picture& picture);

/// Escapes text for use in XML content and attributes.
/// Requires: `text` has been passed through clean() (text.h).
std::string escaped_for_xml(std::string_view text);

}  // namespace assize::reports
