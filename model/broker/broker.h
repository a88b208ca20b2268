#pragma once

#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/broker/cpu.h"
#include "model/broker/membership.h"
#include "model/broker/node_setup.h"
#include "model/broker/request_table.h"
#include "model/broker/services.h"
#include "model/broker/topic_creation.h"
#include "model/group/group_coordinator.h"
#include "model/log/manager/log_manager.h"
#include "model/metadata/control_plane.h"
#include "model/replication/fetch_session.h"
#include "model/replication/replica_manager.h"
#include "model/replication/transaction_verification.h"
#include "model/transaction/transaction_coordinator.h"
#include "sim/fiber.h"
#include "sim/network/address.h"
#include "sim/random.h"
#include "sim/sync/task_group.h"

namespace assize::model::broker {

/// Objects that a broker uses. Requires: they outlive the broker.
struct BrokerContext {
    const NodeSetup& setup;
    log::LogManager& logs;  // Its directories are open.
    Cpu& cpu;
    metadata::ControlPlane& controllers;
    ClusterMembership& membership;
    const RequestTable<BrokerServices>& requests;
    const rpc::ApiVersionTable& offered;
    ZkServices* zookeeper = nullptr;             // Null in KRaft.
    const NodeAuthorizer* authorizer = nullptr;  // Null if none is configured.
    /// Returns the metadata with the node's SCRAM credentials. Null for the broker's own cache.
    std::function<const metadata::MetadataImage&()> security_image = nullptr;
};

/// The parts of a broker that are the same with KRaft and with ZooKeeper, for one incarnation:
/// replicas, coordinators and listeners. A Membership starts them and gives them their metadata.
///
/// Source: BrokerServer, KafkaServer; docs/internals/rules.md#broker-lifecycle. Departs:
/// there are no delegation tokens; of a broker's dynamic settings
/// only these have an effect: those that topics inherit, throttles, and those of the log cleaner
/// and of consumer groups.
class Broker {
public:
    /// Requires: `owner` runs when the broker is destroyed.
    Broker(sim::Fiber& owner, const BrokerContext& context);
    ~Broker();

    /// Loads the logs with the settings of `image`, and starts their periodic tasks.
    /// Returns false if they cannot be loaded: see LogManager::start().
    bool load_logs(sim::Fiber& fiber, const metadata::MetadataImage& image,
                   decltype(log::LogManagerStart::is_stray) is_stray = {});
    /// Serves all listeners in fibers of `serving`. Shuts the broker down if one of them fails.
    void serve(sim::TaskGroup& serving);

    replication::ReplicaManager& replicas() { return replicas_; }
    group::GroupCoordinator& groups() { return groups_; }
    const replication::ReplicaManager& replicas() const { return replicas_; }
    const group::GroupCoordinator& groups() const { return groups_; }
    const transaction::TransactionCoordinator& transactions() const { return transactions_; }
    /// Returns the group of fibers that end before any part of the broker is destroyed.
    sim::TaskGroup& tasks() { return tasks_; }
    /// Returns the address of a broker's inter-broker listener, if it has one.
    std::optional<sim::Address> address_of(const metadata::BrokerRegistration& broker) const;

private:
    bool recover_assumed_data(sim::Fiber& fiber);
    /// Returns the address of the coordinator of a transactional id, if known.
    std::optional<sim::Address> transaction_coordinator(const std::string& id) const;
    void serve(sim::Fiber& fiber, const BrokerListener& listener);

    const BrokerContext context_;
    const sim::Incarnation incarnation_;
    replication::ReplicaManager replicas_;
    replication::FetchSessionCache fetch_sessions_;
    TopicCreation topic_creation_;
    replication::AddPartitionsToTxnManager partitions_to_txn_;
    replication::TransactionVerification verification_;
    group::GroupCoordinator groups_;
    transaction::TransactionCoordinator transactions_;
    BrokerServices services_;
    sim::TaskGroup tasks_;
};

/// Returns the stream of random numbers of one incarnation for one purpose.
sim::Random random_of(const sim::Incarnation& incarnation, std::string_view purpose);
/// Returns the id of an incarnation of a broker.
Uuid incarnation_id_of(const sim::Incarnation& incarnation);
/// Returns the options of a broker's logs in these directories.
log::LogManagerOptions log_options(const NodeSetup& setup, std::vector<std::string> directories);
/// Returns the error with which a node exits if its disk belongs to another cluster or node.
/// Source: Kafka, MetaPropertiesEnsemble.verify, which the server and `kafka-storage format` call.
std::optional<NodeFailed> verify_ids(sim::Fiber& fiber, const NodeSetup& setup,
                                     const log::LogManager& logs);

}  // namespace assize::model::broker
