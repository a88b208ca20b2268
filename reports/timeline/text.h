#pragma once

#include <cstddef>
#include <string>

#include "reports/trace/timeline.h"

namespace assize::reports {

struct TextOptions {
    bool ascii = false;       // Only ASCII characters.
    std::size_t width = 100;  // Columns, at least 40.
    bool legend = false;      // Explains the signs at the end.
};

/// Returns the timeline as lines of text, each with a newline.
std::string to_text(const Timeline& timeline, const TextOptions& options = {});

/// Returns the timeline as a Mermaid sequence diagram (GitHub draws them in Markdown, after
/// ```mermaid).
std::string to_mermaid(const Timeline& timeline);

}  // namespace assize::reports
