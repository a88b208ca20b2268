#pragma once

#include <cstdint>
#include <optional>
#include <span>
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
/// Returns the format for a file name such as "x.svg"; none if it is no picture.
std::optional<PictureFormat> picture_format_of(std::string_view file_name);

/// A picture, as the bytes of a file.
struct Drawn {
    std::string bytes;
    std::vector<std::string> remarks;  // Warnings of Graphviz.
};

/// Draws pages, one below the other. Graphviz writes PNG and PDF.
/// Fails: if the picture is too large for the format, with advice (a PNG has at most 16 000 pixels
/// in each direction, because its renderer would scale down a larger one; a PDF page has 200
/// inches); and if Graphviz fails.
tl::expected<Drawn, std::string> draw(std::span<const Timeline> pages, PictureFormat format,
                                      const LayoutOptions& options = {});
tl::expected<Drawn, std::string> draw(const Timeline& page, PictureFormat format,
                                      const LayoutOptions& options = {});

tl::expected<Drawn, std::string> draw(const Picture& picture, PictureFormat format);

/// Draws a DOT graph with the layout engine that it names. Fails: if Graphviz fails.
tl::expected<Drawn, std::string> draw_dot(std::string dot, PictureFormat format);

}  // namespace assize::reports
