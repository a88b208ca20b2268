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
    std::vector<std::string> words;  // The run, and the further values of "--kind a b".
    std::vector<std::string> kinds;
    std::vector<std::string> processes;
    std::string about;
    std::string from;
    std::string to;
    bool changed = false;
};

/// Prints the events of a run that match the options, one per line.
ExitCode run_log(LogOptions options, const CommonOptions& common);

/// The options of `assize show`.
struct ShowOptions {
    std::string run;
    std::optional<std::string> event;  // "38" or "#38"
};

/// Prints one event in detail, with its causes and its neighbours.
ExitCode run_show(const ShowOptions& options, const CommonOptions& common);

/// Returns an event as in the trace file, with the text of reports in "who" and "line".
nlohmann::ordered_json event_json(const reports::EventLog& log, const reports::Describer& describer,
                                  std::size_t index);

/// Returns a text such as "2943.190  #38   broker-1    truncated orders-0 from @42 to @41".
std::string event_line(const reports::EventLog& log, const reports::Describer& describer,
                       std::size_t index);

/// Parses a time of a run: "2943.190" (milliseconds, as in reports), "2.9s", "300us". Does not
/// change `moment` if `text` is empty. Returns an error with the name of the option if `text` is
/// invalid.
std::optional<std::string> parse_time_option(std::string_view option, const std::string& text,
                                             std::optional<sim::Instant>& moment);

}  // namespace assize::scenarios
