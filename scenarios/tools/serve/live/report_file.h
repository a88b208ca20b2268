#pragma once

#include <cstdint>
#include <filesystem>
#include <string>
#include <vector>

#include "scenarios/tools/serve/gateway/session_inputs.h"

namespace assize::scenarios::serve {

/// The file ASSIZE_REPORT, to which COMMAND appends lines, as inputs of the kind kReport.
class ReportFile {
public:
    /// Creates the file, empty. Check is_open().
    explicit ReportFile(const std::filesystem::path& path);
    /// Removes the file if nothing was reported.
    ~ReportFile();
    ReportFile(const ReportFile&) = delete;
    ReportFile& operator=(const ReportFile&) = delete;

    bool is_open() const { return is_open_; }
    /// Returns an absolute path.
    const std::filesystem::path& path() const { return path_; }

    enum class Command : std::uint8_t { kRuns, kStopped, kSucceeded };
    /// Returns the whole lines that are new. After the end of COMMAND it also returns the rest.
    std::vector<Input> take(Command command);

private:
    std::filesystem::path path_;
    bool is_open_;
    bool has_grown_ = false;
    std::uintmax_t position_ = 0;
    std::string begun_;       // A line without its end.
    std::uint32_t line_ = 1;  // Its number.
};

}  // namespace assize::scenarios::serve
