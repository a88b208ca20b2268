#pragma once

#include <cstdint>
#include <filesystem>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "scenarios/plan/real_node_events.h"

namespace assize::scenarios::real {

/// Follows the log of a real node, and finds the uncaught exceptions and fatal errors in it.
class LogTail {
public:
    static constexpr int kMaxErrorsOfOneKind = 3;  // For each JVM.
    static constexpr std::size_t kMaxLength = 240;

    explicit LogTail(std::filesystem::path file) : file_(std::move(file)) {}

    /// Returns the errors in the complete lines that were added since the last call. Their texts
    /// contain neither the time of the line nor the folder of the log. Calls `on_line` for each
    /// line.
    std::vector<NodeErrorLogged> read(const std::function<void(std::string_view)>& on_line = {});
    /// Forgets what the previous JVM has logged. Call read() first.
    void begin_jvm() { counts_.clear(); }
    /// Returns true if the current JVM has taken a log directory offline.
    bool has_offline_directory() const;

private:
    std::string shortened(std::string text) const;

    std::filesystem::path file_;
    std::uintmax_t position_ = 0;
    std::map<std::string_view, int> counts_;  // The number of lines with each sign of an error.
};

}  // namespace assize::scenarios::real
