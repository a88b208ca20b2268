#pragma once

#include <cstdint>
#include <filesystem>
#include <functional>
#include <string>
#include <vector>

#include "scenarios/batch/child_pool.h"
#include "scenarios/console/common_options.h"
#include "sim/result.h"

namespace assize::scenarios::confirm {

/// The file in the folder of a ChildRun with all that it printed.
inline constexpr const char* kOutputFile = "output.txt";

/// One call of `assize run`, in a process of its own.
struct ChildRun {
    std::filesystem::path folder;        // The value of --out.
    std::vector<std::string> arguments;  // The plan, and further options.
};

/// Starts the runs in their order, and calls `on_end` with the exit status of each as it ends.
/// After an interrupt it ends those that still run, without a call.
/// Fails: if a folder cannot be made, or a process cannot be started.
sim::Result<void, std::string> run_children(
    const std::vector<ChildRun>& runs, ChildPool& pool, const CommonOptions& common,
    const std::function<void(const ChildRun&, int status)>& on_end);

}  // namespace assize::scenarios::confirm
