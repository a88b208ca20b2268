#include "scenarios/audit/search/row_runs.h"

#include <set>
#include <utility>

#include "scenarios/audit/cluster/changes.h"
#include "scenarios/audit/cluster/fault_rows.h"
#include "scenarios/audit/cluster/step_rows.h"
#include "scenarios/search/batch/workers/run_plans.h"

namespace assize::scenarios::audit {

std::vector<Row> all_rows_of(const SmallCluster& cluster) {
    const bool has_steps = cluster.operation && cluster.operation->has_steps();
    return has_steps ? rows_of_steps(*cluster.operation) : rows_of(cluster);
}

RowRuns::RowRuns(const Deployment& deployment, SmallCluster cluster, std::uint64_t seed,
                 int workers)
    : deployment_(deployment), rows_(all_rows_of(cluster)), seed_(seed), workers_(workers) {
    clusters_.push_back(cluster);
    if (!cluster.operation || !cluster.operation->has_steps()) return;
    clusters_.emplace_back(std::move(cluster)).skips_operation = true;
}

std::optional<std::size_t> RowRuns::cluster_with(std::span<const Change> changes) {
    auto changed = small_cluster_of(with_changes(deployment_, changes));
    if (!changed) return std::nullopt;
    // A fix must be tested with a fault on the same topics, even if they are no longer unclean.
    changed->unclean_topics = cluster().unclean_topics;
    for (std::size_t i = 0; i < clusters_.size(); ++i) {
        const SmallCluster& known = clusters_[i];
        if (known.file == changed->file && known.without_volume == changed->without_volume &&
            known.containers == changed->containers)
            return i;
    }
    clusters_.push_back(std::move(*changed));
    return clusters_.size() - 1;
}

Plan RowRuns::plan(const Job& job) const {
    const Row& row = rows_[job.row];
    if (row.step) return plan_of_step(clusters_[job.cluster], row, seed_ + job.run);
    return plan_of(clusters_[job.cluster], row.fault, seed_ + job.run);
}

bool RowRuns::run(std::vector<Job> jobs, const Stop& stop) {
    std::set<Job> seen;
    std::erase_if(jobs, [&](const Job& job) { return find(job) || !seen.insert(job).second; });
    if (!jobs.empty() && stop()) return false;
    std::size_t ended = 0;
    const auto keep = [&](std::size_t index, const Outcome& outcome) {
        ImpactColumns& run = results_[jobs[index]] =
            impact_of(outcome, clusters_[jobs[index].cluster].release);
        if (const auto intended = rows_[jobs[index].row].intended) run.columns[*intended] = {};
        return ++ended < jobs.size() && stop() ? 0 : jobs.size();
    };
    const auto make_plan = [&](std::uint64_t index) { return plan(jobs[index]); };
    run_plans(jobs.size(), make_plan, {workers_, kLimits, stop}, keep);
    return ended == jobs.size();
}

const ImpactColumns* RowRuns::find(const Job& job) const {
    return sim::lookup(results_, job);
}

std::optional<RowRuns::Job> RowRuns::broken() const {
    for (const ExitCode code : {ExitCode::kInternal, ExitCode::kCrashed}) {
        for (const auto& [job, run] : results_) {
            if (run.broken && run.broken->code == code) return job;
        }
    }
    return std::nullopt;
}

std::vector<const ImpactColumns*> RowRuns::unchanged(std::size_t row) const {
    std::vector<const ImpactColumns*> runs;
    while (const ImpactColumns* next = find({kUnchanged, row, runs.size()})) runs.push_back(next);
    return runs;
}

}  // namespace assize::scenarios::audit
