#pragma once

#include <memory>
#include <optional>
#include <string>

#include "model/broker/broker_control_plane.h"
#include "model/broker/broker_requests.h"
#include "model/broker/cpu.h"
#include "model/broker/directory_assignments.h"
#include "model/broker/lifecycle.h"
#include "model/broker/node_setup.h"
#include "model/broker/services.h"
#include "model/broker/topic_creation.h"
#include "model/group/group_coordinator.h"
#include "model/log/log_manager.h"
#include "model/metadata/control_plane.h"
#include "model/replication/fetch_session.h"
#include "model/replication/replica_manager.h"
#include "model/replication/transaction_verification.h"
#include "model/transaction/transaction_coordinator.h"
#include "sim/fiber.h"
#include "sim/network/address.h"
#include "sim/sync/condition.h"
#include "sim/sync/mutex.h"
#include "sim/sync/task_group.h"

namespace assize::model::broker {

/// Objects that a broker uses and shares with a controller in the same process.
/// Requires: they outlive the broker.
struct BrokerContext {
    const NodeSetup& setup;
    log::LogManager& logs;  // Its directories are open.
    BrokerControlPlane& controllers;
    Cpu& cpu;
};

/// The broker of a node, for one incarnation: registers, catches up with the metadata, loads its
/// logs, serves requests, and shuts down.
///
/// Source: BrokerServer, BrokerMetadataPublisher; docs/kafka/rules.md#broker-lifecycle. Departs:
/// quotas, credentials, delegation tokens and ACLs are not applied; of a broker's dynamic settings
/// only these have an effect: those that topics inherit, throttles, and those of the log cleaner
/// and of consumer groups.
class Broker final : public metadata::MetadataPublisher {
public:
    /// Requires: `owner` runs when the broker is destroyed, and the metadata feed does not.
    Broker(sim::Fiber& owner, const BrokerContext& context);
    ~Broker() override;

    /// Runs the broker. Returns when it has shut down, by itself or on request.
    void run(sim::Fiber& fiber);
    /// Starts a controlled shutdown: first transfers the leaderships.
    void begin_controlled_shutdown();
    /// Shuts down without a controlled shutdown.
    void shut_down() { lifecycle_.shut_down(); }

    const Lifecycle& lifecycle() const { return lifecycle_; }
    const replication::ReplicaManager& replicas() const { return replicas_; }

    void on_metadata(sim::Fiber& fiber, const metadata::MetadataDelta& delta,
                     const metadata::MetadataImage& image) override;

private:
    LifecycleOptions lifecycle_options() const;
    std::optional<sim::Address> address_of(const metadata::BrokerRegistration& broker) const;
    /// Returns the address of the coordinator of a transactional id, if known.
    std::optional<sim::Address> transaction_coordinator(const std::string& id) const;
    bool start(sim::Fiber& fiber, const metadata::MetadataImage& image);
    log::LogConfig log_config(const metadata::MetadataImage& image, std::string_view topic) const;
    bool has_replica(const metadata::MetadataImage& image, const TopicPartition& partition,
                     const Uuid& topic_id) const;
    void serve(sim::Fiber& fiber, const BrokerListener& listener);
    void watch_directories(sim::Fiber& fiber);
    void end_if_unreported(sim::Fiber& fiber, const log::LogDirectory& failed);
    void end_in_order(sim::Fiber& fiber);

    const BrokerContext context_;
    const sim::Incarnation incarnation_;
    Lifecycle lifecycle_;
    replication::ReplicaManager replicas_;
    replication::FetchSessionCache fetch_sessions_;
    TopicCreation topic_creation_;
    replication::AddPartitionsToTxnManager partitions_to_txn_;
    replication::TransactionVerification verification_;
    group::GroupCoordinator groups_;
    transaction::TransactionCoordinator transactions_;
    DirectoryAssignments directories_;
    BrokerServices services_;
    bool started_ = false;  // Logs are loaded, and the first metadata is applied.
    sim::Condition start_done_;
    sim::Mutex applying_;  // Held while metadata is applied, and during shutdown.
    sim::TaskGroup tasks_;
};

}  // namespace assize::model::broker
