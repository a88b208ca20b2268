#pragma once

#include <functional>
#include <memory>
#include <string>

#include "model/client/admin/admin.h"
#include "sim/network/rules/cut.h"
#include "tests/model/cluster/world.h"

namespace assize::model {

inline const TopicPartition kOrders{"orders", 0};

/// Three brokers and three ZooKeeper servers with short timeouts, and the topic "orders" with one
/// partition on all brokers.
struct ZkWorld : ClusterWorld {
    ZkWorld() : ZkWorld(short_timeouts()) {}
    explicit ZkWorld(const ClusterConfig& config, ClusterWorld::Checks checks = Checks::kAll)
        : ClusterWorld(config, 1, checks) {
        EXPECT_TRUE(start());
        EXPECT_EQ(create_topic("orders", 1, 3), wire::ErrorCode::kNone);
        sim().run_for(1_s);
    }

    static ClusterConfig short_timeouts(const config::Settings& more = {}) {
        ClusterConfig config = ClusterConfig::with_zookeeper(3, 3);
        config.ensemble.tick_time = 500_ms;
        config.settings = more;
        config.settings.insert({{"zookeeper.session.timeout.ms", "4000"},
                                {"replica.lag.time.max.ms", "3000"},
                                {"offsets.topic.num.partitions", "3"},
                                {"transaction.state.log.num.partitions", "3"}});
        return config;
    }

    std::string controller() { return cluster().name_of(*cluster().active_controller()); }
    std::string leader() { return leader_name("orders"); }
    /// Returns a broker that is neither the leader nor the controller.
    std::string follower() {
        for (const char* name : {"broker-1", "broker-2"}) {
            if (name != leader() && name != controller()) return name;
        }
        return "broker-3";
    }
    BrokerId id_of(const std::string& name) { return cluster().config_of(name).node_id; }
    BrokerEpoch epoch_of(const std::string& name) { return *cluster().view(name)->broker_epoch(); }

    /// Returns the state of the partition at the controller; an empty one if there is none.
    metadata::PartitionRegistration state() {
        const auto* image = cluster().image();
        const auto* found = image ? image->topics.find(kOrders) : nullptr;
        return found ? *found : metadata::PartitionRegistration();
    }
    bool until_isr_has(std::size_t members) {
        return until(60_s, [&] { return state().isr.size() == members && state().leader; });
    }
    bool until_ended(const std::string& name, sim::Duration patience = 30_s) {
        return until(patience, [&] { return !cluster().process(name).alive(); });
    }

    [[nodiscard]] auto cut_from_zookeeper(const std::string& name) {
        const auto host = [&](const std::string& node) { return cluster().host(node).id(); };
        return sim().network().install(std::make_unique<sim::Cut>(
            sim::HostSet{host(name)},
            sim::HostSet{host("zookeeper-1"), host("zookeeper-2"), host("zookeeper-3")},
            sim::Ways::kBoth));
    }

    void as_admin(const std::function<void(sim::Fiber&, client::Admin&)>& body) {
        EXPECT_TRUE(outside([&](sim::Fiber& fiber) {
            client::Admin admin(fiber, cluster().bootstrap(), {.release = config::Release::k3_9});
            body(fiber, admin);
        }));
    }
};

}  // namespace assize::model
