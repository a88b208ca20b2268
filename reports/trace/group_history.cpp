#include "reports/trace/group_history.h"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <utility>

#include "model/events.h"
#include "sim/events.h"

namespace assize::reports {

namespace {

GroupHistory::Phase phase_of(std::string_view state) {
    if (state == "Stable") return GroupHistory::Phase::kStable;
    if (state == "Empty" || state == "Dead") return GroupHistory::Phase::kEmpty;
    return GroupHistory::Phase::kRebalance;
}

/// A partition name, split into the topic and the partition number.
struct NumberedPartition {
    std::string_view topic;
    std::int64_t number;
};
NumberedPartition numbered(std::string_view partition) {
    const std::size_t dash = partition.rfind('-');
    if (dash == partition.npos) return {partition, 0};
    std::int64_t number = 0;
    std::from_chars(partition.data() + dash + 1, partition.data() + partition.size(), number);
    return {partition.substr(0, dash), number};
}

// Compares two partition names by topic and then by number, so "orders-2" precedes "orders-10".
bool comes_before(std::string_view a, std::string_view b) {
    const NumberedPartition one = numbered(a);
    const NumberedPartition other = numbered(b);
    return std::pair(one.topic, one.number) < std::pair(other.topic, other.number);
}

}  // namespace

GroupHistory::GroupHistory(const EventLog& log) : log_(log) {
    for (std::size_t i = 0; i < log.size(); ++i) take(i);
    finish();
}

void GroupHistory::take(std::size_t index) {
    if (log_.is<model::GroupStateChanged>(index)) return on_state(index);
    if (log_.is<model::CoordinatorLoaded>(index)) return on_coordinator(index, true);
    if (log_.is<model::CoordinatorUnloaded>(index)) return on_coordinator(index, false);
    if (log_.is<sim::ProcessDied>(index)) return on_death(index);
    if (log_.is<model::PartitionAssigned>(index)) return on_partition(index, true);
    if (log_.is<model::PartitionRevoked>(index)) return on_partition(index, false);
    if (log_.is<model::ConsumerRebalanceBegan>(index)) {
        members_[log_.process_of(index)] =
            log_.text(index, &model::ConsumerRebalanceBegan::group).value_or("");
    } else if (log_.is<model::GroupMemberAdded, model::MemberAssigned, model::OffsetCommitted,
                       model::CommittedOffsetFetched>(index)) {
        // If the trace has no events from nodes, the simulated administrator reports the committed
        // offsets, with a negative coordinator epoch. Ignore such events, because they do not tell
        // us which broker is the coordinator.
        if (log_.number(index, &model::OffsetCommitted::coordinator_epoch).value_or(0) < 0) return;
        on_served(log_.text(index, &model::OffsetCommitted::group).value_or(""), index);
    }
}

// --- Groups.

void GroupHistory::on_state(std::size_t index) {
    const std::string_view group = log_.text(index, &model::GroupStateChanged::group).value_or("");
    coordinators_[group] = log_.process_of(index);
    begin(group, index, phase_of(log_.text(index, &model::GroupStateChanged::to).value_or("")),
          log_.number(index, &model::GroupStateChanged::generation).value_or(0));
}

void GroupHistory::on_coordinator(std::size_t index, bool loaded) {
    const auto kind = log_.name_of("group");
    for (const EventLog::Subject& subject : log_.subjects_of(index)) {
        if (subject.kind != kind) continue;
        const std::string_view group = log_.text(subject.name);
        if (loaded) {
            on_served(group, index);
        } else if (coordinators_[group] == log_.process_of(index)) {
            begin(group, index, Phase::kNoCoordinator, subject.begin);
        }
    }
}

/// Records the event's process as the group's coordinator. Called for events that only a
/// coordinator emits.
void GroupHistory::on_served(std::string_view group, std::size_t index) {
    coordinators_[group] = log_.process_of(index);
    const auto open = open_periods_.find(group);
    if (open == open_periods_.end()) return;
    const Period& last = periods_[open->second];
    if (last.phase == Phase::kNoCoordinator) begin(group, index, Phase::kStable, last.generation);
}

void GroupHistory::on_death(std::size_t index) {
    const std::string_view process = log_.process_of(index);
    for (const auto& [group, coordinator] : coordinators_) {
        if (coordinator != process) continue;
        const auto* open = sim::lookup(open_periods_, group);
        const std::int64_t generation = open ? periods_[*open].generation : 0;
        begin(group, index, Phase::kNoCoordinator, generation);
    }
    hold(process, index, {});
}

void GroupHistory::begin(std::string_view group, std::size_t index, Phase phase,
                         std::int64_t generation) {
    if (const auto* open = sim::lookup(open_periods_, group)) {
        Period& last = periods_[*open];
        const bool goes_on =
            last.phase == phase && (phase == Phase::kRebalance || last.generation == generation);
        if (goes_on) return;
        last.to = index;
    }
    open_periods_[group] = periods_.size();
    periods_.push_back(
        {.group = group, .from = index, .to = index, .phase = phase, .generation = generation});
}

// --- Consumers.

void GroupHistory::on_partition(std::size_t index, bool assigned) {
    const std::string_view process = log_.process_of(index);
    members_[process] = log_.text(index, &model::PartitionAssigned::group).value_or("");
    const std::string partition(
        log_.text(index, &model::PartitionAssigned::partition).value_or(""));
    const auto open = open_holdings_.find(process);
    std::vector<std::string> partitions;
    if (open != open_holdings_.end()) {
        // hold() replaces a holding of this instant, so its partitions need no copy.
        Holding& last = holdings_[open->second];
        partitions = log_[last.from].at == log_[index].at ? std::exchange(last.partitions, {})
                                                          : auto(last.partitions);
    }
    const auto place = std::ranges::lower_bound(partitions, partition, comes_before);
    const bool is_held = place != partitions.end() && *place == partition;
    if (assigned && !is_held) partitions.insert(place, partition);
    if (!assigned && is_held) partitions.erase(place);
    hold(process, index, std::move(partitions));
}

// Sets the partitions that a consumer holds. Changes at the same instant count as one change.
void GroupHistory::hold(std::string_view process, std::size_t index,
                        std::vector<std::string> partitions) {
    if (const auto open = open_holdings_.find(process); open != open_holdings_.end()) {
        Holding& last = holdings_[open->second];
        if (log_[last.from].at == log_[index].at && !partitions.empty()) {
            last.partitions = std::move(partitions);
            return;
        }
        // End the consumer's current Holding. If it started at this same instant, make its range
        // empty, so that finish() removes it. This happens when a consumer loses several partitions
        // at once, because each partition has its own event.
        last.to = log_[last.from].at == log_[index].at ? last.from : index;
        open_holdings_.erase(open);
    }
    if (partitions.empty()) return;
    open_holdings_[process] = holdings_.size();
    holdings_.push_back(
        {.process = process, .from = index, .to = index, .partitions = std::move(partitions)});
}

void GroupHistory::finish() {
    for (const auto& [group, which] : open_periods_) periods_[which].to = log_.size();
    for (const auto& [process, which] : open_holdings_) holdings_[which].to = log_.size();
    std::erase_if(holdings_, [](const Holding& each) { return each.from == each.to; });
}

std::string_view GroupHistory::group_of(std::string_view process) const {
    return sim::value_or_empty(members_, process);
}

// --- Words.

std::string partitions_in_words(const std::vector<std::string>& partitions) {
    std::string words;
    for (std::size_t at = 0; at < partitions.size();) {
        const NumberedPartition first = numbered(partitions[at]);
        std::int64_t last = first.number;
        for (++at; at < partitions.size(); ++at, ++last) {
            const NumberedPartition next = numbered(partitions[at]);
            if (next.topic != first.topic || next.number != last + 1) break;
        }
        if (!words.empty()) words += ' ';
        words += fmt::format("{}-{}", first.topic, first.number);
        if (last == first.number + 1) words += fmt::format(",{}", last);
        if (last > first.number + 1) words += fmt::format("..{}", last);
    }
    return words;
}

}  // namespace assize::reports
