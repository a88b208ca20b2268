#include <fmt/format.h>

#include <algorithm>
#include <cctype>

#include "reports/document/document.h"
#include "sim/quoting.h"

namespace assize::reports {

namespace {

/// Escapes text for Markdown. An underscore inside a word is not escaped, because it is no markup.
std::string for_markdown(std::string_view text) {
    std::string escaped;
    for (std::size_t i = 0; i < text.size(); ++i) {
        const bool is_markup = std::string_view("\\`*[<|#~&$").find(text[i]) != text.npos;
        const bool is_in_word = i > 0 && std::isalnum(static_cast<unsigned char>(text[i - 1])) != 0;
        if (is_markup || (text[i] == '_' && !is_in_word)) escaped += '\\';
        escaped += static_cast<unsigned char>(text[i]) < ' ' ? ' ' : text[i];
    }
    return escaped;
}

std::string markdown_row(const Document::Row& cells, std::size_t columns) {
    std::string line;
    for (std::size_t i = 0; i < columns; ++i) {
        std::string text = i < cells.size() ? for_markdown(cells[i].text) : "";
        if (!text.empty() && !cells[i].link.empty() && !cells[i].link.starts_with('#'))
            text = fmt::format("[{}](<{}>)", text, for_markdown(cells[i].link));
        if (!text.empty() && cells[i].tone == Tone::kBad) text = "**" + text + "**";
        line += "| " + text + " ";
    }
    return line + "|\n";
}

std::string markdown_table(const Document::Row& headings, const std::vector<Document::Row>& rows) {
    std::size_t columns = headings.size();
    for (const Document::Row& row : rows) columns = std::max(columns, row.size());
    std::string text = markdown_row(headings, columns) + "|";
    for (std::size_t i = 0; i < columns; ++i) text += "---|";
    text += "\n";
    for (const Document::Row& row : rows) text += markdown_row(row, columns);
    return text;
}

std::string markdown_code(const Document::Block& block) {
    std::string fence = "```";
    while (block.text.find(fence) != std::string::npos) fence += '`';
    const std::string label = block.label.empty() ? "" : for_markdown(block.label) + ":\n\n";
    return fmt::format("{0}{1}\n{2}\n{1}\n", label, fence, block.text);
}

std::string markdown_pictures(const Document::Row& files) {
    if (files.size() == 1 && files[0].text.empty()) return fmt::format("![]({})\n", files[0].link);
    Document::Row captions;
    std::string images;
    for (const Document::Cell& file : files) {
        captions.emplace_back(file.text);
        images += fmt::format("| ![]({}) ", file.link);
    }
    return markdown_table(captions, {}) + images + "|\n";
}

std::string markdown_of(const Document::Block& block) {
    switch (block.kind) {
        case Document::Block::Kind::kParagraph:
            return fmt::format("\n{0}{1}{0}\n", block.tone ? "**" : "", for_markdown(block.text));
        case Document::Block::Kind::kTable:
            return "\n" + markdown_table(block.headings, block.rows);
        case Document::Block::Kind::kCode: return "\n" + markdown_code(block);
        case Document::Block::Kind::kPictures: return "\n" + markdown_pictures(block.headings);
        case Document::Block::Kind::kPlot:
        case Document::Block::Kind::kLinks: break;
    }
    return "";
}

}  // namespace

std::string to_markdown(const Document& document) {
    std::string text = "# " + for_markdown(document.result_line()) + "\n";
    for (const Document::Section& section : document.sections()) {
        std::string body;
        for (const Document::Block& block : section.blocks) body += markdown_of(block);
        const std::string heading = for_markdown(section.heading);
        if (body.empty() || heading.empty()) {
            text += body;
        } else if (section.level == Document::Level::kDetail) {
            text +=
                fmt::format("\n<details><summary>{}</summary>\n{}\n</details>\n", heading, body);
        } else {
            text += fmt::format("\n## {}\n{}", heading, body);
        }
    }
    return sim::with_controls_escaped(text);
}

}  // namespace assize::reports
