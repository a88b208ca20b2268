#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <tl/expected.hpp>
#include <vector>

namespace assize::reports {

/// Draws graphs with Graphviz. A graph keeps its given positions unless it specifies a `layout`
/// engine. The first use takes about 30 ms, because Graphviz searches for fonts. It also allocates
/// some memory that is never freed.
/// Requires: only one object exists at a time, and only one thread uses it, because Graphviz has
/// global state.
class Graphviz {
public:
    enum class Format : std::uint8_t { kSvg, kPng, kPdf };

    /// A rendered picture, and Graphviz's warnings (one line each). If a picture is too large for
    /// the renderer, Graphviz scales it down and only reports a warning.
    struct Drawing {
        std::string bytes;
        std::vector<std::string> remarks;
    };

    Graphviz();
    ~Graphviz();
    Graphviz(const Graphviz&) = delete;
    Graphviz& operator=(const Graphviz&) = delete;

    /// Renders a DOT graph. Nothing is printed to the terminal.
    /// Fails: the text is not a valid graph, or the renderer is not installed. The error is
    /// Graphviz's message.
    tl::expected<Drawing, std::string> draw(std::string_view dot, Format format);

private:
    struct State;
    std::unique_ptr<State> state_;
};

}  // namespace assize::reports
