#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/enum_names.h"

namespace assize::reports {

/// The colour of a result: green, red or yellow. It is the same in every form of the output.
enum class Tone : std::uint8_t { kGood, kBad, kUnsure };
/// Returns "good", "bad" or "unsure".
ENUM_NAMES(Tone);

/// The result of a command, for a reader. It is written as text for a terminal, as Markdown, or as
/// HTML (reports/html/document_html.h). All strings are plain text: each form escapes them.
class Document {
public:
    struct Cell {
        // Not explicit, so that a row can be written as {"a", "b"}.
        Cell(std::string words) : text(std::move(words)) {}
        Cell(const char* words) : text(words) {}
        Cell(std::string words, std::string target, std::optional<Tone> color = std::nullopt)
            : text(std::move(words)), link(std::move(target)), tone(color) {}

        std::string text;
        std::string link = {};  // A relative path or a URL. A terminal does not show it.
        std::optional<Tone> tone = std::nullopt;
    };
    using Row = std::vector<Cell>;

    /// A section of kDetail is printed only with -v. It is collapsed in Markdown and in HTML.
    enum class Level : bool { kMain, kDetail };

    /// The x values of a plot. Categories are any texts, and are drawn at equal distances.
    enum class Axis : bool { kNumbers, kCategories };

    struct Block {
        enum class Kind : std::uint8_t { kParagraph, kTable, kCode, kPictures, kPlot, kLinks };
        Kind kind;
        std::string text = {};   // The paragraph, the code, or the title of the plot.
        std::string label = {};  // The label of the code.
        std::optional<Tone> tone = std::nullopt;
        Row headings = {};
        std::vector<Row> rows = {};
        Axis axis = Axis::kNumbers;
    };
    struct Section {
        std::string heading = {};  // Empty for the first section, and for a footer.
        Level level = Level::kMain;
        std::vector<Block> blocks = {};
        std::string anchor = {};
    };

    /// Starts with the result line, which is "LABEL: sentence". Either part may be empty.
    /// A label that ends in BUT continues without the colon.
    Document(Tone tone, std::string label, std::string sentence);

    /// Starts a section. A section without blocks is not written.
    void heading(std::string text, Level level = Level::kMain);
    /// Starts a section without a heading, such as the list of files and commands at the end.
    void footer() { heading(""); }
    /// Makes the current section the target of the link "#name". Only HTML has such links.
    void anchor(std::string name) { sections_.back().anchor = std::move(name); }
    /// Adds a paragraph, unless the text is empty. A tone makes it stand out.
    void paragraph(std::string text, std::optional<Tone> tone = std::nullopt);
    /// Adds a table, unless it has no rows. `headings` may be empty. A row may have fewer cells
    /// than the others; its last cell then spans the remaining columns. A terminal wraps the last
    /// cell of each row, and aligns a column of numbers to the right. If the table is too wide, it
    /// writes the headings in two lines, and then moves the columns closer together.
    void table(Row headings, std::vector<Row> rows);
    /// Adds text that the reader copies, such as a command. Its lines are never broken. A terminal
    /// shows "label:  text", and aligns the labels of a section.
    void code(std::string label, std::string text);
    /// Adds pictures side by side. Each cell has a caption and the path of a file. A terminal does
    /// not show them.
    void pictures(Row files);
    /// Adds a line plot, which only HTML shows. The first column has the x values, and each further
    /// column is a line. Requires: each y value is a number, or empty for a gap.
    void plot(std::string title, Row headings, std::vector<Row> rows, Axis axis = Axis::kNumbers);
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
    Document::Level level = Document::Level::kMain;  // kDetail: all sections.
};

/// Returns the document for a terminal. Only code is wider than 100 columns.
std::string to_text(const Document& document, const TextStyle& style = {});

/// Returns the document as GitHub's Markdown.
std::string to_markdown(const Document& document);

}  // namespace assize::reports
