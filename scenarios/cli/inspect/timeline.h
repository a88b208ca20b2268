#pragma once

#include <set>
#include <string>
#include <vector>

#include "reports/timeline/text.h"
#include "scenarios/console/common_options.h"
#include "scenarios/run/exit_code.h"

namespace assize::scenarios {

/// The options of `assize timeline`.
struct TimelineRequest {
    std::string run;
    std::string view;  // If empty, the other options determine the view.
    std::vector<std::string> outputs;
    std::vector<std::string> about;
    std::string property;
    std::string from;
    std::string to;
    bool all = false;
    std::size_t rows = 60;
    reports::TextOptions text = {};
    /// The names of the options that were given on the command line, such as "--rows".
    std::set<std::string> given;
};

/// Draws a saved run in one of three views: a step-by-step account (the "story"), a message
/// diagram, or a graph of causes.
ExitCode run_timeline(const TimelineRequest& request, const CommonOptions& common);

/// Returns the suffixes of the output formats as a text: ".svg, .png, ..."
std::string timeline_suffixes();

}  // namespace assize::scenarios
