#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "reports/html/markup.h"

namespace assize::scenarios::confirm {

/// A page that is written in Markdown and in HTML at once. All arguments are plain text.
class StoryPage {
public:
    struct Linked {
        std::string text;
        std::string link = {};  // A relative path. Empty: the text is no link.
    };
    using Row = std::vector<Linked>;

    /// `tone` is the colour of the label: "good", "bad" or "unsure".
    StoryPage(std::string_view label, std::string_view tone, const std::string& title);

    void heading(std::string_view text);
    void paragraph(std::string_view text);
    /// Writes a paragraph that no reader can miss.
    void warning(std::string_view text);
    /// The first row has the headings.
    void table(const std::vector<Row>& rows);
    void code(const std::string& text);
    /// Writes pictures side by side, each below its text.
    void pictures(const Row& files);

    const std::string& markdown() const { return markdown_; }
    std::string html() const;

private:
    std::string markdown_;
    reports::Markup html_;
};

}  // namespace assize::scenarios::confirm
