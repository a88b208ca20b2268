#pragma once

#include <set>
#include <string>

#include "scenarios/kafka/nodes/nodes.h"
#include "scenarios/kafka/polled_view.h"
#include "scenarios/run/target/cluster_under_test.h"

namespace assize::scenarios::real {

/// The operator's procedure that moves a cluster from ZooKeeper to KRaft, and back.
/// Source: KIP-866, and "ZooKeeper to KRaft Migration" in the documentation of Kafka 3.9.
class Migration {
public:
    using Stage = fault::Migrate::Stage;

    /// Requires: The arguments outlive this object.
    Migration(const Plan& plan, const ClusterUnderTest& cluster, Nodes& nodes, PolledView& view)
        : plan_(plan), cluster_(cluster), nodes_(nodes), view_(view) {}

    /// Does the operator's work in ZooKeeper, from the start of the cluster.
    void run(sim::Fiber& fiber);
    /// Waits while the node must not have a JVM. For a controller after a rollback, that is
    /// forever.
    void hold_back(sim::Fiber& fiber, const std::string& node);
    /// Returns true if a rollback has asked this controller to stop.
    bool has_stopped(const std::string& node) const { return stopped_.contains(node); }
    /// See KafkaOperations::migrate().
    KafkaOperations::NextRestarts step_towards(Stage goal);

private:
    KafkaOperations::NextRestarts enter(Stage stage, bool of_controllers, MetadataMode mode);
    bool stop_controllers();

    const Plan& plan_;
    const ClusterUnderTest& cluster_;
    Nodes& nodes_;
    PolledView& view_;
    Stage stage_ = Stage::kZooKeeper;
    bool has_cluster_id_ = !plan_.kafka.migration_controllers;
    bool is_copied_ = false;       // True after KRaft has copied the metadata from ZooKeeper.
    bool is_abandoned_ = false;    // True after a rollback has started to remove the controllers.
    bool is_handed_back_ = false;  // True after the brokers have elected a controller again.
    std::set<std::string> removed_;
    std::set<std::string> stopped_;
};

}  // namespace assize::scenarios::real
