#include "reports/story/run_document.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstdint>
#include <string_view>
#include <vector>

#include "reports/story/caveat_text.h"
#include "reports/story/clients_text.h"
#include "reports/document/colors.h"
#include "reports/story/headline.h"
#include "reports/story/run_impact_text.h"
#include "reports/story/summary_text.h"
#include "reports/document/text_wrapper.h"
#include "reports/timeline/make_timeline.h"
#include "reports/timeline/text.h"
#include "reports/trace/timeline.h"
#include "sim/stable_sort.h"

namespace assize::reports {

namespace {

constexpr std::size_t kColumns = 100;
constexpr std::size_t kTimelineRows = 12;
constexpr std::size_t kNotes = 3;
constexpr std::size_t kAdvice = 2;
constexpr std::size_t kErrors = 2;
constexpr std::size_t kRefusals = 3;
constexpr std::size_t kSummaryLines = 8;
constexpr std::size_t kSessionSummaryLines = 16;
constexpr std::string_view kIndent = "          ";  // As wide as "expected  ".
constexpr std::size_t kFootMargin = 11;             // As wide as "reproduce  ".

// --- Colours: of words in finished lines, so that they never count as columns.

// Paints a line from the column `from` on, `length` columns of ASCII.
void paint(std::string& line, std::size_t from, std::size_t length, std::string_view color) {
    length = std::min(length, line.size() - std::min(from, line.size()));
    if (length == 0) return;
    line.insert(from + length, kPlain);
    line.insert(from, color);
}

// --- The parts, from top to bottom.

class Report {
public:
    Report(const RunSummary& run, const EventLog& log, const TerminalOptions& options)
        : run_(run), log_(log), options_(options), headline_(headline_of(run.verdict)) {}

    std::string text() {
        write_head();
        if (headline_.needs_no_explanation()) {
            write_short_headline();
        } else {
            wrapper_.blank();
            write_headline();
            write_lead_witness();
            wrapper_.blank();
        }
        write_foot();
        std::string text;
        for (const std::string& line : wrapper_.lines()) text += line + "\n";
        return text;
    }

private:
    // Without the cluster when all held: that is to be short.
    void write_head() {
        std::vector<std::string> phrases{run_.path.empty() ? run_.scenario : run_.path,
                                         fmt::format("seed {}", run_.seed)};
        if (run_.target) phrases.push_back("on a " + run_.target_name());
        if (!headline_.needs_no_explanation() && !run_.cluster.empty())
            phrases.push_back(run_.cluster);
        phrases.push_back(fmt::format("faults: {}", run_.faults.empty() ? "none" : run_.faults));
        if (!run_.bug.empty()) phrases.push_back("planted bug: " + run_.bug);
        wrapper_.phrases(fmt::format("assize {} ({})  ", run_.version, run_.git), phrases, "  ",
                         kIndent.size());
    }

    void write_headline() {
        const std::size_t first = wrapper_.lines().size();
        const std::string name = headline_.about ? "  " + headline_.about->name : "";
        std::vector<std::string> phrases{headline_.label + name, headline_.sentence};
        if (headline_.has_impact) phrases = {headline_.label + " " + headline_.sentence + name};
        wrapper_.phrases("", phrases, "   ", kIndent.size());
        color(first, 0, headline_.label.size(), color_of(headline_.tone));
        write_explanation();
        if (!headline_.also.empty()) {
            wrapper_.phrases(padded("also", kIndent.size()), headline_.also, ", ", kIndent.size());
        }
        if (!headline_.about) return;
        for (const CaveatLine& line : caveat_lines(*headline_.about)) {
            wrapper_.text(padded(line.name, kFootMargin), line.text);
        }
    }

    // Its known cause, or the reason why it was not promised; then the first case.
    void write_explanation() {
        const checkers::PropertyVerdict* about = headline_.about;
        const bool is_promised = !about || about->promise == checkers::Promise::kPromised;
        if (about && about->caveat) {
            wrapper_.phrases(kIndent, {caveat_label(*about->caveat), about->reason}, ": ",
                             kIndent.size());
        } else if (!is_promised && !about->reason.empty()) {
            wrapper_.text(std::string(kIndent) + "not promised: ", about->reason);
        }
        const bool is_first = about && about->cases > 1;
        if (!headline_.detail.empty()) {
            wrapper_.text(std::string(kIndent) + (is_first ? "first     " : ""), headline_.detail);
        }
        if (about && !about->expected.empty()) {
            wrapper_.text(std::string(kIndent) + "expected  ", about->expected);
            wrapper_.text(std::string(kIndent) + "observed  ", about->observed);
        }
        if (is_first && headline_.detail.empty() && !about->expected.empty()) {
            wrapper_.line(
                fmt::format("{}This is the first of {} cases.", kIndent, grouped(about->cases)));
        }
    }

    void write_short_headline() {
        const std::size_t first = wrapper_.lines().size();
        std::vector<std::string> phrases{headline_.sentence};
        std::ranges::copy(rest_of(run_.verdict, nullptr), std::back_inserter(phrases));
        phrases.push_back(run_in_numbers());
        if (run_.target) phrases.push_back(trace_in_words());
        wrapper_.phrases(padded(headline_.label + " ", kIndent.size()), phrases, "   ",
                         kIndent.size());
        color(first, 0, headline_.label.size(), color_of(headline_.tone));
    }

    // The steps and the picture. Where the picture would have no room, each step takes one line;
    // where that does not help, there is none. The lines of a caveat may need that room, too.
    void write_lead_witness() {
        const TextWrapper before = wrapper_;
        for (const StepLines lines : {StepLines::kAsItTakes, StepLines::kOneEach}) {
            wrapper_ = before;
            write_witness(lines);
            if (write_timeline()) return;
        }
        wrapper_ = before;
        write_witness(StepLines::kAsItTakes);
        if (!headline_.about || !headline_.about->caveat) return;
        if (wrapper_.lines().size() + lines_of([this] { write_foot(); }) < options_.lines) return;
        wrapper_ = before;
        write_witness(StepLines::kOneEach);
    }

    void write_witness(StepLines lines) {
        if (!headline_.about || headline_.about->witness.empty()) return;
        const auto& witness = headline_.about->witness;
        wrapper_.blank();
        const std::size_t heading = wrapper_.lines().size();
        write_witness_heading(wrapper_, witness, static_cast<std::int64_t>(run_.stats.events),
                              folder());
        color(heading, 0, 15, kBoldCode);
        write_witness_steps(wrapper_, witness, log_, lines);
    }

    // The number of lines that a text takes if it is written next.
    template <class Write>
    std::size_t lines_of(const Write& write) {
        const TextWrapper before = wrapper_;
        write();
        const std::size_t lines = wrapper_.lines().size() - before.lines().size();
        wrapper_ = before;
        return lines;
    }

    // As many rows as there is room for, with the whole witness or not at all. Returns which.
    bool write_timeline() {
        constexpr std::size_t kAround = 3;  // A heading, and blank lines above and below.
        const std::size_t steps = headline_.about ? headline_.about->witness.size() : 0;
        const std::size_t taken =
            wrapper_.lines().size() + kAround + lines_of([this] { write_foot(); });
        if (steps == 0 || log_.empty() || taken > options_.lines) return false;
        const std::size_t room = options_.lines - taken;
        const std::vector<std::string> lines = timeline_within(room, steps);
        if (lines.empty()) return false;
        wrapper_.blank();
        wrapper_.line(run_.folder.empty() ? "Timeline (folded)"
                                          : "Timeline (folded; full: report.html)");
        color(wrapper_.lines().size() - 1, 0, 8, kBoldCode);
        for (const std::string& line : lines) wrapper_.line(line);
        return true;
    }

    // Some more than the steps, as every other line says what was left out; or the steps alone.
    // A timeline takes its time, so that more is not tried.
    std::vector<std::string> timeline_within(std::size_t room, std::size_t steps) const {
        const std::size_t wished = std::clamp(room * 2 / 3, steps, std::max(steps, kTimelineRows));
        for (const std::size_t rows : {wished, steps}) {
            auto pages = make_timelines(
                log_, run_.verdict,
                {.brief = true, .rows_most = rows, .lanes_most = 8, .target = run_.target_name()});
            if (pages.size() != 1) continue;
            Timeline& page = pages.front();
            // What each step is about stands above already.
            for (Timeline::Row& row : page.rows) row.note.clear();
            if (auto lines = lines_of(page); lines.size() <= room) return lines;
            page.breaks.clear();
            if (auto lines = lines_of(page); lines.size() <= room) return lines;
        }
        return {};
    }

    std::vector<std::string> lines_of(const Timeline& page) const {
        const std::string text =
            to_text(page, {.ascii = options_.ascii, .width = kColumns, .heading = false});
        std::vector<std::string> lines;
        for (std::size_t at = 0; at < text.size(); at = text.find('\n', at) + 1) {
            lines.push_back(text.substr(at, text.find('\n', at) - at));
        }
        return lines;
    }

    bool has_witness() const { return headline_.about && !headline_.about->witness.empty(); }

    // The advice for an outage stands only where its cause does.
    std::vector<checkers::Advice> advice_to_show() const {
        std::vector<checkers::Advice> advice = run_.verdict.advice;
        std::erase_if(advice, [&](const checkers::Advice& each) {
            return has_witness() && each.property.empty() &&
                   std::ranges::count(run_.verdict.run_impact.cluster_outages, each.key,
                                      &checkers::Outage::setting) > 0;
        });
        return advice;
    }

    // What the users saw of the run, in numbers.
    void write_run_impact() {
        const OutageLines outages = has_witness() ? OutageLines::kLongest : OutageLines::kAll;
        for (const ImpactLine& line : in_lines(run_.verdict.run_impact, outages)) {
            wrapper_.phrases(padded(line.of, kIndent.size()), line.phrases, ", ", kIndent.size());
        }
    }

    void write_limits() {
        std::vector<std::string> phrases;
        for (const auto& each : run_.verdict.limits) phrases.push_back(in_words(each));
        if (phrases.empty()) return;
        wrapper_.phrases(padded("limits", kIndent.size()), phrases, ", ", kIndent.size());
    }

    // The most frequent reasons for which logins and requests were refused.
    void write_refusals() {
        std::vector<checkers::AccessRefusal> all = run_.verdict.run_impact.refusals;
        sim::stable_sort(all, std::greater(), &checkers::AccessRefusal::times);
        for (std::size_t i = 0; i < std::min(all.size(), kRefusals); ++i) {
            const std::string times =
                all[i].times > 1 ? fmt::format("{} times from ", grouped(all[i].times)) : "";
            wrapper_.text(padded("refused", kIndent.size()),
                          fmt::format("{} ({}#{})", all[i].reason, times, all[i].first.value()));
            wrapper_.text(padded("remedy", kIndent.size()), all[i].remedy);
        }
        if (all.size() <= kRefusals) return;
        wrapper_.text(padded("refused", kIndent.size()),
                      fmt::format("and {} more in verdict.json", all.size() - kRefusals));
    }

    // The records that each group and pipeline processed, repeated and missed, in the lines left.
    void write_summaries() {
        const std::size_t taken =
            wrapper_.lines().size() + lines_of([this] { write_rest_of_foot(); });
        const std::size_t room = options_.lines > taken ? options_.lines - taken : 0;
        std::vector<SummaryText> summaries = summaries_of(run_.verdict);
        const auto& clients = run_.verdict.clients;
        if (clients) std::ranges::move(in_words(*clients), std::back_inserter(summaries));
        const std::size_t most = clients ? kSessionSummaryLines : kSummaryLines;
        const auto lines = summaries_in_lines(summaries, kIndent.size(), kColumns,
                                              std::clamp<std::size_t>(room, 2, most));
        for (const std::string& line : lines) wrapper_.line(line);
    }

    void write_foot() {
        write_refusals();
        write_run_impact();
        write_limits();
        write_some("error", errors_in_words(run_.verdict.run_impact, headline_.detail), kErrors,
                   kIndent.size());
        write_some("advice", in_words(advice_to_show()), kAdvice, kIndent.size());
        write_summaries();
        write_rest_of_foot();
    }

    // The lines of TOML are whole, whatever their length: they are there to be copied.
    void write_missing_checks() {
        for (const checkers::MissingCheck& each : run_.verdict.missing_checks) {
            wrapper_.text(padded("undecided", kIndent.size()), each.sentence);
            for (const std::string& line : each.lines)
                wrapper_.lines().push_back(std::string(kIndent) + line);
        }
    }

    void write_rest_of_foot() {
        write_missing_checks();
        if (!headline_.needs_no_explanation()) {
            std::vector<std::string> phrases = rest_of(run_.verdict, headline_.about);
            phrases.push_back(trace_in_words());
            wrapper_.phrases("", phrases, "   ", kIndent.size());
        }
        write_some("note", run_.notes, kNotes, kFootMargin);
        const std::string reproduce =
            (run_.target ? "try again  " : "reproduce  ") + run_.reproduce;
        if (!run_.folder.empty()) {
            const std::string wrote = fmt::format("wrote      {}/", run_.folder);
            if (headline_.needs_no_explanation() &&
                columns_of(wrote) + 3 + columns_of(reproduce) <= kColumns) {
                return write_command(wrote + "   " + reproduce);
            }
            wrapper_.line(with_files(wrote));
        }
        write_command(reproduce);
    }

    // As many files as the line has room for, the best first.
    std::string with_files(std::string line) const {
        constexpr std::string_view kMore = " ...";
        std::string gap = "  ";
        for (const std::string& file : run_.files) {
            const bool is_last = &file == &run_.files.back();
            const std::size_t needed = gap.size() + file.size() + (is_last ? 0 : kMore.size());
            if (columns_of(line) + needed > kColumns) return line + std::string(kMore);
            line += gap + file;
            gap = " ";
        }
        return line;
    }

    // The first `most` of several texts, each with the same word before it.
    void write_some(std::string_view word, const std::vector<std::string>& texts, std::size_t most,
                    std::size_t margin) {
        const std::size_t shown = std::min(texts.size(), most);
        for (std::size_t i = 0; i < shown; ++i) wrapper_.text(padded(word, margin), texts[i]);
        if (const std::size_t more = texts.size() - shown; more > 0) {
            wrapper_.text(padded(word, margin), fmt::format("and {} more in verdict.json", more));
        }
    }

    // Whole, whatever its length: it is there to be copied.
    void write_command(std::string line) {
        const std::size_t from = line.size() - run_.reproduce.size();
        wrapper_.lines().push_back(std::move(line));
        color(wrapper_.lines().size() - 1, from, run_.reproduce.size(), kBoldCode);
    }

    std::string trace_in_words() const {
        if (run_.target) return "not replayable";
        return fmt::format("{}trace {}",
                           run_.determinism == Determinism::kChecked ? "determinism checked, " : "",
                           hash_text(run_.trace_hash));
    }

    std::string run_in_numbers() const {
        return fmt::format(
            "{} fault{}{}{}", run_.stats.faults, run_.stats.faults == 1 ? "" : "s",
            run_.stats.faults_idle > 0 ? fmt::format(" ({} struck nothing)", run_.stats.faults_idle)
                                       : "",
            run_.determinism == Determinism::kChecked ? ", determinism checked" : "");
    }

    std::string folder() const { return run_.folder.empty() ? "RUN" : run_.folder; }

    void color(std::size_t line, std::size_t from, std::size_t length, std::string_view how) {
        if (options_.color == Color::kYes) paint(wrapper_.lines()[line], from, length, how);
    }

    const RunSummary& run_;
    const EventLog& log_;
    const TerminalOptions& options_;
    const Headline headline_;
    TextWrapper wrapper_{kColumns};
};

}  // namespace

std::string terminal_report(const RunSummary& run, const EventLog& log,
                            const TerminalOptions& options) {
    return Report(run, log, options).text();
}

}  // namespace assize::reports
