#pragma once

#include <cstdint>
#include <filesystem>
#include <functional>
#include <optional>
#include <string>

#include "scenarios/os/stopwatch.h"
#include "scenarios/tools/audit/audit_result.h"
#include "scenarios/tools/audit/cluster/small_cluster.h"
#include "sim/result.h"

namespace assize::scenarios::audit {

struct AuditOptions {
    std::uint64_t seed = 1;  // Of the first run of each row. The next run has the next seed.
    /// Runs of each row. None: 20, or more if the budget allows. Requires: this or a budget is set.
    std::optional<std::int64_t> runs = std::nullopt;
    /// The real time for everything, by `clock`. Without it, the result does not depend on the
    /// machine or on `workers`.
    std::optional<std::int64_t> budget_seconds = std::nullopt;
    Stopwatch clock = {};
    int workers = 1;
    std::filesystem::path folder = {};  // For the examples.
    std::string program = {};           // `assize`, which draws them. Empty: they are only plans.
    std::string command = {};  // The beginning of AuditResult::reproduce: "assize audit FILE".
    std::function<bool()> interrupted = {};
    /// Called at least ten times a second, with the step of the audit and the runs so far.
    std::function<void(const std::string& step, std::size_t runs)> on_progress = {};
    /// Called within a quarter of the budget, with the rows so far and no fixes or examples.
    std::function<void(const AuditResult& so_far)> on_first_table = {};
};

/// Returns the result before the first run: the notes, the groups of topics, and empty rows.
/// Requires: `cluster` is small_cluster_of(`deployment`), here and below.
AuditResult result_before_runs(const Deployment& deployment, const SmallCluster& cluster);

/// Runs each row, looks for fixes, and writes examples. After an interrupt it returns what it has.
/// Fails: a file cannot be written.
sim::Result<AuditResult, std::string> run_audit(const Deployment& deployment,
                                                const SmallCluster& cluster,
                                                const AuditOptions& options);

}  // namespace assize::scenarios::audit
