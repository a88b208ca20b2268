#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "checkers/properties/group/duplicates.h"
#include "checkers/properties/group/pipeline_results.h"
#include "checkers/properties/group/skips.h"
#include "checkers/properties/property.h"
#include "checkers/state/group_positions.h"
#include "checkers/state/ledger.h"
#include "checkers/verdict.h"

namespace assize::checkers {

/// Returns whether an incident breaks a promise.
using PromiseOfIncident = std::function<Promise(const Incident&)>;

/// The records that consumer groups had to process, counted at the end of a run: those processed
/// once, repeated and skipped, with the causes.
///
/// The position at which a consumer takes a partition over is compared with the commits that may
/// have been in force then: acknowledged ones, and those whose answer is not known. A record counts
/// as processed when the application says so (record_processed).
/// Time and memory are linear in the records processed, but for sorting.
class GroupDelivery {
public:
    /// Requires: the ledger outlives this.
    explicit GroupDelivery(const state::Ledger& ledger) : ledger_(ledger) {}

    /// The result of one group in one partition.
    struct Part {
        std::string group;
        std::string partition;
        Repeats repeats = {};
        Skips skips = {};
        /// Null if the group is of no pipeline. Of a pipeline the committed results count: an input
        /// is repeated if it has two, and skipped if it has none.
        const PipelineSetup* pipeline = nullptr;
        WrongFolds wrong_folds = {};
        /// The consumer that has the partition at the end, and since when. Empty if none does.
        std::string owner = {};
        sim::EventId owned_since = state::kNoEvent;
        /// The time that the owner needs for a record, if the group is behind only because its
        /// application is slow: the owner has processed new records up to the end of the run.
        std::optional<sim::Duration> slow_interval = std::nullopt;

        /// Returns true if records are left, and the group does not get on with them.
        bool is_stalled() const { return skips.behind > 0 && !slow_interval; }
    };
    /// Returns a result for each partition that a group had to read, even if it never read it.
    /// Requires: no fact comes between the first call and forget().
    const std::vector<Part>& parts(const RunState& run) const;
    void forget() {
        is_analysed_ = false;
        parts_.clear();
    }
    /// Returns the sums of each group, but for those of pipelines.
    std::vector<GroupSummary> summaries(const RunState& run,
                                        const PromiseOfIncident& promise_of) const;

    /// Returns the pace of a group or pipeline; an empty one unless it is behind, and only slow.
    Backlog backlog_of(std::string_view group, const RunState& run) const;

private:
    void analyse(const RunState& run) const;
    Part analyse(GroupPartition& history, const RunState& run) const;
    void add_unread(const RunState& run) const;

    const state::Ledger& ledger_;
    mutable bool is_analysed_ = false;
    mutable std::vector<Part> parts_;
};

/// Sums up the causes of incidents by their kinds, the one of most records first.
std::vector<GroupCause> causes_of(const std::vector<const Incident*>& incidents,
                                  const state::Ledger& ledger, const PromiseOfIncident& promise_of);

Violation violation_of(const Incident& incident, const RunState& run);
/// Returns the doubt about the records of a part that its group has yet to process.
Violation doubt_about(const GroupDelivery::Part& part);

/// Adds the records that groups skipped, or those that they repeated.
void check_groups(Findings& findings, GroupAnomaly anomaly, const GroupDelivery& delivery,
                  const RunState& run);

/// Adds the inputs of pipelines that have not exactly one committed result, and the results with a
/// wrong fold.
void check_pipelines(Findings& findings, const GroupDelivery& delivery, const RunState& run);

/// Returns the sums of each pipeline, in the order of RunConfig::pipelines.
std::vector<PipelineSummary> summaries_of_pipelines(const GroupDelivery& delivery,
                                                    const RunState& run,
                                                    const PromiseOfIncident& promise_of);

}  // namespace assize::checkers
