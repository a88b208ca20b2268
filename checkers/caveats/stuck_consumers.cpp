#include "checkers/caveats/stuck_consumers.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "checkers/core/witness.h"

namespace assize::checkers {

void StuckConsumers::add_to(Router& router) {
    router.add(*this);
    router.add(metadata_answers_);
    const auto is_member = [](const ConsumerSetup& each) { return each.membership.has_value(); };
    if (std::ranges::any_of(contract_.setup().consumers, is_member)) router.add(late_heartbeats_);
}

void StuckConsumers::on_event(const Events& event) {
    assignments_.on_event(event);
    if (event.as<model::PhaseBegan>()) {
        phase_began_ = event.at;
    } else if (event.as<model::ConsumersAwaited>()) {
        awaited_for_ = event.at - phase_began_;
    } else if (const auto* began = event.as<model::ConsumerRebalanceBegan>()) {
        if (contract_.final_check_began() && event.emitter &&
            began->reason == model::kPollTimeoutReason) {
            missed_poll_interval_.emplace(trace_.name(event.emitter->process));
        }
    } else if (const auto* served = event.as<model::FollowerReadServed>()) {
        const auto partition = partition_of(event);
        if (!partition || !contract_.is_healed()) return;
        std::int64_t& end =
            served_by_followers_[std::string(trace_.name(*partition))][served->broker.value()];
        end = std::max(end, served->end.value());
    }
}

std::optional<std::string> StuckConsumers::excuse_for_stuck_group(std::string_view group) const {
    if (assignments_.of(group).has_skipped_assignment) {
        return "a static member returned without a rebalance: as the leader of its group it does "
               "not assign partitions that were added while it was away (KIP-814)";
    }
    for (const ConsumerSetup& each : contract_.setup().consumers) {
        if (!each.membership || each.membership->group != group) continue;
        if (auto why = excuse_for_stuck_member(each)) return why;
    }
    if (auto why = excuse_for_coordinator(group)) return why;
    const PipelineSetup* pipeline = contract_.setup().pipeline(group);
    return pipeline ? excuse_for_pipeline(*pipeline) : std::nullopt;
}

/// A coordinator answers only when all its records are committed.
std::optional<std::string> StuckConsumers::excuse_for_coordinator(std::string_view group) const {
    const std::string log = contract_.offsets_partition_of(group);
    // An assignment just before the end of the wait leaves no time to read.
    constexpr sim::Duration kTimeToRead = sim::Duration::seconds(10);
    const StaleAssignments::Group state = assignments_.of(group);
    const sim::Duration late_by =
        state.is_assigning ? awaited_for_ : state.assigning_until - phase_began_;
    if (state.is_assigning || (late_by > kTimeToRead && awaited_for_ - late_by < kTimeToRead)) {
        constexpr std::string_view kInterval = "group.consumer.assignment.interval.ms";
        if (auto why = partitions_.excuse_for_late_coordinator(log, kInterval, late_by)) {
            return why;
        }
    }
    if (auto why = partitions_.excuse_for_refused_writes("__consumer_offsets")) return why;
    return partitions_.excuse_for_low_high_watermark(log);
}

/// A worker reads the results before it continues, and waits for the end of the transactions that
/// have these or its offsets.
std::optional<std::string> StuckConsumers::excuse_for_pipeline(
    const PipelineSetup& pipeline) const {
    for (const std::string& partition : contract_.setup().partitions_of(pipeline.output)) {
        if (auto why = partitions_.damage_at_leader(partition)) return why;
    }
    for (const std::string& worker : pipeline.workers) {
        if (auto why = producers_.excuse_for_worker(worker)) return why;
    }
    if (auto why = producers_.excuse_for_late_timeout(awaited_for_)) return why;
    return producers_.excuse_for_open_transaction(pipeline.output);
}

std::optional<std::string> StuckConsumers::excuse_for_stuck_member(
    const ConsumerSetup& member) const {
    if (auto why = excuse_for_lost_consumer(member.name)) return why;
    if (last_late_heartbeat(member.name).value() > 0) {
        return fmt::format(
            "a heartbeat of {} arrived after its next one: the assignment in that response is not "
            "sent again",
            member.name);
    }
    if (member.membership->is_cooperative &&
        assignments_.of(member.membership->group).has_skipped_round) {
        return "a static member returned without a rebalance, and without the partitions that it "
               "had to revoke: nobody starts the second round of the cooperative rebalance";
    }
    if (missed_poll_interval_.contains(member.name) &&
        member.membership->longest_processing >= member.membership->max_poll_interval) {
        return fmt::format(
            "{} needs longer than max.poll.interval.ms for the records of one poll(): it leaves "
            "the group before it can commit them",
            member.name);
    }
    if (member.membership->is_session_timeout_valid) return std::nullopt;
    return fmt::format(
        "{} cannot join: its session.timeout.ms is not between group.min.session.timeout.ms and "
        "group.max.session.timeout.ms",
        member.name);
}

/// Source: KIP-899.
std::optional<std::string> StuckConsumers::excuse_for_lost_consumer(
    std::string_view consumer) const {
    const ConsumerSetup* setup = contract_.setup().consumer(consumer);
    if (!setup) return std::nullopt;
    const std::int64_t host = contract_.processes().find(consumer).host;
    const auto final_check = contract_.final_check_began();
    const bool is_worker = contract_.setup().producer(consumer) != nullptr;
    if (final_check && metadata_answers_.has_answered_since(host, is_worker, *final_check)) {
        return std::nullopt;
    }
    std::vector<std::string> down;
    for (const NodeSetup& node : contract_.setup().nodes) {
        if (node.is_broker && !contract_.processes().is_running(node.name))
            down.push_back(node.name);
    }
    if (down.empty()) return std::nullopt;
    if (setup->rebootstraps) return excuse_for_late_rebootstrap(*setup, down);
    return fmt::format(
        "with metadata.recovery.strategy=none {} asks only the brokers of its last metadata, "
        "and {} stays down",
        consumer, down.front());
}

/// A client bootstraps again when all brokers that it knows are in their reconnect backoff. If it
/// tries several in turn, each may be out of it by then. Source: KIP-1102; seen with Kafka 4.4.0.
std::optional<std::string> StuckConsumers::excuse_for_late_rebootstrap(
    const ConsumerSetup& consumer, const std::vector<std::string>& down) const {
    const auto final_check = contract_.final_check_began();
    if (!final_check || awaited_for_ >= consumer.rebootstrap_trigger) return std::nullopt;
    const auto& refused_by = contract_.processes().find(consumer.name).refused_by;
    const auto is_tried = [&](const std::string& broker) {
        const auto refused = refused_by.find(contract_.processes().find(broker).host);
        return refused != refused_by.end() && refused->second > *final_check;
    };
    if (std::ranges::count_if(down, is_tried) < 2) return std::nullopt;
    return fmt::format(
        "{} tries the brokers of its last metadata in turn, and {} stay down: it may use "
        "bootstrap.servers only after metadata.recovery.rebootstrap.trigger.ms",
        consumer.name, fmt::join(down, " "));
}

/// A consumer keeps its preferred read replica after a checksum error, and the leader names the
/// same one again. Source: Kafka, CompletedFetch.fetchRecords; KIP-392.
std::optional<std::string> StuckConsumers::excuse_for_stuck_reader(std::string_view consumer,
                                                                   std::string_view partition,
                                                                   std::int64_t next) const {
    const ConsumerSetup* setup = contract_.setup().consumer(consumer);
    if (setup && setup->reads_committed) {
        if (auto why = partitions_.excuse_for_low_stable_offset(partition, next)) return why;
    }
    const auto served = served_by_followers_.find(partition);
    if (!setup || served == served_by_followers_.end()) return std::nullopt;
    for (const auto& [broker, end] : served->second) {
        const auto node = std::ranges::find(contract_.setup().nodes, broker, &NodeSetup::id);
        if (node == contract_.setup().nodes.end() || node->rack != setup->rack) continue;
        const auto damaged = contract_.losses().damaged_at(partition, broker);
        if (!damaged || *damaged >= end || next >= end) continue;
        return fmt::format(
            "the record at {}@{} is damaged on the disk of {}, from which consumers of its rack "
            "read",
            partition, *damaged, contract_.setup().node_name(broker));
    }
    return std::nullopt;
}

}  // namespace assize::checkers
