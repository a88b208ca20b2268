#include "scenarios/workloads/group_member/record_processor.h"

#include <algorithm>
#include <utility>

#include "scenarios/workloads/group_member/record_offsets.h"
#include "scenarios/workloads/record_facts.h"

namespace assize::scenarios {

namespace {

bool is_among(const std::vector<model::TopicPartition>& partitions,
              const model::TopicPartition& partition) {
    return std::ranges::find(partitions, partition) != partitions.end();
}

}  // namespace

void RecordProcessor::add(const model::client::PartitionRecords& records) {
    const RecordOffsets offsets(plan_.commit_leader_epoch);
    for (const model::wire::Record& record : records.records) {
        waiting_.push_back({.partition = records.partition,
                            .offset = record.offset,
                            .value = std::string(identity(record)),
                            .after = offsets.after(record)});
    }
    changed_.notify_all();
}

void RecordProcessor::process_all(sim::Fiber& fiber) {
    while (!waiting_.empty()) process_next(fiber);
}

void RecordProcessor::work(sim::Fiber& fiber) {
    for (;;) {
        changed_.wait_until(fiber, sim::Deadline::never(), [this] { return !waiting_.empty(); });
        process_next(fiber);
    }
}

void RecordProcessor::process_next(sim::Fiber& fiber) {
    const Waiting record = std::move(waiting_.front());
    waiting_.pop_front();
    current_ = record.partition;
    const sim::Duration time = plan_.processing + slowed_by_;
    if (time > sim::Duration::zero()) fiber.sleep(time);
    emit_processed(fiber.incarnation(), plan_.group, record.partition, record.offset, record.value);
    processed_.insert_or_assign(record.partition, record.after);
    current_.reset();
    changed_.notify_all();
}

void RecordProcessor::wait_until_idle(sim::Fiber& fiber) {
    changed_.wait_until(fiber, sim::Deadline::never(), [this] { return is_idle(); });
}

void RecordProcessor::drop(sim::Fiber& fiber,
                           const std::vector<model::TopicPartition>& partitions) {
    std::erase_if(waiting_,
                  [&](const Waiting& each) { return is_among(partitions, each.partition); });
    changed_.wait_until(fiber, sim::Deadline::never(),
                        [&] { return !current_ || !is_among(partitions, *current_); });
}

void RecordProcessor::forget(const std::vector<model::TopicPartition>& partitions) {
    for (const model::TopicPartition& each : partitions) processed_.erase(each);
}

}  // namespace assize::scenarios
