#include <algorithm>
#include <string>

#include "checkers/explain/advice/changes.h"
#include "checkers/properties/property.h"

namespace assize::checkers::changes_of_consumers {

namespace {

/// Consumers of the final check are not the user's.
bool is_of_user(const ConsumerSetup& consumer) {
    return !consumer.name.starts_with("reader-");
}

bool is_in_pipeline(const Situation& run, const ConsumerSetup& consumer) {
    return consumer.membership && run.setup.pipeline(consumer.membership->group);
}

/// Returns whether a group skipped records for a cause.
bool has_cause(const Situation& run, const std::string& group, std::string_view kind) {
    const auto& groups = run.verdict.groups;
    const auto found = std::ranges::find(groups, group, &GroupSummary::group);
    return found != groups.end() && std::ranges::any_of(found->causes, [&](const GroupCause& each) {
               return each.anomaly == GroupAnomaly::kSkipped && each.kind == kind;
           });
}

bool was_reset(const Situation& run, const ConsumerSetup& consumer) {
    if (consumer.membership) {
        const std::string& group = consumer.membership->group;
        return has_cause(run, group, "out_of_range") || has_cause(run, group, "no_offset");
    }
    const PropertyVerdict* delivery = run.verdict.find(Property::kAtLeastOnce);
    return delivery && delivery->exposure.contains("passed_by_consumers");
}

/// Returns the members of groups that skipped records, and commit offsets in that way.
std::vector<Change> members_that_commit(const Situation& run, CommitTime commits,
                                        const Change& change) {
    std::vector<Change> changes;
    for (const ConsumerSetup& consumer : run.setup.consumers) {
        if (!consumer.membership || consumer.membership->commits != commits) continue;
        if (is_in_pipeline(run, consumer)) continue;
        const auto& groups = run.verdict.groups;
        const auto group =
            std::ranges::find(groups, consumer.membership->group, &GroupSummary::group);
        // No time of commits prevents what auto.offset.reset skips.
        const auto is_by_commit = [](const GroupCause& each) {
            return each.anomaly == GroupAnomaly::kSkipped && each.kind != "no_offset" &&
                   each.kind != "out_of_range";
        };
        if (group == groups.end() || std::ranges::none_of(group->causes, is_by_commit)) continue;
        changes.push_back({consumer.name, change.present, change.proposed});
    }
    return changes;
}

}  // namespace

std::vector<Change> auto_offset_reset(const Situation& run) {
    std::vector<Change> changes;
    for (const ConsumerSetup& consumer : run.setup.consumers) {
        if (!is_of_user(consumer) || consumer.from_earliest || !was_reset(run, consumer)) continue;
        changes.push_back({consumer.name, "latest", "earliest"});
    }
    return changes;
}

std::vector<Change> commit_time(const Situation& run) {
    return members_that_commit(run, CommitTime::kBeforeProcessing,
                               {"", "before processing", "after processing"});
}

std::vector<Change> auto_commit(const Situation& run) {
    return members_that_commit(run, CommitTime::kAutomatic, {"", "true", "false"});
}

std::vector<Change> isolation_level(const Situation& run) {
    std::vector<Change> changes;
    const PropertyVerdict* isolation = run.verdict.find(Property::kReadCommitted);
    if (!isolation || isolation->status != Status::kViolated) return changes;
    for (const ConsumerSetup& consumer : run.setup.consumers) {
        if (!is_of_user(consumer) || consumer.reads_committed) continue;
        changes.push_back({consumer.name, "read_uncommitted", "read_committed"});
    }
    return changes;
}

std::vector<Change> offsets_in_transaction(const Situation& run) {
    std::vector<Change> changes;
    for (const PipelineSetup& pipeline : run.setup.pipelines) {
        if (pipeline.offsets_in_transaction) continue;
        changes.push_back({"pipeline " + pipeline.group, "not used", "used"});
    }
    return changes;
}

std::vector<Change> group_metadata(const Situation& run) {
    std::vector<Change> changes;
    for (const PipelineSetup& pipeline : run.setup.pipelines) {
        if (pipeline.names_member) continue;
        changes.push_back({"pipeline " + pipeline.group, "not passed", "passed"});
    }
    return changes;
}

}  // namespace assize::checkers::changes_of_consumers
