#pragma once

#include <cstddef>
#include <string>

#include "reports/trace/timeline.h"

namespace assize::reports {

struct TextOptions {
    bool ascii = false;       // If true, only ASCII characters are used.
    std::size_t width = 100;  // The width in columns. It must be at least 40.
    bool legend = false;      // If true, a legend of the symbols is appended.
};

/// Returns the timeline as lines of text, each with a newline.
std::string to_text(const Timeline& timeline, const TextOptions& options = {});

/// Returns the timeline as a Mermaid sequence diagram. GitHub renders such a diagram in a Markdown
/// code block of type "mermaid".
std::string to_mermaid(const Timeline& timeline);

}  // namespace assize::reports
