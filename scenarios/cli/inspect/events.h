#pragma once

#include <cstddef>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "reports/trace/event_log.h"
#include "reports/words/describe.h"
#include "scenarios/console/common_options.h"
#include "scenarios/run/exit_code.h"
#include "sim/time.h"

namespace assize::scenarios {

/// The options of `assize log`.
struct LogOptions {
    /// The positional arguments. They contain the run, and extra option values such as the "b" in
    /// "--kind a b".
    std::vector<std::string> words;
    std::vector<std::string> kinds;
    std::vector<std::string> processes;
    std::vector<std::string> about;
    std::string from;
    std::string to;
    bool changed = false;
    std::optional<std::string> event;  // The id of one event, written as "38" or "#38".
};

/// Prints the events of a run that match the options, one per line.
ExitCode run_log(LogOptions options, const CommonOptions& common);

/// Prints one event of a run folder in detail, with its causes and its neighbours.
ExitCode show_event(const std::string& folder, const std::string& event,
                    const CommonOptions& common);

/// Returns an event in the JSON format of the trace file. The additional members "who" and "line"
/// contain the description that reports use.
nlohmann::ordered_json event_json(const reports::EventLog& log, const reports::Describer& describer,
                                  std::size_t index);

/// Returns a text such as "2943.190  #38   broker-1    truncated orders-0 from @42 to @41".
std::string event_line(const reports::EventLog& log, const reports::Describer& describer,
                       std::size_t index);

/// Parses a time since `zero`, such as "2943.190" (milliseconds, as in reports), "-2s" or "300us".
/// Does not change `moment` if `text` is empty. If `text` is invalid, returns an error message that
/// names the option.
std::optional<std::string> parse_time_option(std::string_view option, const std::string& text,
                                             sim::Instant zero,
                                             std::optional<sim::Instant>& moment);

}  // namespace assize::scenarios
