#include "scenarios/target/operator.h"

#include <utility>

#include "sim/sync/condition.h"

namespace assize::scenarios {

using namespace sim::literals;

Operator::Operator(World& world)
    : world_(world), process_(world.add_helper("operator", [](sim::Fiber& fiber) {
          // Jobs are fibers of this process, so it must not end.
          sim::Condition never;
          never.wait(fiber);
      })) {}

void Operator::begin(Job job) {
    jobs_ += 1;
    process_.spawn([this, job = std::move(job)](sim::Fiber& fiber) {
        model::config::AdminConfig config;
        config.release = world_.cluster().release();
        config.request_timeout = 5_s;
        config.default_api_timeout = 30_s;
        model::client::Admin admin(fiber, world_.cluster().bootstrap(), config);
        job(fiber, admin);
        jobs_ -= 1;
    });
}

model::client::NewTopic new_topic(const TopicPlan& plan) {
    model::client::NewTopic topic{.name = plan.name};
    for (const auto& replicas : plan.assignment) {
        auto& brokers = topic.assignments.emplace_back();
        for (const std::int32_t replica : replicas) brokers.push_back(model::BrokerId(replica));
    }
    if (topic.assignments.empty()) {
        topic.partitions = plan.partitions;
        topic.replication_factor = plan.replication_factor;
    }
    for (const auto& [key, value] : plan.config) topic.configs[key] = value;
    return topic;
}

}  // namespace assize::scenarios
