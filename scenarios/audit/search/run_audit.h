#pragma once

#include <cstdint>
#include <filesystem>
#include <functional>
#include <optional>
#include <string>

#include "scenarios/audit/audit_result.h"
#include "scenarios/audit/cluster/small_cluster.h"
#include "sim/native/os/stopwatch.h"
#include "sim/result.h"

namespace assize::scenarios::audit {

struct AuditOptions {
    /// The seed of the first run of each row. Later runs use consecutive seeds.
    std::uint64_t seed = 1;
    /// The number of runs for each row. The default is 20, or more if the budget allows it. For an
    /// operation, the default is Row::StepCase::runs.
    /// Requires: `runs` or `budget_seconds` is set.
    std::optional<std::int64_t> runs = std::nullopt;
    /// The limit on the real time of the whole audit, as measured by `clock`. Without a limit, the
    /// result does not depend on the machine or on `workers`.
    std::optional<std::int64_t> budget_seconds = std::nullopt;
    os::Stopwatch clock = {};
    int workers = 1;
    std::filesystem::path folder = {};  // The folder to which the examples are written.
    /// The path of `assize`, which draws the examples. If it is empty, only their plans are
    /// written.
    std::string program = {};
    bool writes_examples = true;
    /// The first words of the command that repeats the audit, such as "assize audit FILE".
    std::string command = {};
    AuditPolicy policy = {};
    std::function<bool()> interrupted = {};
    /// Called at least ten times a second, with the current step and the number of runs so far.
    std::function<void(const std::string& step, std::size_t runs)> on_progress = {};
    /// Called within the first quarter of the budget with a preliminary table, which has no fixes
    /// or examples yet.
    std::function<void(const AuditResult& so_far)> on_first_table = {};
};

/// Returns the result as it is before the first run. It has the notes, the topic groups, and empty
/// rows.
/// Requires: `cluster` is small_cluster_of(`deployment`). This also applies to run_audit().
AuditResult result_before_runs(const Deployment& deployment, const SmallCluster& cluster,
                               const AuditPolicy& policy = {});

/// Runs the faults of each row, searches for fixes, and writes examples. If the audit is
/// interrupted, returns the partial result.
/// Fails: a file cannot be written.
sim::Result<AuditResult, std::string> run_audit(const Deployment& deployment,
                                                const SmallCluster& cluster,
                                                const AuditOptions& options);

}  // namespace assize::scenarios::audit
