#include "reports/drawing/draw.h"

#include <fmt/format.h>

#include <algorithm>

#include "reports/drawing/dot.h"
#include "reports/drawing/svg.h"

namespace assize::reports {

namespace {

// The maximum width and height of a PNG. Graphviz renders a PNG at 96 pixels per inch.
constexpr std::int32_t kMaxPixels = 16'000;
constexpr std::int32_t kMaxPdfPoints = 14'400;

std::optional<std::string> too_large(const Picture& picture, PictureFormat format) {
    const std::int32_t longer = std::max(picture.width, picture.height);
    if (format == PictureFormat::kPng && longer * 96 / 72 > kMaxPixels) {
        return fmt::format(
            "a PNG of this would have {} x {} pixels, and more than {} cannot be drawn: write an "
            "SVG, or show less",
            picture.width * 96 / 72, picture.height * 96 / 72, kMaxPixels);
    }
    if (format == PictureFormat::kPdf && longer > kMaxPdfPoints) {
        return fmt::format(
            "a PDF page of this would be {} x {} inches, and 200 is the most: write an SVG, or "
            "show less",
            picture.width / 72, picture.height / 72);
    }
    return std::nullopt;
}

}  // namespace

std::optional<PictureFormat> picture_format_of(std::string_view file_name) {
    for (const PictureFormat format :
         {PictureFormat::kSvg, PictureFormat::kPng, PictureFormat::kPdf, PictureFormat::kDot}) {
        if (file_name.ends_with(fmt::format(".{}", to_string(format)))) return format;
    }
    return std::nullopt;
}

tl::expected<Drawn, std::string> draw(const Timeline& page, PictureFormat format) {
    return draw(lay_out(page), format);
}

tl::expected<Drawn, std::string> draw(const Picture& picture, PictureFormat format) {
    if (const auto rejection = too_large(picture, format)) return tl::unexpected(*rejection);
    if (format == PictureFormat::kSvg) return Drawn{to_svg(picture), {}};
    return draw_dot(to_dot(picture), format);
}

}  // namespace assize::reports
