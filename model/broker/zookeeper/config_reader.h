#pragma once

#include <functional>
#include <string>
#include <vector>

#include "model/broker/zookeeper/metadata_cache.h"
#include "model/metadata/control_plane.h"
#include "model/znodes/kafka_zk_client.h"
#include "sim/fiber.h"
#include "sim/sync/mutex.h"

namespace assize::model::broker {

/// Copies the dynamic settings of topics and of this broker from ZooKeeper to the metadata cache.
/// A read can return old settings, because the broker's ZooKeeper server may lag.
/// Source: Kafka 3.9, ZkConfigManager and ZkNodeChangeNotificationListener. Departs: old
/// notifications are purged only after a new one.
class ConfigReader {
public:
    /// Requires: the references outlive this object. `on_unclean_enabled` is called after a
    /// notification about settings that allow unclean elections; it cannot wait.
    ConfigReader(BrokerId broker, znodes::KafkaZkClient& zookeeper, ZkMetadataCache& cache,
                 metadata::MetadataPublisher& publisher, std::function<void()> on_unclean_enabled);

    // Both return false if the session has expired.

    /// Reads the settings of this broker, of all brokers, and of all topics.
    bool read_all(sim::Fiber& fiber);
    bool read(sim::Fiber& fiber, const std::vector<metadata::ConfigResource>& resources);

    /// Reads the settings that the children of /config/changes name, from the oldest one on, until
    /// the fiber is killed.
    void follow_notifications(sim::Fiber& fiber);

private:
    void take_notifications(sim::Fiber& fiber);
    void purge(sim::Fiber& fiber, const std::vector<std::string>& names);

    const BrokerId broker_;
    znodes::KafkaZkClient& zookeeper_;
    ZkMetadataCache& cache_;
    metadata::MetadataPublisher& publisher_;
    const std::function<void()> on_unclean_enabled_;
    std::string last_taken_;  // Names of notifications sort by age.
    sim::Mutex reading_;      // Keeps an older read from being applied after a newer one.
};

}  // namespace assize::model::broker
