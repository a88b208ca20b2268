#include <fmt/ranges.h>

#include <algorithm>
#include <sstream>
#include <utility>

#include "reports/drawing/text.h"
#include "reports/document/colors.h"
#include "reports/document/text_wrapper.h"
#include "scenarios/audit/report/audit_report.h"
#include "scenarios/audit/report/audit_words.h"

namespace assize::scenarios::audit {

namespace {

/// Lines for a terminal. Control characters of the user's files never reach it.
class AuditScreen {
public:
    static constexpr std::size_t kColumns = 100;
    static constexpr std::size_t kMargin = 10;  // For the names of entries.

    explicit AuditScreen(reports::Color color) : color_(color) {}

    std::string painted(const std::string& text, std::string_view code) const {
        if (color_ == reports::Color::kNo || code.empty()) return text;
        return fmt::format("{}{}{}", code, text, reports::kPlain);
    }

    /// Writes a line as it is.
    void line(std::string text = {}) { wrapper_.lines().push_back(std::move(text)); }

    /// Writes text that is broken between words.
    void paragraph(std::string_view head, std::string_view text, std::string_view code = {}) {
        const std::size_t first = height();
        wrapper_.text(head, reports::clean(text));
        for (std::size_t at = first; at < height(); ++at) {
            wrapper_.lines()[at] = painted(wrapper_.lines()[at], code);
        }
    }
    void entry(std::string_view name, std::string_view text) {
        paragraph(reports::padded(name, kMargin), text);
    }
    void phrases(std::string_view name, const std::vector<std::string>& phrases) {
        wrapper_.phrases(reports::padded(name, kMargin), phrases, "; ", kMargin);
    }
    /// Writes text that the user copies, so its lines are never broken.
    void verbatim(std::string_view name, const std::string& text) {
        std::istringstream lines(text);
        for (std::string each; std::getline(lines, each); name = "") {
            line(reports::padded(name, kMargin) + reports::clean(each));
        }
    }
    /// Writes texts until they have taken `lines` lines, but at least `least`, and counts the
    /// others.
    void first_of(std::string_view name, const std::vector<std::string>& texts, std::size_t lines,
                  std::size_t least) {
        const std::size_t end = height() + lines;
        for (std::size_t at = 0; at < texts.size(); ++at, name = "") {
            const bool is_full = height() >= end && at + 1 < texts.size();
            if (at >= least && (is_full || texts[at].size() > lines * kColumns)) {
                return entry("", fmt::format("and {} more in audit.html", texts.size() - at));
            }
            entry(name, texts[at]);
        }
    }

    std::size_t height() const { return wrapper_.lines().size(); }
    std::string text() const { return fmt::format("{}\n", fmt::join(wrapper_.lines(), "\n")); }

private:
    reports::Color color_;
    reports::TextWrapper wrapper_{kColumns};
};

// The result should fit on two screens. Later fixes and bugs are shown without examples.
constexpr std::size_t kLinesOfFixes = 36;

/// Returns the two lines of headings and a line for each row. A column is as wide as its contents,
/// and `spacing` blanks precede it. If the table does not fit, the spacing is reduced.
std::vector<std::string> table_lines(const AuditScreen& screen, const AuditResult& result,
                                     std::size_t spacing) {
    const std::vector<wording::Advice> advice = wording::advice_of(result);
    std::size_t total = 0;
    for (const Row& row : result.rows) total = std::max(total, row.fault.size());
    std::vector<std::string> lines{reports::padded("", total), reports::padded("fault", total)};
    for (const Row& row : result.rows) lines.push_back(reports::padded(row.fault, total));
    const std::size_t faults = total;
    for (std::size_t harm = 0; harm < kHarms; ++harm) {
        const std::string_view heading = wording::kHarmNames[harm].heading;
        const std::size_t last = heading.find(' ') + 1;
        std::vector<std::pair<std::string, std::string>> cells;  // Each number with its mark.
        std::size_t numbers = 0, marks = 0;
        for (const Row& row : result.rows) {
            const wording::Advice* found = advice_for(advice, {&row, harm});
            const auto& [number, mark] =
                cells.emplace_back(wording::cell_text({&row, harm}),
                                   found ? (spacing > 0 ? " [" : "[") + found->mark + "]" : "");
            numbers = std::max(numbers, number.size());
            marks = std::max(marks, mark.size());
        }
        const std::size_t width = std::max(numbers + marks, heading.size() - last);
        const auto add = [&](std::size_t line, std::string_view text, std::string_view mark,
                             std::string_view code) {
            const std::string cell = fmt::format("{:>{}}{}", text, width - marks, mark);
            lines[line].append(std::max<std::size_t>(spacing, 1), ' ');
            lines[line].append(screen.painted(cell, code)).append(width - cell.size(), ' ');
        };
        add(0, heading.substr(0, last ? last - 1 : 0), "", "");
        add(1, heading.substr(last), "", "");
        const bool is_outage = harm >= static_cast<std::size_t>(Harm::kWriteOutage);
        for (std::size_t line = 2; const auto& [number, mark] : cells) {
            add(line++, number, mark,
                mark.empty() ? ""
                : is_outage  ? reports::kYellow
                             : reports::kRed);
        }
        total += std::max<std::size_t>(spacing, 1) + width;
    }
    if (total > AuditScreen::kColumns && spacing > 0)
        return table_lines(screen, result, spacing - 1);
    for (std::size_t line = 2; const Row& row : result.rows) {
        if (const std::string why = wording::why_empty(row); !why.empty()) {
            lines[line] =
                reports::clipped(reports::padded(row.fault, faults + 2) + reports::clean(why),
                                 AuditScreen::kColumns);
        }
        ++line;
    }
    for (std::string& line : lines) line.erase(line.find_last_not_of(' ') + 1);
    return lines;
}

/// Leaves no edit out, because a part of the edits may give a cluster that was never tried.
void write_edits(AuditScreen& screen, const std::vector<Edit>& edits) {
    for (const char* name = "  edit";
         const auto& [instruction, text] : wording::edit_texts(edits)) {
        screen.verbatim(std::exchange(name, ""),
                        instruction.empty() ? text : instruction + "\n" + text);
    }
}

void write_advice(AuditScreen& screen, const wording::Advice& advice) {
    const bool is_first = screen.height() == 0;
    const bool is_short = screen.height() >= kLinesOfFixes && advice.fix;
    if (!is_short) screen.line();
    screen.paragraph("[" + advice.mark + "] ", advice.title, reports::kBoldCode);
    std::vector<std::string> cells = cells_by_harm(advice);
    if (advice.fix) cells.push_back(evidence_of(advice));
    screen.phrases(advice.fix ? "  clears" : "  harm", cells);
    if (advice.fix && !advice.shares_lines) write_edits(screen, advice.fix->edits);
    if (advice.fix && !advice.fix->price.empty()) screen.entry("  price", advice.fix->price);
    if (is_short) return;
    const Cell& example = advice.places.front().cell();
    if (!example.cause.empty() && (is_first || !advice.fix)) screen.entry("  cause", example.cause);
    if (!example.plan.empty()) screen.verbatim("  example", wording::replay_command(example.plan));
}

std::string understood_lines(const AuditResult& result, reports::Color color, bool is_whole) {
    AuditScreen screen(color);
    for (const wording::Entry& entry : wording::understood(result)) {
        screen.first_of(entry.name, entry.texts, 3,
                        is_whole || entry.name == "topics" ? entry.texts.size() : 0);
    }
    const auto write = [&](const char* name, const std::vector<Note>& notes, std::size_t lines) {
        const auto of_loss = std::ranges::count(notes, Note::Weight::kLoss, &Note::weight);
        screen.first_of(name, wording::note_texts(notes, result.deployment), lines,
                        is_whole ? notes.size() : static_cast<std::size_t>(of_loss));
    };
    write("assumed", result.deployment.assumed, 8);
    write("ignored", result.deployment.ignored, 3);
    return screen.text();
}

}  // namespace

std::string understood_text(const AuditResult& result, reports::Color color) {
    return understood_lines(result, color, false);
}

std::string all_understood_text(const AuditResult& result, reports::Color color) {
    return understood_lines(result, color, true);
}

std::string table_text(const AuditResult& result, reports::Color color) {
    AuditScreen screen(color);
    const wording::Answer answer = wording::answer_of(result);
    screen.paragraph("", answer.sentence, reports::color_of(answer.tone));
    if (!answer.detail.empty()) screen.paragraph("", answer.detail);
    screen.line();
    for (std::size_t at = 0; const std::string& line : table_lines(screen, result, 2)) {
        screen.line(screen.painted(line, at++ < 2 ? reports::kBoldCode : ""));
    }
    screen.paragraph("", wording::table_legend(result));
    return screen.text();
}

std::string details_text(const AuditResult& result, reports::Color color) {
    AuditScreen screen(color);
    const std::vector<wording::Advice> advice = wording::advice_of(result);
    for (const wording::Advice& each : advice) write_advice(screen, each);
    if (const std::string title = wording::shared_edits_title(advice); !title.empty()) {
        screen.line();
        screen.paragraph("", title, reports::kBoldCode);
        write_edits(screen, wording::shared_edits(result, advice));
    }
    if (const std::string together = all_fixes_sentence(result, advice); !together.empty()) {
        screen.line();
        screen.paragraph("",
                         together + " Edit each file from its end, so that the line numbers hold.");
    }
    if (!result.known_bugs.empty()) {
        screen.line();
        screen.paragraph("", wording::bugs_title(result), reports::kBoldCode);
    }
    for (const KnownBug& bug : result.known_bugs) {
        // An unknown cause is always described, because the user must report it.
        if (screen.height() >= kLinesOfFixes && !bug.caveat.empty()) {
            screen.paragraph("  ", fmt::format("{}, in {} of the runs: audit.html describes it.",
                                               bug.caveat, bug.runs));
            continue;
        }
        screen.paragraph("  ", wording::bug_sentence(bug));
        if (!bug.workaround.empty()) screen.entry("  avoid", bug.workaround);
        if (!bug.plan.empty()) screen.verbatim("  example", wording::replay_command(bug.plan));
    }
    screen.line();
    screen.verbatim("reproduce", result.reproduce);
    return screen.text();
}

}  // namespace assize::scenarios::audit
