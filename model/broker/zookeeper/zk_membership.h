#pragma once

#include <optional>

#include "model/broker/broker.h"
#include "model/broker/membership.h"
#include "model/broker/zookeeper/config_reader.h"
#include "model/broker/zookeeper/control_requests.h"
#include "model/broker/zookeeper/controller_channel.h"
#include "model/broker/zookeeper/metadata_cache.h"
#include "model/broker/zookeeper/services.h"
#include "sim/sync/condition.h"

namespace assize::model::broker {

/// A broker in a cluster with ZooKeeper: loads its logs, registers, takes part in the election of
/// the controller, and only then listens, because its metadata arrives in requests. It keeps its
/// roles while it has no session, and registers again with each new one.
///
/// run() returns early, after a NodeFailed, if the znode of the broker's last incarnation still
/// exists. If all log directories fail, it returns without closing the session.
/// Source: Kafka 3.9, KafkaServer. Departs: it also exits if its session expires while it loads its
/// logs.
class ZkMembership final : public ClusterMembership, private metadata::MetadataPublisher {
public:
    /// Requires: the arguments outlive this object; the directories of `logs` are open;
    /// `setup.cluster_id` is the one in ZooKeeper; `owner` calls run() and destroys this object.
    ZkMembership(sim::Fiber& owner, const NodeSetup& setup, log::LogManager& logs, Cpu& cpu,
                 znodes::KafkaZkClient& zookeeper);

    void run(sim::Fiber& fiber) override;
    /// Does nothing unless the state is kRunning.
    void begin_controlled_shutdown() override;
    void shut_down() override { enter(BrokerState::kShuttingDown); }
    const Broker& broker() const override { return broker_; }
    BrokerState state() const override { return state_; }
    std::optional<BrokerEpoch> epoch() const override { return epoch_; }

    const ZkMetadataCache& cache() const { return cache_; }
    const zk_controller::KafkaController& controller() const { return controller_; }
    /// Returns the epoch of the controller whose request the broker accepted last, or 0.
    std::int32_t controller_epoch() const { return control_requests_.controller_epoch(); }

private:
    void on_metadata(sim::Fiber& fiber, const metadata::MetadataDelta& delta,
                     const metadata::MetadataImage& image) override;
    bool start(sim::Fiber& fiber);
    bool register_broker(sim::Fiber& fiber);
    void serve(sim::Fiber& fiber);
    void watch_directories(sim::Fiber& fiber);
    void transfer_leaderships(sim::Fiber& fiber);
    void end_in_order(sim::Fiber& fiber);
    /// Does nothing unless `state` is later than the current one.
    void enter(BrokerState state);

    const NodeSetup& setup_;
    log::LogManager& logs_;
    znodes::KafkaZkClient& zookeeper_;
    const sim::Incarnation incarnation_;
    BrokerState state_ = BrokerState::kStarting;
    std::optional<BrokerEpoch> epoch_;
    bool logs_loaded_ = false;
    bool controller_runs_ = false;
    sim::Condition changed_;
    sim::Condition image_changed_;
    ZkMetadataCache cache_;
    ZkControlPlane controllers_;
    zk_controller::KafkaController controller_;
    ConfigReader configs_;
    ControlRequests control_requests_;
    ZkServices services_;
    Broker broker_;  // Last, because its fibers use the other members.
};

}  // namespace assize::model::broker
