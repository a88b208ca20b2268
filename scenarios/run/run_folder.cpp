#include "scenarios/run/run_folder.h"

#include <fmt/format.h>
#include <unistd.h>

#include <system_error>

#include "scenarios/plan/permissions.h"
#include "sim/native/os/output_file.h"

namespace assize::scenarios {

namespace fs = std::filesystem;

namespace {

constexpr std::string_view kAllFiles[] = {
    kPlanFile,         kVerdictFile, kHistoryFile, kTraceFile,   kTimelineSvgFile,
    kTimelineTextFile, kReportFile,  kSessionFile, kOutlineFile, kMetricsFile,
    kAppReportFile,    kLogsFolder,  kResultsFile, kNodesFolder,
};

sim::Result<void, std::string> outcome(const fs::path& path, std::string_view what,
                                       const std::error_code& error) {
    if (!error) return {};
    return sim::Failure(fmt::format("cannot {} {}: {}", what, path.string(), error.message()));
}

}  // namespace

std::optional<fs::path> RunFolder::set_aside(const fs::path& folder) {
    const fs::path earlier = folder / "earlier";
    std::error_code ignored;
    if (fs::is_symlink(folder, ignored)) return std::nullopt;
    if (fs::exists(folder / kVerdictFile, ignored)) {
        fs::remove_all(earlier, ignored);
        fs::create_directory(earlier, ignored);
        for (const std::string_view file : kAllFiles)
            fs::rename(folder / file, earlier / file, ignored);
    }
    return fs::exists(earlier, ignored) ? std::optional(earlier) : std::nullopt;
}

sim::Result<RunFolder, std::string> RunFolder::create(const fs::path& out,
                                                      const std::string& name) {
    RunFolder folder(out / name);
    std::error_code error;
    // A checkout may contain a link with this name, which would let it choose what is replaced.
    if (std::error_code ignored; fs::is_symlink(folder.path(), ignored))
        fs::remove(folder.path(), error);
    if (!error) fs::create_directories(folder.path(), error);
    if (auto made = outcome(folder.path(), "make", error); !made) {
        if (!os::is_out_of_space(made.error())) return sim::Failure(std::move(made.error()));
        folder.error_ = made.error();
        return folder;
    }
    for (const std::string_view file : kAllFiles) {
        const fs::path old = folder.path_of(file);
        if (file == kNodesFolder || file == kLogsFolder) fs::remove_all(old, error);
        if (!error) fs::remove(old, error);
        TRY(outcome(old, "replace", error));
    }
    return folder;
}

sim::Result<void, std::string> RunFolder::write(std::string_view file, std::string_view content) {
    const auto written =
        os::OutputFile::create(path_of(file)).and_then([&](os::OutputFile&& output) {
            return output.write(content);
        });
    if (!written && !error_) error_ = written.error();
    return written;
}

sim::Result<void, std::string> RunFolder::become_latest() {
    const fs::path link = path_.parent_path() / "latest";
    const fs::path made = path_.parent_path() / fmt::format("latest.{}.part", getpid());
    std::error_code error;
    fs::remove(made, error);
    fs::create_directory_symlink(path_.filename(), made, error);
    if (!error) fs::rename(made, link, error);
    const auto linked = outcome(link, "write", error);
    if (!linked && !error_) error_ = linked.error();
    return linked;
}

std::string run_name(std::string_view scenario, std::uint64_t seed) {
    return fmt::format("{}-{:x}", scenario, seed);
}

sim::Result<void, std::string> confine_run_folder(const fs::path& folder) {
    std::error_code ignored;
    std::vector<fs::path> files(fs::directory_iterator(folder / kNodesFolder, ignored), {});
    for (const std::string_view file : kAllFiles) files.push_back(folder / file);
    for (const fs::path& file : files) {
        if (fs::is_symlink(file, ignored)) TRY(confine_path(file, {folder}));
    }
    return {};
}

}  // namespace assize::scenarios
