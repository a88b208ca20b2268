#include "tests/bench/group_world.h"

#include <algorithm>
#include <numeric>

#include "model/client/admin/admin.h"
#include "model/client/consumer.h"
#include "model/config/parse.h"
#include "sim/invariant.h"
#include "sim/native/os/stopwatch.h"

namespace assize::bench {

namespace {

using namespace sim::literals;
using namespace model;

config::ConsumerConfig member_config(const std::string& protocol) {
    const auto config = config::parse<config::ConsumerConfig>(
        {{"group.id", "readers"}, {"group.protocol", protocol}});
    INVARIANT(config, "the members to be measured have a possible configuration");
    return *config;
}

std::unique_ptr<Cluster> make_group_cluster(sim::Simulation& simulation) {
    ClusterConfig config = ClusterConfig::separate(3, 3);
    config.settings = {{"offsets.topic.num.partitions", "1"}};
    auto cluster = Cluster::make(simulation, config);
    INVARIANT(cluster, "the cluster to be measured is a possible one");
    return std::move(*cluster);
}

}  // namespace

GroupWorld::GroupWorld(std::int32_t members, const std::string& protocol)
    : config_(member_config(protocol)),
      simulation_({.seed = 1}),
      cluster_(make_group_cluster(simulation_)) {
    cluster_->start();
    while (!cluster_->is_up()) simulation_.run_for(100_ms);
    create_topic(members);
    for (std::int32_t i = 1; i < members; ++i) add_member();
    await_assignment(static_cast<std::size_t>(members));
    simulation_.run_for(10_s);
}

void GroupWorld::add_last_member() {
    add_member();
    await_assignment(partitions_of_.size());
}

void GroupWorld::create_topic(std::int32_t partitions) {
    simulation_.add_host({.name = "admin"}).start("admin", [this, partitions](sim::Fiber& fiber) {
        client::Admin admin(fiber, cluster_->bootstrap(), {});
        const auto created = admin.create_topic(
            fiber, {.name = "orders", .partitions = partitions, .replication_factor = 3});
        INVARIANT(created, "the topic to be measured is made");
        topic_ready_ = true;
    });
    while (!topic_ready_) simulation_.run_for(100_ms);
}

void GroupWorld::add_member() {
    const std::size_t member = partitions_of_.size();
    partitions_of_.push_back(0);
    const std::string name = "consumer-" + std::to_string(member + 1);
    simulation_.add_host({.name = name}).start(name, [this, member](sim::Fiber& fiber) {
        read(fiber, member);
    });
}

void GroupWorld::read(sim::Fiber& fiber, std::size_t member) {
    client::Consumer consumer(fiber, cluster_->bootstrap(), config_);
    consumer.subscribe({"orders"});
    for (;;) {
        const auto polled = consumer.poll(fiber, 100_ms);
        INVARIANT(polled, "nothing fails in a world without faults");
        partitions_of_[member] = consumer.assignment().size();
    }
}

/// Returns when each member has a partition, and all together have so many.
void GroupWorld::await_assignment(std::size_t partitions) {
    const auto settled = [&] {
        const auto all =
            std::accumulate(partitions_of_.begin(), partitions_of_.end(), std::size_t{0});
        return all == partitions && std::ranges::find(partitions_of_, 0u) == partitions_of_.end();
    };
    while (!settled()) simulation_.run_for(10_ms);
}

RebalanceCost measure_rebalance(std::int32_t members, const std::string& protocol) {
    GroupWorld world(members, protocol);
    const sim::Duration before = world.now();
    const os::Stopwatch stopwatch;
    world.add_last_member();
    return {.members = members,
            .virtual_time = world.now() - before,
            .wall_ms = static_cast<double>(stopwatch.elapsed_ns()) / 1e6};
}

}  // namespace assize::bench
