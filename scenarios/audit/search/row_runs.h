#pragma once

#include <compare>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <span>
#include <vector>

#include "scenarios/audit/cluster/small_cluster.h"
#include "scenarios/audit/search/impact_columns.h"
#include "scenarios/plan/plan.h"
#include "scenarios/search/batch/attempt.h"

namespace assize::scenarios::audit {

/// Returns the rows of the operation, or the rows of the configuration if there is no operation.
std::vector<Row> all_rows_of(const SmallCluster& cluster);

/// Executes and caches the runs of an audit, both on the user's cluster and on clusters with
/// changed settings. Each run is executed only once.
class RowRuns {
public:
    /// The value of Job::cluster for the user's cluster without any changes.
    static constexpr std::size_t kUnchanged = 0;
    /// In the audit of an operation, the cluster that has the faults without that operation.
    static constexpr std::size_t kWithoutOperation = 1;
    /// The audit counts the effects itself, so the failures of its runs are only violations.
    static inline const AttemptLimits kLimits{
        .judged = Judged::kAll,
        .caveats = {.allowed = {"lost", "skipped", "torn", "wrong", "stuck", "failed-sends"}}};

    struct Job {
        std::size_t cluster;
        std::size_t row;  // Index in all_rows_of().
        /// Runs count from 0. The seed of a run is the first seed plus this number.
        std::size_t run;
        auto operator<=>(const Job&) const = default;
    };
    /// Returns true if work should end. Called at least ten times a second.
    using Stop = std::function<bool()>;

    /// Requires: `cluster` is small_cluster_of(`deployment`), and `deployment` outlives this.
    RowRuns(const Deployment& deployment, SmallCluster cluster, std::uint64_t seed, int workers);

    const Deployment& deployment() const { return deployment_; }
    const SmallCluster& cluster() const { return clusters_[kUnchanged]; }
    KafkaVersion release() const { return cluster().release; }
    std::size_t workers() const { return static_cast<std::size_t>(workers_); }
    /// Returns a batch size that is large enough for run() to keep the workers busy most of the
    /// time.
    std::size_t batch_size() const { return 8 * workers(); }

    /// Returns the number of the cluster that results from the changes. Equal clusters get the same
    /// number. Returns std::nullopt if Kafka would reject the changed settings.
    std::optional<std::size_t> cluster_with(std::span<const Change> changes);
    Plan plan(const Job& job) const;

    /// Runs the jobs that have no result yet, in the given order. Returns false if it was stopped.
    bool run(std::vector<Job> jobs, const Stop& stop);
    /// Returns the result of a job, or null if the job has not been run.
    const ImpactColumns* find(const Job& job) const;
    /// Returns the results of a row on the user's unchanged cluster, up to the first missing
    /// result.
    std::vector<const ImpactColumns*> unchanged(std::size_t row) const;
    std::size_t count() const { return results_.size(); }
    /// Returns the job that has ImpactColumns::broken with the worst exit code, if there is such a
    /// job.
    std::optional<Job> broken() const;

private:
    const Deployment& deployment_;
    const std::vector<Row> rows_;
    const std::uint64_t seed_;
    const int workers_;
    std::vector<SmallCluster> clusters_;
    std::map<Job, ImpactColumns> results_;
};

}  // namespace assize::scenarios::audit
