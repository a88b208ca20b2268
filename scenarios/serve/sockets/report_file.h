#pragma once

#include <cstdint>
#include <filesystem>
#include <string>
#include <vector>

#include "scenarios/serve/gateway/session_inputs.h"

namespace assize::scenarios::serve {

/// Reads the report file (ASSIZE_REPORT), to which COMMAND appends lines. New lines become inputs
/// of the kind kReport.
class ReportFile {
public:
    /// Creates an empty file. Call is_open() to check whether this succeeded.
    explicit ReportFile(const std::filesystem::path& path);
    /// Removes the file if nothing was reported.
    ~ReportFile();
    ReportFile(const ReportFile&) = delete;
    ReportFile& operator=(const ReportFile&) = delete;

    bool is_open() const { return is_open_; }
    /// Returns an absolute path.
    const std::filesystem::path& path() const { return path_; }

    enum class Command : std::uint8_t { kRuns, kStopped, kSucceeded };
    /// Returns inputs for the complete lines that were added since the last call. After COMMAND has
    /// ended, also returns an incomplete last line.
    std::vector<Input> take(Command command);

private:
    std::filesystem::path path_;
    bool is_open_;
    bool has_grown_ = false;
    std::uintmax_t position_ = 0;
    std::string begun_;       // The start of a line whose end has not been written yet.
    std::uint32_t line_ = 1;  // The number of the next line to return.
};

}  // namespace assize::scenarios::serve
