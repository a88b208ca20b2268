#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <string_view>

#include "sim/result.h"

namespace assize::scenarios {

/// The folder of a run: `out/<scenario>-<seed>`. Its files are written atomically. Errors contain
/// the name of the file and the error of the operating system.
class RunFolder {
public:
    /// Creates the folder, and deletes the files of an earlier run. Fails: if it cannot be created
    /// or is not writable. A full disk is no failure: see error().
    static sim::Result<RunFolder, std::string> create(const std::filesystem::path& out,
                                                      const std::string& name);

    const std::filesystem::path& path() const { return path_; }
    std::filesystem::path path_of(std::string_view file) const { return path_ / file; }

    sim::Result<void, std::string> write(std::string_view file, std::string_view content);

    /// Returns the first error of the other functions. The folder is incomplete if there is one.
    const std::optional<std::string>& error() const { return error_; }

    /// Links `latest`, beside this folder, to it.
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
inline constexpr std::string_view kOutlineFile = "outline.json";      // Only of a long run.
inline constexpr std::string_view kSessionFile = "session.bin";       // Only with real clients.
inline constexpr std::string_view kAppReportFile = "app_report.txt";  // ASSIZE_REPORT, if used.
inline constexpr std::string_view kMetricsFile = "metrics.txt";       // Only with --metrics.
inline constexpr std::string_view kNodesFolder = "nodes";  // Only of a real Kafka: logs, settings.

/// Returns a name such as "leader_crash-5eed41".
std::string run_name(std::string_view scenario, std::uint64_t seed);

}  // namespace assize::scenarios
