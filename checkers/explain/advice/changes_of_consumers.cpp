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

/// Returns the members that left their group because their application took too long.
std::vector<const ConsumerSetup*> slow_members(const Situation& run) {
    const PropertyVerdict* progress = run.verdict.find(Property::kConsumersCatchUp);
    const bool is_stuck =
        progress && std::ranges::count(progress->caveats, "processing-exceeds-poll-interval",
                                       &CaveatInfo::id) > 0;
    std::vector<const ConsumerSetup*> slow;
    for (const ConsumerSetup& each : run.setup.consumers) {
        if (each.membership &&
            each.membership->longest_processing >= each.membership->max_poll_interval &&
            (is_stuck || has_error_by(run, each.name, "max.poll.records")))
            slow.push_back(&each);
    }
    return slow;
}

/// Returns the number of records that take half of max.poll.interval.ms.
std::int64_t records_in_time(const MembershipSetup& member) {
    return member.max_poll_interval / (member.processing * 2);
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

std::vector<Change> max_poll_records(const Situation& run) {
    std::vector<Change> changes;
    for (const ConsumerSetup* consumer : slow_members(run)) {
        const MembershipSetup& member = *consumer->membership;
        const std::int64_t present = member.longest_processing / member.processing;
        const std::int64_t proposed = std::max<std::int64_t>(records_in_time(member), 1);
        if (proposed < present)
            changes.push_back({consumer->name, std::to_string(present), std::to_string(proposed)});
    }
    return changes;
}

std::vector<Change> max_poll_interval(const Situation& run) {
    std::vector<Change> changes;
    for (const ConsumerSetup* consumer : slow_members(run)) {
        const MembershipSetup& member = *consumer->membership;
        if (records_in_time(member) > 0) continue;
        changes.push_back({consumer->name, in_milliseconds(member.max_poll_interval),
                           in_milliseconds(member.processing * 2)});
    }
    return changes;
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
