#include "reports/html/document_html.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <sstream>

#include "reports/drawing/svg.h"
#include "reports/drawing/text.h"
#include "reports/html/page.h"

namespace assize::reports {

namespace {

/// Builds the body of an HTML page. All output goes through put(), which escapes every argument.
/// Text from a user's file therefore cannot become markup.
class HtmlBody {
public:
    /// Appends `markup`, replacing each "{}" with the next of the escaped `texts`.
    template <class... Texts>
    void put(std::string_view markup, const Texts&... texts) {
        html_ += fmt::format(fmt::runtime(markup), escaped_for_xml(clean(texts))...);
    }

    void section(const Document::Section& section) {
        if (section.blocks.empty()) return;
        const bool is_detail = section.level == Document::Level::kDetail;
        put(is_detail ? "<details class=\"part{}\"" : "<section",
            section.is_printed ? "" : " only-on-screen");
        put(section.anchor.empty() ? ">" : " id=\"{}\">", section.anchor);
        if (is_detail || !section.heading.empty())
            put(is_detail ? "<summary><h2>{}</h2></summary>" : "<h2>{}</h2>", section.heading);
        for (const Document::Block& each : section.blocks) block(each);
        put(is_detail ? "</details>\n" : "</section>\n");
    }

    const std::string& html() const { return html_; }

private:
    static std::string_view class_of(std::optional<Tone> tone) {
        return tone ? to_string(*tone) : "";
    }

    void block(const Document::Block& block) {
        switch (block.kind) {
            case Document::Block::Kind::kParagraph:
                return put("<p class=\"{}\">{}</p>\n", class_of(block.tone), block.text);
            case Document::Block::Kind::kTable: return table(block, "scroll");
            case Document::Block::Kind::kCode: return code(block);
            case Document::Block::Kind::kPictures: return pictures(block.headings);
            case Document::Block::Kind::kPlot:
                // In the browser, document.js replaces this table with a plot.
                put("<h3>{}</h3>", block.text);
                return table(block, "plot");
            case Document::Block::Kind::kLinks: return links(block.headings);
        }
    }

    void table(const Document::Block& block, std::string_view style) {
        std::size_t columns = block.headings.size();
        for (const Document::Row& each : block.rows) columns = std::max(columns, each.size());
        // A table with this many columns needs a compact style on a phone.
        constexpr std::size_t kColumnsOfMatrix = 7;
        put(R"(<div class="{}"><table class="{}">)", style,
            columns < kColumnsOfMatrix ? "narrow" : "matrix");
        if (!block.headings.empty()) row(block.headings, "th", columns);
        for (const Document::Row& each : block.rows) row(each, "td", columns);
        put("</table></div>\n");
    }

    void row(const Document::Row& cells, std::string_view tag, std::size_t columns) {
        // Short cells, such as times and counts, are not wrapped.
        constexpr std::size_t kShort = 14;
        put("<tr>");
        for (const Document::Cell& cell : cells) {
            const std::size_t span = &cell == &cells.back() ? columns + 1 - cells.size() : 1;
            put("<{} class=\"{}{}\" colspan=\"{}\">", tag,
                cell.is_untried ? "untried" : class_of(cell.tone),
                cell.text.size() < kShort ? " short" : "", std::to_string(span));
            const std::string_view content =
                !cell.command.empty() ? "<details><summary>{0}</summary><code>{2}</code></details>"
                : cell.link.empty()   ? "{0}"
                                      : "<a href=\"{1}\">{0}</a>";
            put(content, cell.text, cell.link, cell.command);
            put("</{}>", tag);
        }
        put("</tr>\n");
    }

    void code(const Document::Block& block) {
        if (!block.label.empty()) put("<h3>{}</h3>", block.label);
        put("<div class=\"command\"><code>");
        std::istringstream lines(block.text);
        std::string_view markup = "{}";
        for (std::string line; std::getline(lines, line); markup = "\n{}") put(markup, line);
        put("</code></div>\n");
    }

    void pictures(const Document::Row& files) {
        put("<div class=\"sides\">");
        for (const Document::Cell& file : files) {
            put(file.text.empty() ? "<div>" : "<div><h3>{}</h3>", file.text);
            // A "data:" image gets no link, because browsers do not follow links to embedded data.
            put(file.link.starts_with("data:")
                    ? R"(<img src="{1}" alt="{0}"></div>)"
                    : R"(<a href="{1}"><img src="{1}" alt="{0}"></a></div>)",
                file.text, file.link);
        }
        put("</div>\n");
    }

    void links(const Document::Row& targets) {
        put("<ul class=\"links\">");
        for (const Document::Cell& each : targets)
            put(R"(<li><a href="{}">{}</a></li>)", each.link, each.text);
        put("</ul>\n");
    }

    std::string html_;
};

}  // namespace

std::string to_html_sections(const Document& document) {
    HtmlBody body;
    body.put("<h1 class=\"{}\">{}</h1>\n", to_string(document.tone()), document.result_line());
    for (const Document::Section& section : document.sections()) body.section(section);
    return body.html();
}

std::string to_html(const Document& document, std::string_view command) {
    HtmlBody bar;
    bar.put(R"(<header><div class="bar"><span class="badge {}">{}</span>)"
            R"(<span class="what">{}</span><nav>)"
            R"(<button id="theme" type="button" title="Light or dark">◐</button></nav></div>)"
            R"(</header>)",
            to_string(document.tone()), document.label(), command);
    return fmt::format("{}{}<main class=\"document\">{}</main>\n{}",
                       fmt::join(document_before_data(), ""), bar.html(),
                       to_html_sections(document), fmt::join(document_after_data(), ""));
}

}  // namespace assize::reports
