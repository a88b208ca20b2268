#pragma once

#include <optional>

#include "model/broker/broker.h"
#include "model/broker/broker_control_plane.h"
#include "model/broker/kraft/directory_assignments.h"
#include "model/broker/kraft/lifecycle.h"
#include "model/broker/membership.h"
#include "model/broker/node_authorizer.h"
#include "sim/sync/condition.h"
#include "sim/sync/mutex.h"

namespace assize::model::broker {

/// A broker in a KRaft cluster: registers, catches up with the metadata log, loads its logs, serves
/// requests, and shuts down.
///
/// Source: BrokerServer, BrokerMetadataPublisher; docs/internals/rules.md#broker-lifecycle.
class KraftMembership final : public ClusterMembership, public metadata::MetadataPublisher {
public:
    /// Requires: the arguments outlive this object; the directories of `logs` are open; `owner`
    /// runs when this object is destroyed, and the metadata feed does not.
    /// `security_image` must be the source of the authorizer's ACLs, because Kafka publishes ACLs
    /// and credentials together. On a node with a controller, the broker's cache can be older.
    KraftMembership(sim::Fiber& owner, const NodeSetup& setup, log::LogManager& logs, Cpu& cpu,
                    BrokerControlPlane& controllers, NodeAuthorizer* authorizer,
                    NodeAuthorizer::Image security_image);

    void run(sim::Fiber& fiber) override;
    void begin_controlled_shutdown() override;
    void shut_down() override { lifecycle_.shut_down(); }
    const Broker& broker() const override { return broker_; }
    BrokerState state() const override { return lifecycle_.state(); }
    std::optional<BrokerEpoch> epoch() const override { return lifecycle_.epoch(); }

    void on_metadata(sim::Fiber& fiber, const metadata::MetadataDelta& delta,
                     const metadata::MetadataImage& image) override;

private:
    LifecycleOptions lifecycle_options() const;
    bool start(sim::Fiber& fiber, const metadata::MetadataImage& image);
    bool has_replica(const metadata::MetadataImage& image, const TopicPartition& partition,
                     const Uuid& topic_id) const;
    void watch_directories(sim::Fiber& fiber);
    void end_if_unreported(sim::Fiber& fiber, const log::LogDirectory& failed);
    void end_in_order(sim::Fiber& fiber);

    const NodeSetup& setup_;
    log::LogManager& logs_;
    BrokerControlPlane& controllers_;
    NodeAuthorizer* const authorizer_;  // Null if none is configured.
    const sim::Incarnation incarnation_;
    Lifecycle lifecycle_;
    DirectoryAssignments directories_;
    bool started_ = false;  // Logs are loaded, and the first metadata is applied.
    sim::Condition start_done_;
    sim::Mutex applying_;  // Held while metadata is applied, and during shutdown.
    Broker broker_;        // Last, because its fibers use the other members.
};

}  // namespace assize::model::broker
