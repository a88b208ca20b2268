#pragma once

#include <cstddef>
#include <cstdint>
#include <set>
#include <string>

#include "reports/drawing/arrangement.h"
#include "reports/drawing/grid.h"
#include "reports/drawing/picture.h"
#include "reports/drawing/routes.h"

namespace assize::reports {

/// Draws the arranged elements into the picture. Later calls draw on top of earlier calls.
class Painter {
public:
    Painter(const Arrangement& arrangement, const Grid& grid, const Routes& routes)
        : arrangement_(arrangement),
          timeline_(arrangement.timeline()),
          grid_(grid),
          routes_(routes) {}

    Picture paint() &&;

private:
    void guides();
    void lanes();
    void walls();
    void periods();
    void paint_period(const Timeline::Period& period, std::int32_t half, std::size_t which);
    void bands();
    void bars();
    void bar_texts();
    void heads(std::int32_t top);
    void firsts();
    void arrows();
    void arrow(const Arrangement::Wire& wire, const Route& route);
    void cross(Point middle);
    void flags();
    void flag(const Arrangement::Flag& flag, std::int32_t left);
    void dots();
    void labels();
    void rulers();
    void number(std::size_t row);
    void notes();

    std::int32_t band_half(std::size_t band) const;
    /// Returns the y coordinate of a row. For a row past the end, returns the bottom of the lanes.
    std::int32_t end_of(std::size_t row) const;
    Tag tag_of(sim::EventId event, std::string classes, std::string tooltip);

    const Arrangement& arrangement_;
    const Timeline& timeline_;
    const Grid& grid_;
    const Routes& routes_;
    Picture picture_;
    std::set<std::uint64_t> reported_;  // The events whose id an element already uses.
};

/// Returns a shape that contains only text. The text is centred vertically on `at`. Depending on
/// `align`, `at` is the left end, the middle or the right end of the text.
Shape text_at(Point at, Align align, Text text, Tag tag = {});

constexpr std::int32_t kTextHeight = 12;

}  // namespace assize::reports
