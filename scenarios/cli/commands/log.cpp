#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <charconv>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "reports/json/json_text.h"
#include "reports/trace/event_filter.h"
#include "reports/words/describe.h"
#include "scenarios/cli/command.h"
#include "scenarios/cli/options/time_option.h"
#include "scenarios/console/print_error.h"
#include "scenarios/plan/event_kinds.h"
#include "scenarios/plan/suggest.h"
#include "scenarios/tools/inspect/event_json.h"
#include "scenarios/tools/run/saved_run.h"

namespace assize::scenarios {

namespace {

using Json = nlohmann::ordered_json;

struct LogOptions {
    std::vector<std::string> words;  // The run, and the further values of "--kind a b".
    std::vector<std::string> kinds;
    std::vector<std::string> processes;
    std::string about;
    std::string from;
    std::string to;
    bool changed = false;
};

// Parses "orders-0" or "orders-0@41".
std::optional<std::string> take_about(const std::string& about, reports::EventFilter& filter) {
    const std::size_t at = about.rfind('@');
    filter.about = about.substr(0, at);
    if (at == about.npos) return std::nullopt;
    std::int64_t offset = 0;
    const char* end = about.data() + about.size();
    const auto [stop, error] = std::from_chars(about.data() + at + 1, end, offset);
    if (error != std::errc() || stop != end || filter.about.empty()) {
        return fmt::format("--about is '{}'; use orders-0 or orders-0@41", about);
    }
    filter.offset = offset;
    return std::nullopt;
}

std::optional<std::string> check_kinds(const std::vector<std::string>& kinds) {
    const std::vector<std::string>& known = names_of_event_kinds();
    for (const std::string& kind : kinds) {
        if (std::ranges::find(known, kind) != known.end()) continue;
        return fmt::format("unknown event kind '{}'{}; see assize list events", kind,
                           did_you_mean(kind, known));
    }
    return std::nullopt;
}

std::optional<std::string> check_processes(const std::vector<std::string>& processes,
                                           const reports::EventLog& log) {
    std::set<std::string> known;
    for (std::size_t i = 0; i < log.size(); ++i) {
        if (log[i].process) known.emplace(log.process_of(i));
    }
    for (const std::string& process : processes) {
        if (known.contains(process)) continue;
        return fmt::format("no process '{}' has events in this run{}; use one of {}", process,
                           did_you_mean(process, {known.begin(), known.end()}),
                           fmt::join(known, ", "));
    }
    return std::nullopt;
}

// Prints the events of the filter with ids in (after, until], one per line. `separator` is that
// before the next one in JSON.
void print_matching(const reports::EventLog& log, const reports::Interest& interest,
                    std::optional<std::uint64_t> until, bool as_json, std::string_view& separator) {
    const reports::Describer describer(log);
    for (const std::size_t each : reports::matching(log, *interest.filter)) {
        const std::uint64_t id = log[each].id.value();
        if (id <= interest.after || id > until.value_or(id)) continue;
        if (!as_json) {
            fmt::print("{}\n", event_line(log, describer, each));
            continue;
        }
        const Json json = event_json(log, describer, each);
        fmt::print("{}{}", separator, reports::json_text(json));
        separator = ",\n";
    }
}

// Reads and prints a long run in parts.
ExitCode print_log(const SavedRun& run, const reports::EventFilter& filter, bool as_json) {
    reports::Interest interest{.filter = filter};
    std::string_view separator = "\n";
    if (as_json) fmt::print("{{\"events\":[");
    if (!run.log.outline()) print_matching(run.log, interest, std::nullopt, as_json, separator);
    while (run.log.outline()) {
        const auto part = read_events(run.log.origin(), {}, interest);
        if (!part) return print_error(ExitCode::kBadInput, part.error());
        print_matching(part->log, interest, part->filtered_until, as_json, separator);
        if (!part->filtered_until) break;
        interest.after = *part->filtered_until;
    }
    if (as_json) fmt::print("\n]}}\n");
    return ExitCode::kHeld;
}

ExitCode run_log(LogOptions options, const CommonOptions& common) {
    std::vector<std::string> runs;
    for (const std::string& word : options.words) {
        const bool is_kind = !options.kinds.empty() && find_event_kind(word);
        (is_kind ? options.kinds : runs).push_back(word);
    }
    if (runs.size() != 1) {
        return print_error(ExitCode::kUsage,
                           "log needs exactly one run folder; separate several kinds or processes "
                           "with commas: assize log out/latest --process broker-1,broker-2");
    }
    reports::EventFilter filter{
        .kinds = options.kinds, .processes = options.processes, .changed = options.changed};
    for (const auto& failure : {check_kinds(options.kinds), take_about(options.about, filter),
                                parse_time_option("--from", options.from, filter.from),
                                parse_time_option("--to", options.to, filter.to)}) {
        if (failure) return print_error(ExitCode::kUsage, *failure);
    }
    const auto run = read_saved_run(runs.front());
    if (!run) return print_error(ExitCode::kBadInput, run.error());
    if (const auto failure = check_processes(options.processes, run->log)) {
        return print_error(ExitCode::kUsage, *failure);
    }
    return print_log(*run, filter, common.json);
}

}  // namespace

Command add_log(CLI::App& line, const CommonOptions& common) {
    CLI::App* parser = line.add_subcommand("log", "List the events of a run, one per line");
    parser->footer(
        "Each line has the time in ms since the cluster started, the event's id, and its "
        "process.\n\n"
        "Examples:\n"
        "  assize log out/latest --kind log_truncated,isr_committed\n"
        "  assize log out/latest --about orders-0@41 --process broker-1");
    const auto options = std::make_shared<LogOptions>();
    parser->add_option("run", options->words, "The folder of a run, such as out/latest")
        ->option_text("RUN REQUIRED")
        ->required();
    parser
        ->add_option("--kind", options->kinds,
                     "Show only these kinds of events (see assize list events)")
        ->type_name("KIND[,KIND]")
        ->delimiter(',')
        ->allow_extra_args(false);
    parser
        ->add_option("--process", options->processes,
                     "Show only the events of these processes, such as broker-1")
        ->type_name("NAME[,NAME]")
        ->delimiter(',')
        ->allow_extra_args(false);
    parser
        ->add_option("--about", options->about,
                     "Show only the events about a partition, such as orders-0, or about one of "
                     "its offsets, such as orders-0@41")
        ->type_name("WHAT");
    parser
        ->add_option("--from", options->from,
                     "Start at this time, such as 2.9s. A number without a unit is in ms")
        ->type_name("TIME");
    parser->add_option("--to", options->to, "Stop at this time")->type_name("TIME");
    parser->add_flag("--changed", options->changed,
                     "Show only the events that changed the state of a process");
    return Command{.parser = parser,
                   .run = [options, &common] { return run_log(*options, common); }};
}

}  // namespace assize::scenarios
