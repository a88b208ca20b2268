#include "reports/document/document.h"

namespace assize::reports {

Document::Document(Tone tone, std::string label, std::string sentence)
    : tone_(tone), label_(std::move(label)), sentence_(std::move(sentence)) {}

void Document::heading(std::string text, Level level) {
    sections_.push_back({.heading = std::move(text), .level = level});
}

void Document::paragraph(std::string text, std::optional<Tone> tone) {
    if (text.empty()) return;
    sections_.back().blocks.push_back(
        {.kind = Block::Kind::kParagraph, .text = std::move(text), .tone = tone});
}

void Document::table(Row headings, std::vector<Row> rows) {
    if (rows.empty()) return;
    sections_.back().blocks.push_back(
        {.kind = Block::Kind::kTable, .headings = std::move(headings), .rows = std::move(rows)});
}

void Document::code(std::string label, std::string text) {
    if (text.ends_with('\n')) text.pop_back();
    sections_.back().blocks.push_back(
        {.kind = Block::Kind::kCode, .text = std::move(text), .label = std::move(label)});
}

void Document::pictures(Row files) {
    sections_.back().blocks.push_back(
        {.kind = Block::Kind::kPictures, .headings = std::move(files)});
}

void Document::plot(std::string title, Row headings, std::vector<Row> rows) {
    if (rows.empty()) return;
    sections_.back().blocks.push_back({.kind = Block::Kind::kPlot,
                                       .text = std::move(title),
                                       .headings = std::move(headings),
                                       .rows = std::move(rows)});
}

void Document::links(Row targets) {
    sections_.back().blocks.push_back(
        {.kind = Block::Kind::kLinks, .headings = std::move(targets)});
}

std::string Document::result_line() const {
    if (label_.empty() || sentence_.empty()) return label_ + sentence_;
    return label_ + (label_.ends_with(" BUT") ? " " : ": ") + sentence_;
}

}  // namespace assize::reports
