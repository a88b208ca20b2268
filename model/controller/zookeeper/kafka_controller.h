#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string_view>

#include "model/config/broker_config.h"
#include "model/metadata/image.h"
#include "model/metadata/rejection.h"
#include "model/types.h"
#include "model/wire/messages/allocate_producer_ids.h"
#include "model/wire/messages/alter_partition.h"
#include "model/wire/messages/alter_partition_reassignments.h"
#include "model/wire/messages/controlled_shutdown.h"
#include "model/wire/messages/list_partition_reassignments.h"
#include "model/znodes/kafka_zk_client.h"
#include "sim/fiber.h"
#include "sim/process.h"
#include "sim/random.h"
#include "sim/result.h"
#include "sim/sync/condition.h"

namespace assize::model::zk_controller {

struct Term;

struct ZkControllerOptions {
    config::BrokerConfig config;  // The broker's file. Its node_id is the controller's id.
    /// Returns the broker's metadata, of which the controller uses the dynamic settings.
    std::function<const metadata::MetadataImage&()> broker_image;
    /// Registers the broker after its session was replaced, and before it takes part in the next
    /// election. Returns false if that failed.
    std::function<bool(sim::Fiber&)> register_again;
};

/// Election type of ElectLeaders, as numbered on the wire.
enum class ZkElectionType : std::int8_t { kPreferred = 0, kUnclean = 1 };
/// The new leader of each partition, or the reason why there is none.
using ElectionResults = std::map<TopicPartition, sim::Result<BrokerId, metadata::Rejection>>;

/// The part of each broker that competes for /controller, and controls the cluster if it wins.
///
/// Watches, requests and responses of brokers become events in one queue, which run() handles in
/// order. An event waits for ZooKeeper without a time limit, and so do those behind it. A decision
/// is written to its znode first, and then sent to the brokers. The controller learns that it was
/// replaced only from ZooKeeper, so two of them can believe that they are active.
/// Source: Kafka 3.9, KafkaController. Departs: requests that are in the queue when the session
/// expires all get NOT_CONTROLLER, where Kafka leaves some without a response; changes of a
/// broker's endpoints within one registration are not watched.
class KafkaController : sim::NonCopyable {
public:
    /// Requires: `zookeeper` outlives the controller.
    KafkaController(sim::Incarnation incarnation, znodes::KafkaZkClient& zookeeper,
                    ZkControllerOptions options);

    /// Takes part in the election, and handles events until shut_down().
    /// Requires: the broker is registered; this fiber ends before the controller is destroyed.
    void run(sim::Fiber& fiber);
    /// Makes run() resign and return after the current event. /controller stays until the session
    /// is closed.
    void shut_down();

    /// Returns true if this broker believes that it is the controller.
    bool is_active() const { return term_ != nullptr; }
    /// Returns true if it is active and has completed its failover, so that image() is whole.
    bool is_ready() const;
    /// Returns the controller epoch, or none if it is not active.
    std::optional<std::int32_t> epoch() const;
    /// Returns false if it is not active.
    bool is_topic_queued_for_deletion(std::string_view topic) const;
    /// Returns the live brokers and the topics as this controller knows them, for observers outside
    /// of the cluster. Requires: is_active().
    const metadata::MetadataImage& image() const;

    // --- Requests. Each waits for its event, and gets NOT_CONTROLLER unless this one is active.

    wire::AlterPartitionResponse alter_partition(sim::Fiber& fiber,
                                                 const wire::AlterPartitionRequest& request,
                                                 std::int16_t version);
    wire::AllocateProducerIdsResponse allocate_producer_ids(
        sim::Fiber& fiber, const wire::AllocateProducerIdsRequest& request);
    /// The response lists the partitions with other replicas that the broker still leads.
    /// Its error is STALE_CONTROLLER_EPOCH in place of NOT_CONTROLLER, as in Kafka.
    wire::ControlledShutdownResponse controlled_shutdown(
        sim::Fiber& fiber, const wire::ControlledShutdownRequest& request);
    /// Returns once the new leaders are in ZooKeeper; the brokers may not know them yet.
    ElectionResults elect_leaders(sim::Fiber& fiber, const std::set<TopicPartition>& partitions,
                                  ZkElectionType type);
    wire::AlterPartitionReassignmentsResponse alter_partition_reassignments(
        sim::Fiber& fiber, const wire::AlterPartitionReassignmentsRequest& request);
    wire::ListPartitionReassignmentsResponse list_partition_reassignments(
        sim::Fiber& fiber, const wire::ListPartitionReassignmentsRequest& request);

    /// Called when the broker applies unclean.leader.election.enable=true, for a topic or for all.
    /// Tries to elect leaders for the partitions without one.
    void on_unclean_election_enabled();

private:
    using Event = std::function<void(sim::Fiber&)>;

    void post(Event event);
    /// Posts an event that is dropped unless the controller is active at its turn.
    void post_to_term(std::function<void(sim::Fiber&, Term&)> event);
    /// Returns the result of `handle`, or none if the controller is not active at its turn.
    template <class Response, class Handle>
    std::optional<Response> ask(sim::Fiber& fiber, Handle handle);

    void handle_next_event(sim::Fiber& fiber);
    void on_controller_znode(zookeeper::EventType type);
    void before_new_session(sim::Fiber& fiber);
    void after_new_session();
    void reelect(sim::Fiber& fiber);
    void elect(sim::Fiber& fiber);
    /// Reads and watches /controller. Returns the outcome of the read.
    znodes::Error resign_if_replaced(sim::Fiber& fiber);
    void resign();

    const sim::Incarnation incarnation_;
    znodes::KafkaZkClient& zookeeper_;
    const ZkControllerOptions options_;
    sim::Random random_;
    std::deque<Event> events_;
    sim::Condition posted_;
    bool stopped_ = false;
    std::shared_ptr<Term> term_;  // Null unless active. Only the fiber of run() changes it.
    mutable std::optional<metadata::MetadataImage> image_;  // Made on demand after each event.
    znodes::HandlerRegistration controller_watch_;
    znodes::HandlerRegistration session_watch_;
};

}  // namespace assize::model::zk_controller
