#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "sim/enum_names.h"

namespace assize::reports {

/// The colour of a result: green, red or yellow. All output formats use the same colour.
enum class Tone : std::uint8_t { kGood, kBad, kUnsure };
/// Returns "good", "bad" or "unsure".
ENUM_NAMES(Tone);

/// The human-readable result of a command. A document can be written as terminal text, as Markdown,
/// or as HTML (reports/html/document_html.h). All strings are plain text, because each output
/// format does its own escaping.
class Document {
public:
    struct Cell {
        // These constructors are implicit, so that a row can be written as {"a", "b"}.
        Cell(std::string words) : text(std::move(words)) {}
        Cell(const char* words) : text(words) {}
        Cell(std::string words, std::string target, std::optional<Tone> color = std::nullopt)
            : text(std::move(words)), link(std::move(target)), tone(color) {}

        std::string text;
        std::string link = {};  // A relative path or a URL. A terminal does not show it.
        std::optional<Tone> tone = std::nullopt;
        std::string command = {};  // A command that HTML shows when the reader opens the cell.
        bool is_untried = false;  // HTML hatches such a cell, so that it does not look like a pass.
    };
    using Row = std::vector<Cell>;

    /// The level of a section. A terminal prints a kDetail section only with -v. Markdown and HTML
    /// show a kDetail section collapsed.
    enum class Level : bool { kMain, kDetail };

    struct Block {
        enum class Kind : std::uint8_t { kParagraph, kTable, kCode, kPictures, kPlot, kLinks };
        Kind kind;
        std::string text = {};   // The paragraph, the code, or the title of the plot.
        std::string label = {};  // The label of a code block.
        std::optional<Tone> tone = std::nullopt;
        Row headings = {};
        std::vector<Row> rows = {};
    };
    struct Section {
        std::string heading = {};  // Empty for the first section, and for a footer.
        Level level = Level::kMain;
        std::vector<Block> blocks = {};
        std::string anchor = {};
        bool is_printed = true;
    };

    /// Creates a document that starts with the result line "LABEL: sentence". The label or the
    /// sentence may be empty. A label such as "NO DATA LOST, BUT", which ends in "BUT", gets no
    /// colon.
    Document(Tone tone, std::string label, std::string sentence);

    /// Starts a section. A section without blocks is not written.
    void heading(std::string text, Level level = Level::kMain);
    /// Starts a section without a heading, such as the list of files and commands at the end.
    void footer() { heading(""); }
    /// Makes the current section the target of the link "#name". Only HTML has such links.
    void anchor(std::string name) { sections_.back().anchor = std::move(name); }
    /// Omits the current kDetail section when a browser prints the document.
    void leave_off_paper() { sections_.back().is_printed = false; }
    /// Adds a paragraph, unless the text is empty. A paragraph with a tone is highlighted.
    void paragraph(std::string text, std::optional<Tone> tone = std::nullopt);
    /// Adds a table, unless it has no rows. `headings` may be empty. If a row has fewer cells than
    /// the other rows, its last cell spans the remaining columns. In a terminal, the last cell of
    /// each row is wrapped, and columns of numbers are right-aligned. If the table is too wide for
    /// the terminal, the headings are split into two lines. If that is not enough, the gaps between
    /// the columns are reduced.
    void table(Row headings, std::vector<Row> rows);
    /// Adds text that the reader will copy, such as a command. The text is never wrapped. A
    /// terminal shows "label:  text", and aligns the labels within a section.
    void code(std::string label, std::string text);
    /// Adds pictures side by side. Each cell holds a caption and a file path. A terminal does not
    /// show pictures.
    void pictures(Row files);
    /// Adds a line plot, which only HTML shows. The first column holds the x values, which are
    /// arbitrary strings and are drawn evenly spaced. Each further column is drawn as a line.
    /// Requires: each y value is a number, or is empty to leave a gap.
    void plot(std::string title, Row headings, std::vector<Row> rows);
    /// Adds a list of links, which only HTML shows.
    void links(Row targets);

    Tone tone() const { return tone_; }
    const std::string& label() const { return label_; }
    const std::string& sentence() const { return sentence_; }
    std::string result_line() const;
    const std::vector<Section>& sections() const { return sections_; }

private:
    Tone tone_;
    std::string label_;
    std::string sentence_;
    std::vector<Section> sections_{1};  // Never empty.
};

enum class Color : bool { kNo, kYes };

struct TextStyle {
    Color color = Color::kNo;
    Document::Level level = Document::Level::kMain;  // kDetail prints all sections.
};

/// Formats the document for a terminal. Only code blocks can be wider than 100 columns.
std::string to_text(const Document& document, const TextStyle& style = {});

/// Formats the document as GitHub Flavored Markdown.
std::string to_markdown(const Document& document);

}  // namespace assize::reports
