#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "reports/timeline/text.h"
#include "reports/trace/timeline.h"
#include "scenarios/run/exit_code.h"
#include "scenarios/tools/run/saved_run.h"

namespace assize::scenarios {

/// The output formats of a timeline, selected by the suffix of the file name.
enum class TimelineFormat : std::uint8_t { kText, kMermaid, kSvg, kPng, kPdf, kDot, kHtml };
std::optional<TimelineFormat> timeline_format_of(std::string_view path);
/// Returns the suffixes as a text: ".svg, .png, ..."
std::string timeline_suffixes();

/// The reason why a timeline could not be written, with the exit code.
struct OutputFailure {
    ExitCode code;
    std::string why;
};

/// Writes a file, and appends its path to `written`.
std::optional<OutputFailure> write_output(const std::string& path, std::string_view content,
                                          std::vector<std::string>& written);

/// Writes the pages of a timeline to files.
struct TimelineOutput {
    const SavedRun& run;
    const std::vector<reports::Timeline>& pages;
    reports::TextOptions text;

    /// Writes one file. Pictures with several pages get one file each: x-1of3.svg. Appends the
    /// paths to `written`.
    std::optional<OutputFailure> write(const std::string& path,
                                       std::vector<std::string>& written) const;
};

/// Returns all pages as text.
std::string pages_as_text(const std::vector<reports::Timeline>& pages,
                          const reports::TextOptions& options);

}  // namespace assize::scenarios
