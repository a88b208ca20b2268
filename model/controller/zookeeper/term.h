#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/controller/zookeeper/broker_channel.h"
#include "model/controller/zookeeper/context.h"
#include "model/controller/zookeeper/kafka_controller.h"
#include "model/znodes/kafka_zk_client.h"
#include "sim/process.h"
#include "sim/random.h"

namespace assize::model::zk_controller {

using wire::ErrorCode;
using znodes::Reply;
using znodes::Request;

using TermEvent = std::function<void(sim::Fiber&, Term&)>;
using States = std::map<TopicPartition, LeaderAndIsr>;

/// All that a controller holds from its election to its resignation, and its access to the znodes.
///
/// Two failures end a term: the session expires, or a write finds the fence broken. Kafka leaves
/// the event by an exception then. Here the event runs on, but all its later writes fail, and with
/// a broken fence it sends no more requests.
struct Term {
    enum class Phase : std::uint8_t {
        kElected,
        kActivated,  // It knows the brokers, and has emitted ControllerActivated.
        kReady,      // The failover is complete.
    };

    const sim::Incarnation incarnation;
    const ZkControllerOptions& options;
    znodes::KafkaZkClient& zookeeper;
    sim::Random& random;
    const std::function<void(TermEvent)> post;  // Adds an event to the controller's queue.
    const std::int32_t epoch;
    znodes::Fence fence;

    Context context = {};
    std::map<BrokerId, BrokerChannel> channels = {};
    std::map<std::string, znodes::HandlerRegistration> watches = {};  // By path.
    Phase phase = Phase::kElected;
    sim::Deadline next_rebalance = sim::Deadline::never();
    std::string_view reason = {};  // Cause of the current event's changes, for events.

    std::int32_t controller() const { return options.config.node_id.value(); }
    bool has_bug(PlantedBug bug) const { return options.config.bug == bug; }
    template <class F>
    void emit(const F& event, sim::ListOf<sim::Subject> subjects = {}) const {
        incarnation.emit(event, {.changed = sim::Changed::kYes, .subjects = subjects});
    }
    sim::Subject subject_of(const TopicPartition& name, LeaderEpoch leader_epoch) const;
    sim::Subject subject_of(BrokerId broker, BrokerEpoch broker_epoch) const;

    /// Posts `event` whenever a watch on `path` fires with that type.
    void post_on(const std::string& path, zookeeper::EventType type, TermEvent event);

    /// Returns the children of a znode and watches them; none if the session has expired.
    std::optional<std::vector<std::string>> watch_children(sim::Fiber& fiber,
                                                           const std::string& path);
    /// Returns the data of a znode and watches it, also for its creation. Fails: kNoNode.
    Reply watch_data(sim::Fiber& fiber, const std::string& path);
    /// Returns one reply for each child, in order.
    std::vector<Reply> read_children(sim::Fiber& fiber, std::string_view path,
                                     const std::vector<std::string>& children,
                                     znodes::Watch watch = znodes::Watch::kNo);
    void delete_children(sim::Fiber& fiber, std::string_view path,
                         const std::vector<std::string>& children);
    Reply write(sim::Fiber& fiber, Request request) {
        return zookeeper.call(fiber, std::move(request), &fence);
    }
    /// Writes the znode of a topic from the context. Returns false if that failed.
    bool write_assignment(sim::Fiber& fiber, const std::string& topic);

    /// Reads state znodes; missing and damaged ones are left out. Fails: kSessionExpired.
    sim::Result<States, znodes::Error> read_states(sim::Fiber& fiber, const Partitions& partitions);
    /// Reads state znodes into the context. Returns false if the session has expired.
    bool refresh_states(sim::Fiber& fiber, const Partitions& partitions);
    /// Creates state znodes, and stores the states in the context. Returns those that it created.
    Partitions create_states(sim::Fiber& fiber, States states);
    /// Writes each state if its znode still has the version `partition_epoch`, and stores it in the
    /// context with the new version. Returns the outcome for each; kBadVersion for another version.
    std::map<TopicPartition, znodes::Error> write_states(sim::Fiber& fiber, States states);
    /// Reads each state, and writes the result of `decide` unless that is the same, or none. Starts
    /// again if the znode changed meanwhile. Leaves out a state that a later controller wrote.
    /// Returns the partitions whose result is in ZooKeeper and in the context.
    using Decide =
        std::function<std::optional<LeaderAndIsr>(const TopicPartition&, const LeaderAndIsr&)>;
    Partitions update_states(sim::Fiber& fiber, Partitions partitions, const Decide& decide);
};

}  // namespace assize::model::zk_controller
