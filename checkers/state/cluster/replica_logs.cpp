#include "checkers/state/cluster/replica_logs.h"

#include <algorithm>
#include <iterator>

namespace assize::checkers {

const BatchMark* WrittenInEpoch::find(std::int64_t base) const {
    const auto found = std::ranges::lower_bound(batches, base, {}, &BatchMark::base);
    return found != batches.end() && found->base == base ? &*found : nullptr;
}

const BatchMark* WrittenInEpoch::find_around(std::int64_t offset) const {
    const auto behind = std::ranges::upper_bound(batches, offset, {}, &BatchMark::base);
    if (behind == batches.begin()) return nullptr;
    const BatchMark& last = *std::prev(behind);
    return offset < last.end() ? &last : nullptr;
}

void ReplicaShadow::move_log_start(std::int64_t to) {
    if (to >= log_start) {
        deleted.append_from(runs, log_start, to);
        runs.cut_begin(to);
    } else {
        EpochRuns restored;
        restored.append_from(deleted, to, std::min(log_start, end));
        restored.append_from(runs, log_start, end);
        runs = std::move(restored);
    }
    log_start = to;
}

std::int64_t ReplicaShadow::end_of_records_below(std::int64_t limit) const {
    for (auto gap = gaps.rbegin(); gap != gaps.rend(); ++gap) {
        if (gap->begin < limit && limit <= gap->end) limit = gap->begin;
    }
    return limit;
}

std::optional<std::int32_t> ReplicaShadow::last_epoch(const RemovedOffsets& removed) const {
    if (runs.empty()) return std::nullopt;
    if (!removed.contains(runs.end() - 1)) return runs.last_epoch();
    return runs.epoch_at(end_of_records_below(runs.end()) - 1);
}

const EpochRuns* PartitionShadow::runs_before_cleaning(std::int64_t begin, std::int64_t end) const {
    for (const auto& [broker, replica] : replicas) {
        if (replica.cleaned_end >= end && replica.log_start <= begin) return &replica.runs;
    }
    return nullptr;
}

PartitionShadow* Shadows::find(const sim::Event& event, std::string_view topic_id) {
    for (const sim::Subject& subject : event.about.subjects) {
        if (subject.kind == "records" || subject.kind == "leader_epoch") {
            return find(subject.name, topic_id);
        }
    }
    return nullptr;
}

PartitionShadow* Shadows::find_decided(const sim::Event& event, std::string_view topic_id) {
    for (const sim::Subject& subject : event.about.subjects) {
        if (subject.kind == "leader_epoch") return find(subject.name, topic_id);
    }
    return nullptr;
}

const PartitionShadow* Shadows::latest(std::string_view label) const {
    const auto name = names_.find(label);
    return name == names_.end() ? nullptr : by_name_[name->second.value()].back().get();
}

std::span<const std::unique_ptr<PartitionShadow>> Shadows::with_label(
    std::string_view label) const {
    if (const auto name = names_.find(label); name != names_.end()) {
        return by_name_[name->second.value()];
    }
    if (const auto unnamed = unnamed_.find(label); unnamed != unnamed_.end())
        return unnamed->second;
    return {};
}

const EpochRuns& Shadows::log_of(std::string_view label, std::int32_t broker) const {
    const PartitionShadow* partition = latest(label);
    const ReplicaShadow* replica = partition ? partition->find(broker) : nullptr;
    return replica ? replica->runs : unknown_;
}

const EpochRuns& Shadows::log_of_leader(std::string_view label, std::int32_t epoch) const {
    const PartitionShadow* partition = latest(label);
    if (!partition || !partition->leaders.contains(epoch)) return unknown_;
    return log_of(label, partition->leaders.at(epoch));
}

PartitionShadow& Shadows::find_by_label(const std::string& label, std::string_view topic_id) {
    const auto name = names_.find(label);
    return *(name == names_.end() ? find_in(unnamed_[label], label, topic_id)
                                  : find(name->second, topic_id));
}

PartitionShadow* Shadows::find(sim::NameId name, std::string_view topic_id) {
    const std::size_t index = name.value();
    if (index >= by_name_.size()) by_name_.resize(index + 1);
    auto& incarnations = by_name_[index];
    if (incarnations.empty()) {
        const std::string& label = names_.emplace(trace_.name(name), name).first->first;
        if (auto known = unnamed_.extract(label)) incarnations = std::move(known.mapped());
    }
    // Facts without a topic id are about the latest topic of that name.
    if (!incarnations.empty() && (topic_id.empty() || incarnations.back()->topic_id == topic_id)) {
        return incarnations.back().get();
    }
    return find_in(incarnations, trace_.name(name), topic_id);
}

PartitionShadow* Shadows::find_in(Incarnations& incarnations, std::string_view label,
                                  std::string_view topic_id) {
    for (const auto& partition : incarnations) {
        if (partition->topic_id == topic_id) return partition.get();
        if (partition->topic_id.empty()) {
            partition->topic_id = topic_id;
            return partition.get();
        }
    }
    incarnations.push_back(std::make_unique<PartitionShadow>(PartitionShadow{
        .number = count_++, .topic_id = std::string(topic_id), .label = std::string(label)}));
    return incarnations.back().get();
}

}  // namespace assize::checkers
