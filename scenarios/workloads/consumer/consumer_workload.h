#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "model/client/consumer.h"
#include "model/config/client_config.h"
#include "model/types.h"
#include "scenarios/target/workload.h"
#include "sim/fiber.h"
#include "sim/network/address.h"

namespace assize::scenarios {

/// The application of a consumer without a group. It reads partitions until the simulation ends,
/// and emits facts about them and the records that it gets.
/// After a restart it begins at auto.offset.reset, since it has no committed offsets.
class ConsumerWorkload final : public Workload {
public:
    ConsumerWorkload(std::vector<model::TopicPartition> partitions,
                     model::config::ConsumerConfig config, std::vector<sim::Address> bootstrap);

    void run(sim::Fiber& fiber) override;

    /// Returns true if its position in this incarnation of the process is `end` or later.
    bool has_read_up_to(const model::TopicPartition& partition, model::Offset end) const;
    const std::vector<model::TopicPartition>& partitions() const { return partitions_; }
    std::int64_t delivered() const { return delivered_; }

private:
    void note_positions(sim::Fiber& fiber, model::client::Consumer& consumer);

    const std::vector<model::TopicPartition> partitions_;
    const model::config::ConsumerConfig config_;
    const std::vector<sim::Address> bootstrap_;
    std::map<model::TopicPartition, model::Offset> positions_;  // After the last poll().
    std::int64_t delivered_ = 0;
};

}  // namespace assize::scenarios
