#pragma once

#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>
#include <string_view>

#include "sim/result.h"

namespace assize::scenarios {

/// The folder of a run, `out/<scenario>-<seed>`. Its files are written atomically. Error messages
/// contain the file name and the operating system's error.
class RunFolder {
public:
    /// Creates the folder, and deletes the files of an earlier run. A full disk does not make this
    /// function fail, but is reported by error().
    /// Fails: The folder cannot be created or is not writable.
    static sim::Result<RunFolder, std::string> create(const std::filesystem::path& out,
                                                      const std::string& name);

    /// Moves the files of a finished run in `folder` to its subfolder "earlier", so that
    /// create() keeps them. Returns that subfolder if it exists.
    static std::optional<std::filesystem::path> set_aside(const std::filesystem::path& folder);

    const std::filesystem::path& path() const { return path_; }
    std::filesystem::path path_of(std::string_view file) const { return path_ / file; }

    sim::Result<void, std::string> write(std::string_view file, std::string_view content);

    /// Returns the first error that occurred, if any. After an error, the folder is incomplete.
    const std::optional<std::string>& error() const { return error_; }

    /// Makes the link `latest` in the parent folder point to this folder.
    sim::Result<void, std::string> become_latest();

private:
    explicit RunFolder(std::filesystem::path path) : path_(std::move(path)) {}

    std::filesystem::path path_;
    std::optional<std::string> error_;
};

// Names of the files in the folder.

inline constexpr std::string_view kPlanFile = "plan.toml";
inline constexpr std::string_view kVerdictFile = "verdict.json";
inline constexpr std::string_view kHistoryFile = "history.jsonl";
inline constexpr std::string_view kTraceFile = "trace.jsonl.zst";
inline constexpr std::string_view kTimelineSvgFile = "timeline.svg";
inline constexpr std::string_view kTimelineTextFile = "timeline.txt";
inline constexpr std::string_view kReportFile = "report.html";
inline constexpr std::string_view kOutlineFile = "outline.json";  // Written only for long runs.
/// Written only for runs with real clients.
inline constexpr std::string_view kSessionFile = "session.bin";
/// The application's report (ASSIZE_REPORT), if it wrote one.
inline constexpr std::string_view kAppReportFile = "app_report.txt";
/// The folder with the output of the application's services and of the scenario's commands.
inline constexpr std::string_view kLogsFolder = "logs";
inline constexpr std::string_view kResultsFile = "results.json";  // Only with [[app.result]].
inline constexpr std::string_view kMetricsFile = "metrics.txt";   // Written only with --metrics.
/// The logs and settings of real Kafka nodes, if the run has any.
inline constexpr std::string_view kNodesFolder = "nodes";
/// The file in that folder with the nodes' system calls, if they ran in virtual time.
inline constexpr std::string_view kCallsFile = "calls.gz";

/// Returns a name such as "leader_crash-5eed41".
std::string run_name(std::string_view scenario, std::uint64_t seed);

/// Checks a run folder that may have come from somebody else.
/// Fails: One of the run's files is a link that leaves the folder (see confine_path()).
sim::Result<void, std::string> confine_run_folder(const std::filesystem::path& folder);

}  // namespace assize::scenarios
