#include "scenarios/search/confirm/log_lines.h"

#include <fmt/format.h>

#include <algorithm>
#include <cctype>
#include <cstdio>
#include <cstdlib>
#include <fstream>
#include <optional>
#include <string_view>
#include <utility>

#include "scenarios/kafka/real_cluster.h"
#include "sim/stable_sort.h"

namespace assize::scenarios::confirm {
namespace {

constexpr std::size_t kMaxLogLines = 30;
constexpr std::size_t kMaxLogLineLength = 400;
/// Parts of the messages at the level INFO that report a change of state.
constexpr std::string_view kChangesOfState[] = {"starts at leader epoch",
                                                "Shrinking ISR",
                                                "ISR updated",
                                                "Truncating",
                                                "log start offset",
                                                "from snapshot file",
                                                "ProducerId set to",
                                                "Resetting sequence",
                                                "due to request timeout",
                                                "Initialized transactionalId",
                                                "Completed rollback",
                                                "Preparing to rebalance",
                                                "Stabilized group",
                                                "Static member",
                                                "has failed",
                                                "fenced",
                                                "new target assignment",
                                                "Successfully joined",
                                                "Assigned partitions",
                                                "newly assigned partitions",
                                                "Revoke previously",
                                                "Lost previously",
                                                "Resetting offset",
                                                "Setting offset",
                                                "LeaveGroup"};

struct LogEntry {
    std::int64_t ms;
    std::string process;
    std::string text;
    int repeats = 0;
    std::size_t order = 0;  // Keeps the order of the entries of one millisecond.

    bool has(std::string_view part) const { return text.find(part) != std::string::npos; }
    bool is_problem() const { return !has("] INFO "); }
};

/// Parses the start of a text such as "2026-01-01 00:00:03,610".
std::optional<std::int64_t> ms_of_date(const char* text) {
    int year = 0, month = 0, day = 0, hour = 0, minute = 0, second = 0, ms = 0;
    if (std::sscanf(text, "%4d-%2d-%2d %2d:%2d:%2d%*c%3d", &year, &month, &day, &hour, &minute,
                    &second, &ms) != 7)
        return std::nullopt;
    // Years start in March here, so that a leap day is the last day of its year.
    year -= month < 3 ? 1 : 0;
    const std::int64_t days =
        year * 365 + year / 4 - year / 100 + year / 400 + (153 * ((month + 9) % 12) + 2) / 5 + day;
    return (((days * 24 + hour) * 60 + minute) * 60 + second) * 1000 + ms;
}

/// Reads the messages in a period. Only the first two lines of a message are kept, because the
/// second line names the exception and the others are its stack trace.
std::vector<LogEntry> entries_in(const std::filesystem::path& path, std::int64_t from_ms,
                                 std::int64_t to_ms) {
    std::vector<LogEntry> entries;
    std::ifstream file(path);
    bool wants_more = false;
    for (std::string line; std::getline(file, line);) {
        line.resize(std::min(line.size(), kMaxLogLineLength));
        if (const auto ms = line.starts_with('[') ? ms_of_date(line.c_str() + 1) : std::nullopt) {
            wants_more = *ms >= from_ms && *ms <= to_ms;
            if (wants_more) entries.push_back({*ms, path.stem().string(), line});
        } else if (std::exchange(wants_more, false)) {
            entries.back().text += "\n    " + line.substr(line.starts_with('\t') ? 1 : 0);
        }
    }
    return entries;
}

/// Adds the relevant entries of one process to `all`.
void add_relevant(std::vector<LogEntry>& all, const std::vector<LogEntry>& entries,
                  const LogInterest& interest) {
    std::map<std::string, std::size_t> latest;  // The index in `all`, by the text without digits.
    for (const LogEntry& entry : entries) {
        const auto is_in_it = [&](std::string_view part) { return entry.has(part); };
        if (!interest.clients.contains(entry.process) &&
            std::ranges::none_of(interest.names, is_in_it))
            continue;
        if (!entry.is_problem() && std::ranges::none_of(kChangesOfState, is_in_it)) continue;
        std::string shape = entry.text;
        std::erase_if(shape, [](unsigned char each) { return std::isdigit(each); });
        // A warning can repeat for as long as a fault lasts. Changes of state differ in their
        // numbers, so they count as repetitions only if they happen at the same moment.
        const auto same = latest.find(shape);
        if (same != latest.end() && (entry.is_problem() || entry.ms - all[same->second].ms <= 1)) {
            all[same->second].repeats += 1;
            continue;
        }
        all.push_back(entry);
        all.back().order = latest[shape] = all.size() - 1;
    }
}

}  // namespace

LogClock::LogClock(const std::filesystem::path& folder) {
    std::ifstream file(folder / real::kClockFile);
    for (std::string line; std::getline(file, line);) {
        const std::int64_t run_ms = std::atoll(line.c_str());
        if (const auto date = ms_of_date(line.substr(line.find(" is ") + 4).c_str()))
            offsets_[run_ms] = *date - run_ms;
    }
    if (offsets_.empty()) offsets_[0] = *ms_of_date("2026-01-01 00:00:00,000");
}

std::int64_t LogClock::ms_of(std::int64_t run_ns) const {
    const std::int64_t run_ms = run_ns / 1'000'000;
    const auto next = offsets_.upper_bound(run_ms);
    return run_ms + (next == offsets_.begin() ? next : std::prev(next))->second;
}

std::string LogClock::text_of(std::int64_t run_ns) const {
    const std::int64_t ms = ms_of(run_ns);
    return fmt::format("{:02}:{:02}:{:02},{:03}", ms / 3'600'000 % 24, ms / 60'000 % 60,
                       ms / 1000 % 60, ms % 1000);
}

std::string relevant_log_lines(const std::filesystem::path& folder, const LogInterest& interest) {
    std::error_code ignored;
    const std::set<std::filesystem::path> paths(
        std::filesystem::directory_iterator(folder, ignored), {});
    std::vector<LogEntry> all;
    for (const std::filesystem::path& path : paths) {
        if (path.extension() != ".log") continue;
        add_relevant(all, entries_in(path, interest.steps_ms.front(), interest.steps_ms.back()),
                     interest);
    }
    sim::stable_sort(all, {}, [&](const LogEntry& entry) {
        std::int64_t distance = INT64_MAX;
        for (const std::int64_t step : interest.steps_ms)
            distance = std::min(distance, std::abs(entry.ms - step));
        return std::pair(!entry.is_problem(), distance);
    });
    const std::size_t omitted = all.size() - std::min(all.size(), kMaxLogLines);
    all.resize(all.size() - omitted);
    sim::stable_sort(all, {},
                     [](const LogEntry& entry) { return std::pair(entry.ms, entry.order); });
    std::string text;
    for (const LogEntry& entry : all) {
        text += fmt::format("{}{}: {}", text.empty() ? "" : "\n", entry.process, entry.text);
        if (entry.repeats > 0) text += fmt::format("\n    (and {} more like this)", entry.repeats);
    }
    return omitted > 0 ? fmt::format("{}\n(and {} less relevant lines)", text, omitted) : text;
}

}  // namespace assize::scenarios::confirm
