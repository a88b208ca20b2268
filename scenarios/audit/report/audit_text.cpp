#include <fmt/ranges.h>

#include <algorithm>
#include <sstream>

#include "reports/drawing/text.h"
#include "reports/terminal/colors.h"
#include "reports/terminal/text_wrapper.h"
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
            if (at >= least && height() >= end && at + 1 < texts.size()) {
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

constexpr std::size_t kFaultColumns = 34;
constexpr std::size_t kCellColumns = 11;  // A number, right-aligned, and four for its mark.
// The result should fit on two screens. audit.html has what exceeds these.
constexpr std::size_t kLinesOfEdits = 5;   // Of one fix; an edit that has begun is completed.
constexpr std::size_t kLinesOfFixes = 48;  // Later fixes are shown without edits and examples.

std::string row_line(const AuditScreen& screen, const Row& row,
                     const std::vector<wording::Advice>& advice) {
    std::string line = reports::padded(row.fault, kFaultColumns);
    if (const std::string why = wording::why_empty(row); !why.empty()) {
        return reports::clipped(line + reports::clean(why), AuditScreen::kColumns);
    }
    for (std::size_t harm = 0; harm < kHarms; ++harm) {
        const wording::Place place{&row, harm};
        const wording::Advice* found = advice_for(advice, place);
        const std::string mark = found ? fmt::format("{:>4}", "[" + found->mark + "]") : "";
        const std::string text =
            fmt::format("{:>{}}{:4}", cell_text(place), kCellColumns - 4, mark);
        line += !found ? text
                       : screen.painted(text, place.is_outage() ? reports::kYellow : reports::kRed);
    }
    return line.erase(line.find_last_not_of(' ') + 1);
}

void write_edits(AuditScreen& screen, const Fix& fix) {
    const std::vector<wording::EditText> edits = wording::edit_texts(fix);
    const std::size_t end = screen.height() + kLinesOfEdits;
    std::int64_t left_out = 0;
    for (std::size_t at = 0; at < edits.size(); ++at) {
        const auto& [instruction, text] = edits[at];
        // Commands and warnings come last, and the edits are not safe without them.
        if (screen.height() >= end && !instruction.empty()) {
            left_out += 1;
            continue;
        }
        screen.verbatim(at == 0 ? "  edit" : "",
                        instruction.empty() ? text : instruction + "\n" + text);
    }
    if (left_out == 0) return;
    screen.entry("", fmt::format("and {} in audit.html", wording::amount(left_out, "more edit")));
}

void write_advice(AuditScreen& screen, const wording::Advice& advice) {
    const bool is_first = screen.height() == 0;
    const bool is_short = screen.height() >= kLinesOfFixes && advice.fix;
    if (!is_short) screen.line();
    screen.paragraph("[" + advice.mark + "] ", advice.title, reports::kBoldCode);
    std::vector<std::string> cells = cells_by_harm(advice);
    if (advice.fix) cells.push_back(evidence_of(advice));
    screen.phrases(advice.fix ? "  clears" : "  harm", cells);
    if (is_short) return;
    if (advice.fix) write_edits(screen, *advice.fix);
    if (advice.fix && !advice.fix->price.empty()) screen.entry("  price", advice.fix->price);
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
    // The headings of outages have two words, one above the other.
    std::string above(kFaultColumns - 4, ' '), below = reports::padded("fault", above.size());
    for (const wording::HarmNames& names : wording::kHarmNames) {
        const std::size_t last = names.heading.find(' ') + 1;
        above += fmt::format("{:>{}}", names.heading.substr(0, last ? last - 1 : 0), kCellColumns);
        below += fmt::format("{:>{}}", names.heading.substr(last), kCellColumns);
    }
    screen.line(screen.painted(above, reports::kBoldCode));
    screen.line(screen.painted(below, reports::kBoldCode));
    const std::vector<wording::Advice> advice = wording::advice_of(result);
    for (const Row& row : result.rows) screen.line(row_line(screen, row, advice));
    screen.paragraph("", wording::table_legend(result));
    return screen.text();
}

std::string details_text(const AuditResult& result, reports::Color color) {
    AuditScreen screen(color);
    const std::vector<wording::Advice> advice = wording::advice_of(result);
    for (const wording::Advice& each : advice) write_advice(screen, each);
    if (const std::string together = all_fixes_sentence(result, advice); !together.empty()) {
        screen.line();
        screen.paragraph("", together + " audit.html has all edits.");
    }
    if (!result.known_bugs.empty()) {
        screen.line();
        screen.paragraph("", wording::bugs_title(result), reports::kBoldCode);
    }
    for (const KnownBug& bug : result.known_bugs) {
        screen.paragraph("  ", wording::bug_sentence(bug));
        if (!bug.workaround.empty()) screen.entry("  avoid", bug.workaround);
        if (!bug.plan.empty()) screen.verbatim("  example", wording::replay_command(bug.plan));
    }
    screen.line();
    screen.verbatim("reproduce", result.reproduce);
    return screen.text();
}

}  // namespace assize::scenarios::audit
