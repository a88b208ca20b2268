#include "checkers/contract/groups.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <string>
#include <utility>

namespace assize::checkers {

namespace {

Guarantee at_least_once(const ConsumerSetup& consumer, const std::string& group) {
    const MembershipSetup& member = *consumer.membership;
    switch (member.commits) {
        case CommitTime::kNever:
            if (consumer.from_earliest) {
                return promised(group + " commits no offsets, and starts with the earliest record");
            }
            return not_promised(group +
                                " commits no offsets, and auto.offset.reset=latest skips the "
                                "records that were written while the group did not read");
        case CommitTime::kBeforeProcessing:
            return not_promised(
                group + " commits offsets before processing, so a crash in between skips records");
        case CommitTime::kAfterProcessing:
            return promised(group + " commits offsets after processing");
        case CommitTime::kAutomatic: break;
    }
    if (member.processes_before_poll) {
        return promised(group +
                        " processes all records of a poll() before the next, and "
                        "enable.auto.commit commits nothing else");
    }
    return not_promised(group +
                        " keeps polling while it processes records, so enable.auto.commit commits "
                        "offsets of records that are not processed yet");
}

Guarantee at_most_once(const ConsumerSetup& consumer, const std::string& group) {
    switch (consumer.membership->commits) {
        case CommitTime::kNever:
            return not_promised(group +
                                " commits no offsets, so the next owner of a partition processes "
                                "its records again");
        case CommitTime::kBeforeProcessing:
            return promised(group + " commits offsets before processing");
        case CommitTime::kAfterProcessing:
            return not_promised(group +
                                " commits offsets after processing, so the next owner of a "
                                "partition repeats the records since the last commit");
        case CommitTime::kAutomatic: break;
    }
    return not_promised(group +
                        " commits every auto.commit.interval.ms, so the next owner of a partition "
                        "repeats the records since the last commit");
}

Guarantee orderly_handover(const ConsumerSetup& consumer, const std::string& group) {
    const MembershipSetup& member = *consumer.membership;
    if (member.commits == CommitTime::kNever) return not_promised(group + " commits no offsets");
    if (!member.processes_before_poll) {
        return not_promised(group + " may still process records when their partition is revoked");
    }
    return promised(group + " commits the processed records before a partition is revoked");
}

/// Any broker writes such an offset for any client, and reads it from its own server of ZooKeeper.
std::optional<Guarantee> limit_of_offsets_in_zookeeper(Property property, const RunConfig& setup,
                                                       std::string_view group) {
    const bool needs_order =
        property == Property::kCommitMonotonic || property == Property::kOffsetsSurvive ||
        property == Property::kAtMostOnce || property == Property::kOrderlyHandover;
    const auto keeps_them_there = [&](const ConsumerSetup& each) {
        return each.membership && each.membership->group == group &&
               each.membership->offsets_in_zookeeper;
    };
    if (!needs_order || std::ranges::none_of(setup.consumers, keeps_them_there))
        return std::nullopt;
    return not_promised(fmt::format(
        "group {} keeps its offsets in ZooKeeper, where a former member is not fenced, and a read "
        "may be stale",
        group));
}

/// Returns why a worker of the pipeline is not promised exactly once; none if it is.
std::optional<std::string> lack_of_worker(const RunConfig& setup, const std::string& worker) {
    const ProducerSetup* producer = setup.producer(worker);
    const ConsumerSetup* consumer = setup.consumer(worker);
    if (producer && producer->transactional_id.empty()) {
        return worker + " writes without transactions, so it can write a result twice";
    }
    if (consumer && !consumer->reads_committed) {
        return worker +
               " reads with isolation.level=read_uncommitted, so it also reads records that are "
               "aborted later";
    }
    return std::nullopt;
}

/// Whether all workers write with one transactional id, so that a new one fences the others.
bool has_one_id(const RunConfig& setup, const PipelineSetup& pipeline) {
    std::set<std::string_view> ids;
    for (const std::string& worker : pipeline.workers) {
        const ProducerSetup* producer = setup.producer(worker);
        if (producer) ids.insert(producer->transactional_id);
    }
    return ids.size() < 2;
}

Guarantee guarantee_for_pipeline(const RunConfig& setup, const PipelineSetup& pipeline) {
    const std::string name = fmt::format("pipeline {}", pipeline.group);
    for (const std::string& worker : pipeline.workers) {
        if (auto lack = lack_of_worker(setup, worker)) return not_promised(std::move(*lack));
    }
    if (!pipeline.offsets_in_transaction) {
        return not_promised(name +
                            " commits its offsets outside of the transactions with its results, so "
                            "a crash in between repeats or loses inputs");
    }
    if (!pipeline.names_member && !has_one_id(setup, pipeline)) {
        return not_promised(name +
                            " does not name its members in transactions (KIP-447), so a worker "
                            "that has lost a partition can still commit results for it");
    }
    return promised(name + " commits its offsets and results in one transaction");
}

}  // namespace

std::optional<Guarantee> guarantee_for_group(Property property, const RunConfig& setup,
                                             std::string_view group) {
    if (auto limit = limit_of_offsets_in_zookeeper(property, setup, group)) return limit;
    if (const PipelineSetup* pipeline = setup.pipeline(group)) {
        if (property != Property::kExactlyOnce) return std::nullopt;
        return guarantee_for_pipeline(setup, *pipeline);
    }
    const auto of_member = property == Property::kAtLeastOnce       ? &at_least_once
                           : property == Property::kAtMostOnce      ? &at_most_once
                           : property == Property::kOrderlyHandover ? &orderly_handover
                                                                    : nullptr;
    if (!of_member) return std::nullopt;
    const std::string name = fmt::format("group {}", group);
    Guarantee guarantee = not_promised(name + " has no members");
    for (const ConsumerSetup& consumer : setup.consumers) {
        if (!consumer.membership || consumer.membership->group != group) continue;
        guarantee = of_member(consumer, name);
        if (!guarantee.is_promised()) break;
    }
    return guarantee;
}

}  // namespace assize::checkers
