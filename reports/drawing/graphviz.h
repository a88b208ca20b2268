#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <tl/expected.hpp>
#include <vector>

namespace assize::reports {

/// Draws graphs by Graphviz: at their given positions, unless they name a `layout` engine.
/// Graphviz has global state. Requires: one object at a time, in one thread. The first one costs
/// about 30 ms, because Graphviz looks for fonts, and some memory that is never freed.
class Graphviz {
public:
    enum class Format : std::uint8_t { kSvg, kPng, kPdf };

    /// A picture, and the warnings of Graphviz, a line each. A picture that is too large for the
    /// renderer is scaled down with a warning only.
    struct Drawing {
        std::string bytes;
        std::vector<std::string> remarks;
    };

    Graphviz();
    ~Graphviz();
    Graphviz(const Graphviz&) = delete;
    Graphviz& operator=(const Graphviz&) = delete;

    /// Fails: if the text is no graph, or Graphviz lacks the renderer, with the message of
    /// Graphviz. Prints nothing.
    tl::expected<Drawing, std::string> draw(std::string_view dot, Format format);

private:
    struct State;
    std::unique_ptr<State> state_;
};

}  // namespace assize::reports
