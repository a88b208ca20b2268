#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "model/coordinator/shard.h"
#include "model/metadata/control_plane.h"
#include "model/rpc/client.h"
#include "model/transaction/transaction_metadata.h"
#include "model/transaction/transaction_shard.h"
#include "model/types.h"
#include "model/wire/messages/write_txn_markers.h"
#include "sim/fiber.h"
#include "sim/network/address.h"
#include "sim/process.h"
#include "sim/sync/task_group.h"

namespace assize::model::transaction {

/// The coordinator of the transactional ids in one partition of __transaction_state, for one leader
/// epoch.
struct CoordinatorShard {
    std::shared_ptr<coordinator::Shard<TransactionShard>> shard;
    LeaderEpoch epoch;
};

/// Sends the markers of all transactions that this broker coordinates to the leaders of their
/// partitions, until they are written. Each leader gets one request at a time, with all markers
/// that wait for it. A closed coordinator sends no more markers: its successor sends them.
///
/// If a leader has a later epoch of the producer or of the coordinator, it rejects the markers for
/// good, and they are dropped.
/// Source: Kafka, TransactionMarkerChannelManager; docs/internals/rules.md#transactions. Departs:
/// waits before it repeats a marker.
class MarkerSender {
public:
    struct Options {
        const metadata::ControlPlane& controllers;  // For the leaders of partitions.
        sim::Incarnation incarnation;               // Of the broker.
        std::string client_id;
        std::function<std::optional<sim::Address>(const metadata::BrokerRegistration&)> address_of;
        sim::TaskGroup& tasks;
        config::Release release = config::Release::k4_4;  // The leaders' release.
        config::ClientSecurity security = {};
    };

    /// Requires: objects in the options outlive this one, except `tasks`, which is destroyed before
    /// it.
    explicit MarkerSender(Options options) : options_(std::move(options)) {}

    /// Does not wait.
    void send(const CoordinatorShard& coordinator, const TransactionMarkers& markers);

private:
    /// Markers of one transaction for partitions with the same leader.
    struct Waiting {
        CoordinatorShard coordinator;
        TransactionMarkers markers;
    };
    struct Leader {
        std::unique_ptr<rpc::Client> client;
        std::vector<Waiting> queue;
        bool is_served = false;  // A fiber sends the queued markers.
    };

    void add(BrokerId id, Waiting waiting);
    /// Returns null if the address of the broker is unknown.
    rpc::Client* client_of(BrokerId id, Leader& leader) const;
    void serve(sim::Fiber& fiber, BrokerId id);
    void on_response(const std::vector<Waiting>& sent,
                     const wire::WriteTxnMarkersResponse& response);
    void on_written(const Waiting& written);
    void repeat(const Waiting& rejected);
    void tell(const Waiting& sent, BrokerId leader) const;

    const Options options_;
    std::map<BrokerId, Leader> leaders_;
};

}  // namespace assize::model::transaction
