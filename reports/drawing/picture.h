#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace assize::reports {

// A position in a picture. A picture consists of straight lines and of shapes that contain text.
// All positions are fixed, so the picture looks the same in DOT and SVG.
// Units: points (1/72 inch) from the upper left corner. x grows to the right, and y downwards.

struct Point {
    std::int32_t x;
    std::int32_t y;

    bool operator==(const Point&) const = default;
};

/// A rectangle.
struct Box {
    std::int32_t left;
    std::int32_t top;
    std::int32_t width;
    std::int32_t height;

    std::int32_t right() const { return left + width; }
    std::int32_t bottom() const { return top + height; }
    bool overlaps(const Box& other) const {
        return left < other.right() && other.left < right() && top < other.bottom() &&
               other.top < bottom();
    }
    bool operator==(const Box&) const = default;
};

/// A colour such as #0072B2, and its opacity. An empty colour paints nothing.
struct Paint {
    std::string_view colour = {};
    std::int32_t percent = 100;
};

enum class Dash : std::uint8_t { kSolid, kDashed, kDotted };

struct Stroke {
    std::string_view colour = {};
    std::int32_t tenths = 0;  // The line width, in tenths of a point.
    Dash dash = Dash::kSolid;
};

enum class FontWeight : std::uint8_t { kRegular, kBold };

/// The position of a text in its box.
enum class Align : std::uint8_t { kLeft, kMiddle, kRight };

/// One line of text. Requires: the text has been passed through clean() (text.h).
struct Text {
    std::string says = {};
    std::int32_t size = 10;
    FontWeight weight = FontWeight::kRegular;
    std::string_view colour = {};
    Align align = Align::kMiddle;
};

/// Links an element of the picture to the event that it shows, for tooltips and styles.
struct Tag {
    std::string id = {};       // Unique within the picture. Empty if the element shows no event.
    std::string classes = {};  // CSS classes, separated by spaces.
    std::string tooltip = {};
};

enum class Outline : std::uint8_t { kNone, kRectangle, kRounded, kHexagon, kOctagon, kCircle };

/// A shape that fills its box, with a text that is centred vertically.
struct Shape {
    Outline outline = Outline::kNone;
    Box box;
    Paint fill = {};
    Stroke border = {};
    Text text = {};
    Tag tag = {};
};

enum class Head : std::uint8_t { kNone, kFull, kHollow, kHalf };

/// A straight line.
struct Line {
    Point from;
    Point to;
    Stroke stroke = {};
    Head head = Head::kNone;
    Tag tag = {};
};

/// A complete picture. The lines are drawn first, then the shapes, each in the given order.
struct Picture {
    std::string title = {};  // The title that screen readers announce.
    std::int32_t width = 0;
    std::int32_t height = 0;
    std::vector<Line> lines = {};
    std::vector<Shape> shapes = {};
};

}  // namespace assize::reports
