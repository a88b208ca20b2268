#pragma once

#include <cstdint>
#include <functional>
#include <string>

#include "scenarios/console/common_options.h"
#include "sim/native/os/stopwatch.h"
#include "sim/non_copyable.h"

namespace assize::scenarios {

/// Shows progress on standard error. On a terminal, one line is updated in place. Otherwise, a new
/// line is printed periodically. Nothing is shown during the first second.
class ProgressLine : sim::NonCopyable {
public:
    /// Requires: `common` outlives this object.
    ProgressLine(const CommonOptions& common, std::string what);
    /// Removes the line from the terminal.
    ~ProgressLine();

    /// Prints the progress if an update is due. Call this method often. It calls `how_far` only
    /// when it prints.
    void show(const std::function<std::string()>& how_far);

private:
    enum class Kind : std::uint8_t { kNone, kBar, kPlain };
    static Kind kind_of(const CommonOptions& common);

    const Kind kind_;
    const std::string what_;
    const os::Stopwatch stopwatch_;
    std::int64_t next_ns_;
    int calls_ = 0;
    bool painted_ = false;
};

}  // namespace assize::scenarios
