#pragma once

#include <filesystem>
#include <optional>
#include <string>

#include "scenarios/cli/command.h"
#include "scenarios/run/run_folder.h"

namespace assize::scenarios {

/// The option --metrics [FILE].
struct MetricsOption {
    std::optional<std::string> file = std::nullopt;  // Empty if the option has no value.

    /// Returns the value for LiveOptions::metrics_file of the run in `folder`.
    std::string file_in(const std::filesystem::path& folder) const {
        return file && file->empty() ? (folder / kMetricsFile).string() : file.value_or("");
    }
};

/// Requires: `option` outlives the parser.
inline void add_metrics(CLI::App& parser, MetricsOption& option) {
    parser
        .add_option_function<std::string>(
            "--metrics", [&option](const std::string& file) { option.file = file; },
            "Write metrics for Prometheus to FILE (default: metrics.txt in the folder of the run)")
        ->expected(0, 1)
        ->type_name("[FILE]");
}

}  // namespace assize::scenarios
