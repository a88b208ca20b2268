#pragma once

#include <string_view>

#include "reports/drawing/picture.h"
#include "reports/trace/timeline.h"

namespace assize::reports {

// These colours come from the Okabe-Ito palette, which colour-blind readers can distinguish. Colour
// is never the only cue: a shape, a dash pattern or a word gives the same information. The palette
// is too light for small text on white, so text uses darker colours. The text colours have a
// contrast ratio of at least 5 (WCAG requires 4.5).

constexpr std::string_view kPaper = "#FFFFFF";
constexpr std::string_view kInk = "#1A1A1A";
constexpr std::string_view kGreyText = "#595959";
constexpr std::string_view kGrey = "#6E6E6E";
constexpr std::string_view kLightGrey = "#B8B8B8";
constexpr std::string_view kPaleGrey = "#ECECEC";
constexpr std::string_view kBarGrey = "#F3F3F3";
constexpr std::string_view kVermilionGuide = "#F5CDB8";
constexpr std::string_view kBlue = "#0072B2";
constexpr std::string_view kSkyBlue = "#56B4E9";
constexpr std::string_view kGreen = "#009E73";
constexpr std::string_view kOrange = "#E69F00";
constexpr std::string_view kVermilion = "#D55E00";
constexpr std::string_view kPurple = "#CC79A7";
constexpr std::string_view kBlueText = "#005A8E";
constexpr std::string_view kGreenText = "#00704F";
constexpr std::string_view kVermilionText = "#A84300";
constexpr std::string_view kPurpleText = "#8A3A66";

/// Returns the line style for a lane in this state.
Stroke stroke_of(Timeline::LaneStateKind state);
/// Returns true if the lane's line is drawn in this state. The line is not drawn before the lane's
/// process has started.
bool is_drawn(const Timeline::LaneState& state);
/// Returns the meaning of a lane's state, for the legend.
std::string_view legend_text_of(Timeline::LaneStateKind state);

/// Returns the fill of a period's band. Consecutive generations of a group get different fills.
Paint paint_of(const Timeline::Period& period, std::size_t which);
/// Returns the meaning of a period's band, for the legend.
std::string_view legend_text_of(Timeline::PeriodKind kind);

/// The style of a message's arrow.
struct ArrowStyle {
    Stroke stroke;
    Head head;
    std::string_view text;
    std::string_view classes;
};
ArrowStyle style_of(Timeline::Fate fate);

/// The style of a flag, which is the label that shows a mark on its lane.
struct FlagStyle {
    Outline outline = Outline::kRectangle;
    Paint fill;
    Stroke border;
    std::string_view text;
    std::string_view glyph;  // A symbol that is drawn before the text.
};
FlagStyle style_of(Timeline::MarkKind kind);

}  // namespace assize::reports
