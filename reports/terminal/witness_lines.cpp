#include "reports/terminal/witness_lines.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>
#include <utility>

#include "reports/trace/timeline.h"
#include "reports/words/describe.h"
#include "reports/words/quoting.h"

namespace assize::reports {

namespace {

struct Step {
    std::string head;  // "1  2191.402  #3712  broker-1  ", in aligned columns.
    std::string what;  // "ISR {1,2,3} -> {1}"
    std::string role;
};

std::vector<Step> steps_of(const std::vector<checkers::WitnessStep>& witness, const EventLog& log) {
    struct Cells {
        std::string at = "?";
        std::string id;
        std::string who = {};
    };
    std::vector<Cells> rows;
    std::vector<Step> steps;
    std::size_t at = 0, id = 0, who = 0;
    const Describer describer(log);
    for (const checkers::WitnessStep& step : witness) {
        Cells row{.id = fmt::format("#{}", step.event.value())};
        steps.push_back({.head = {}, .what = "(not kept)", .role = step.role});
        if (const auto index = log.find(step.event)) {
            row.at = milliseconds(log[*index].at);
            row.who = describer.who(*index);
            steps.back().what = describer.line(*index);
            steps.back().role = role_beside(step.role, row.who, steps.back().what);
        }
        at = std::max(at, row.at.size());
        id = std::max(id, row.id.size());
        who = std::max(who, row.who.size());
        rows.push_back(std::move(row));
    }
    for (std::size_t i = 0; i < rows.size(); ++i) {
        steps[i].head = fmt::format("  {}  {:>{}}  {:<{}}  {:<{}}  ", i + 1, rows[i].at, at,
                                    rows[i].id, id, rows[i].who, who);
    }
    return steps;
}

constexpr std::size_t kGap = 3;  // Before a role.

void drop_last_word(std::string& words) {
    const std::size_t space = words.rfind(' ');
    words.resize(space == std::string::npos ? 0 : space);
}

// As much as fits into `columns`, in whole words; "of", "to" and the like do not end it.
std::string shortened(const std::string& text, std::size_t columns) {
    constexpr std::string_view kMore = " ...";
    constexpr std::size_t kPreposition = 2;
    if (columns_of(text) <= columns) return text;
    std::string words = text;
    while (!words.empty() && columns_of(words) + kMore.size() > columns) drop_last_word(words);
    if (const std::size_t comma = words.rfind(','); comma != std::string::npos) words.resize(comma);
    const std::size_t last = words.rfind(' ');
    if (last != std::string::npos && words.size() - last - 1 <= kPreposition) words.resize(last);
    return words.empty() ? clipped(text, columns) : words + std::string(kMore);
}

// Shortens the text of each event to make room for its role, which explains why it is a step.
void shorten(const TextWrapper& wrapper, std::vector<Step>& steps) {
    for (Step& step : steps) {
        const std::size_t role = step.role.empty() ? 0 : kGap + columns_of(step.role);
        const std::size_t taken = columns_of(step.head) + role;
        if (taken + columns_of(step.what) <= wrapper.columns()) continue;
        constexpr std::size_t kLeast = 12;  // Less than this says nothing.
        if (taken + kLeast <= wrapper.columns()) {
            step.what = shortened(step.what, wrapper.columns() - taken);
        } else {
            step.what = shortened(step.role, wrapper.columns() - columns_of(step.head));
            step.role.clear();
        }
    }
}

// The roles stand in a column of their own; where a line has no room for that, right after it, or
// below.
void write_steps(TextWrapper& wrapper, const std::vector<Step>& steps) {
    const auto end = [](const Step& step) { return columns_of(step.head) + columns_of(step.what); };
    std::size_t column = 0;
    for (const Step& step : steps) {
        if (end(step) + kGap + columns_of(step.role) <= wrapper.columns()) {
            column = std::max(column, end(step));
        }
    }
    for (const Step& step : steps) {
        const std::string line = step.head + step.what;
        const std::size_t role = columns_of(step.role);
        if (end(step) <= column && column + kGap + role <= wrapper.columns()) {
            wrapper.line(padded(line, role == 0 ? 0 : column + kGap) + step.role);
        } else if (end(step) + kGap + role <= wrapper.columns()) {
            wrapper.line(line + "   " + step.role);
        } else {
            wrapper.text(step.head, step.what);
            wrapper.text(std::string(columns_of(step.head), ' '), step.role);
        }
    }
}

}  // namespace

void write_witness_heading(TextWrapper& wrapper, const std::vector<checkers::WitnessStep>& witness,
                           std::int64_t events, const std::string& folder) {
    // The id has no "#", which would start a comment in a shell.
    const std::string command = fmt::format("assize show {} {}", for_shell(folder),
                                            witness.empty() ? 1 : witness.front().event.value());
    std::string line = fmt::format("How it happened   {} of {} events; details: {}", witness.size(),
                                   grouped(events), command);
    if (columns_of(line) > wrapper.columns()) line = "How it happened   details: " + command;
    wrapper.lines().push_back(std::move(line));
}

void write_witness_steps(TextWrapper& wrapper, const std::vector<checkers::WitnessStep>& witness,
                         const EventLog& log, StepLines lines) {
    std::vector<Step> steps = steps_of(witness, log);
    if (lines == StepLines::kOneEach) shorten(wrapper, steps);
    write_steps(wrapper, steps);
}

}  // namespace assize::reports
