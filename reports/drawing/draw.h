#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <tl/expected.hpp>
#include <vector>

#include "reports/drawing/layout.h"
#include "reports/trace/timeline.h"
#include "sim/enum_names.h"

namespace assize::reports {

enum class PictureFormat : std::uint8_t { kSvg, kPng, kPdf, kDot };
ENUM_NAMES(PictureFormat);
/// Returns the format for a file name such as "x.svg", or std::nullopt if the name does not end in
/// a picture format.
std::optional<PictureFormat> picture_format_of(std::string_view file_name);

/// A rendered picture.
struct Drawn {
    std::string bytes;
    std::vector<std::string> remarks;  // The warnings that Graphviz reported.
};

/// Draws one page of a timeline. PNG and PDF are rendered by Graphviz. A PNG is limited to 16,000
/// pixels in each direction, because the renderer would scale down a larger picture. A PDF page is
/// limited to 200 inches.
/// Fails: Graphviz reports an error, or the picture is too large for the format. If the picture is
/// too large, the error message includes advice.
tl::expected<Drawn, std::string> draw(const Timeline& page, PictureFormat format);

tl::expected<Drawn, std::string> draw(const Picture& picture, PictureFormat format);

/// Draws a DOT graph with Graphviz. The graph keeps its given positions unless it specifies a
/// `layout` engine. Nothing is printed to the terminal. The first call takes about 30 ms, because
/// Graphviz searches for fonts. It also allocates some memory that is never freed.
/// Requires: only one thread calls this function at a time, because Graphviz has global state.
/// Fails: the text is not a valid graph, or the renderer is not installed.
tl::expected<Drawn, std::string> draw_dot(std::string dot, PictureFormat format);

}  // namespace assize::reports
