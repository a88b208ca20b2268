#include "scenarios/workloads/consumer/consumer_workload.h"

#include <utility>

#include "scenarios/workloads/record_facts.h"

namespace assize::scenarios {

using namespace sim::literals;

ConsumerWorkload::ConsumerWorkload(std::vector<model::TopicPartition> partitions,
                                   model::config::ConsumerConfig config,
                                   std::vector<sim::Address> bootstrap)
    : partitions_(std::move(partitions)),
      config_(std::move(config)),
      bootstrap_(std::move(bootstrap)) {}

void ConsumerWorkload::run(sim::Fiber& fiber) {
    positions_.clear();
    model::client::Consumer consumer(fiber, bootstrap_, config_);
    consumer.assign(partitions_);
    for (const model::TopicPartition& partition : partitions_) {
        emit_assigned(fiber.incarnation(), partition, std::nullopt);
    }
    while (true) {
        const auto polled = consumer.poll(fiber, 1_s);
        if (!polled) {
            emit_poll_failed(fiber.incarnation(), polled.error());
            fiber.sleep(100_ms);  // Most errors last for a while.
            continue;
        }
        for (const model::client::PartitionRecords& some : *polled) {
            for (const model::wire::Record& record : some.records) {
                emit_delivered(fiber.incarnation(), some.partition, record);
                delivered_ += 1;
            }
        }
        note_positions(fiber, consumer);
    }
}

/// Stores the positions. They also pass the markers of transactions, which are never delivered.
void ConsumerWorkload::note_positions(sim::Fiber& fiber, model::client::Consumer& consumer) {
    for (const model::TopicPartition& partition : partitions_) {
        const auto position = consumer.position(fiber, partition, fiber.after(0_s));
        // During a reset there is none. The last one may be beyond the end of a new, shorter log.
        if (position) {
            positions_.insert_or_assign(partition, *position);
        } else {
            positions_.erase(partition);
        }
    }
}

bool ConsumerWorkload::has_read_up_to(const model::TopicPartition& partition,
                                      model::Offset end) const {
    const auto at = positions_.find(partition);
    return at != positions_.end() ? at->second >= end : end == model::Offset(0);
}

}  // namespace assize::scenarios
