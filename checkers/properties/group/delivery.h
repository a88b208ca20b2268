#pragma once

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

/// A function that returns whether an incident violates a guarantee.
using IsIncidentGuaranteed = std::function<Guaranteed(const Incident&)>;

/// Counts, at the end of a run, the records that consumer groups processed once, repeated or
/// skipped. Also determines the cause of each repetition and each skip.
///
/// When a consumer takes over a partition, we compare its start position with the group's commits.
/// We consider both acknowledged commits and commits with an unknown result, because both kinds can
/// be in effect. A record counts as processed when the application emits record_processed.
/// Apart from sorting, time and memory are linear in the number of processed records.
class GroupDelivery {
public:
    /// Requires: The ledger must outlive this object.
    explicit GroupDelivery(const state::Ledger& ledger) : ledger_(ledger) {}

    /// The result for one group and one partition.
    struct Part {
        std::string group;
        std::string partition;
        std::uint32_t number = state::kNoNumber;  // The number of the partition in the ledger.
        Repeats repeats = {};
        Skips skips = {};
        /// Null if the group does not belong to a pipeline. For a pipeline, we count committed
        /// results: an input is repeated if it has two results, and skipped if it has no result.
        const PipelineSetup* pipeline = nullptr;
        WrongFolds wrong_folds = {};
        /// The consumer that owns the partition at the end of the run, and the event that assigned
        /// the partition. The name is empty if the partition has no owner.
        std::string owner = {};
        sim::EventId owned_since = state::kNoEvent;
        /// The time that the owner needs to process one record. Set only if the group is behind
        /// because its application is slow. We assume this if the owner was still processing new
        /// records at the end of the run.
        std::optional<sim::Duration> slow_interval = std::nullopt;

        /// Returns true if unprocessed records remain and the group is not making progress.
        bool is_stalled() const { return skips.behind > 0 && !slow_interval; }
    };
    /// Returns a result for each partition that a group had to read, even if the group never read
    /// that partition. The results are cached until forget() is called.
    /// Requires: No event may occur between the first call and forget().
    const std::vector<Part>& parts(const RunState& run) const;
    void forget() {
        is_analysed_ = false;
        parts_.clear();
    }
    /// Returns the totals for each group that does not belong to a pipeline.
    std::vector<GroupSummary> summaries(const RunState& run,
                                        const IsIncidentGuaranteed& guaranteed_for) const;

    /// Returns the backlog of a group or a pipeline whose application is too slow. All fields of
    /// the result are zero if the group is not behind, or if it is behind for another reason.
    Backlog backlog_of(std::string_view group, const RunState& run) const;

private:
    void analyse(const RunState& run) const;
    Part analyse(GroupPartition& history, const RunState& run) const;
    void add_unread(const RunState& run) const;

    const state::Ledger& ledger_;
    mutable bool is_analysed_ = false;
    mutable std::vector<Part> parts_;
};

/// Groups the incidents by the kind of their cause. The cause that affects the most records comes
/// first.
std::vector<GroupCause> causes_of(const std::vector<const Incident*>& incidents,
                                  const state::Ledger& ledger,
                                  const IsIncidentGuaranteed& guaranteed_for);

Violation violation_of(const Incident& incident, const RunState& run);
/// Returns true if the group has never had the partition, and may find it with its next refresh of
/// the metadata. A run does not wait for a refresh that is more than ten minutes away.
bool may_still_be_discovered(const GroupDelivery::Part& part, const RunState& run);
/// Returns an entry of Findings::stalls for the records that the group has not processed yet.
Violation stall_of(const GroupDelivery::Part& part, const RunState& run);

/// Adds violations for the records that groups skipped or repeated. `anomaly` selects which of the
/// two cases is checked.
void check_groups(Findings& findings, GroupAnomaly anomaly, const GroupDelivery& delivery,
                  const RunState& run);

/// Adds violations for the pipeline inputs that do not have exactly one committed result. Also adds
/// violations for results that have a wrong fold (the digest of all inputs with the same key).
void check_pipelines(Findings& findings, const GroupDelivery& delivery, const RunState& run);

/// Returns the totals for each pipeline, in the order of RunConfig::pipelines.
std::vector<PipelineSummary> summaries_of_pipelines(const GroupDelivery& delivery,
                                                    const RunState& run,
                                                    const IsIncidentGuaranteed& guaranteed_for);

}  // namespace assize::checkers
