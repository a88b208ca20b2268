#pragma once

#include <cstddef>
#include <span>
#include <string>
#include <vector>

#include "scenarios/run/target/operator.h"
#include "scenarios/run/target/world.h"

namespace assize::scenarios {

/// The topics of a plan. The simulated administrator (Operator) creates them.
class Topics {
public:
    /// Requires: The arguments must outlive this object, and this object must exist as long as the
    /// simulation runs.
    Topics(World& world, Operator& by);

    /// Returns true if all topics exist, and all their replicas are in sync.
    bool are_topics_ready() const;
    /// Returns false while simulated brokers are still creating the logs of many partitions.
    /// Requires: are_topics_ready() has returned true.
    bool are_logs_ready();
    /// Returns a number that grows until the logs are ready.
    std::size_t progress() const { return made_ + steps_ + with_logs_; }
    /// Returns the errors of topics that could not be created.
    const std::vector<std::string>& errors() const { return errors_; }

private:
    void create_in_batches(sim::Fiber& fiber, model::client::Admin& admin,
                           std::span<const TopicPlan> plans);
    void create(sim::Fiber& fiber, model::client::Admin& admin, const TopicPlan& plan);
    model::client::AdminResult<void> create_in_steps(sim::Fiber& fiber, model::client::Admin& admin,
                                                     const TopicPlan& plan);
    bool has_logs(const model::TopicPartition& partition) const;

    World& world_;
    std::size_t made_ = 0;
    std::size_t steps_ = 0;  // The requests that have added partitions.
    std::vector<model::TopicPartition> partitions_;
    std::size_t with_logs_ = 0;  // The partitions at the start of that list that have their logs.
    std::vector<std::string> errors_;
};

}  // namespace assize::scenarios
