#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "model/config/broker_config.h"
#include "model/types.h"
#include "model/znodes/data.h"
#include "model/zookeeper/client.h"
#include "sim/fiber.h"
#include "sim/result.h"
#include "sim/sync/condition.h"
#include "sim/sync/task_group.h"

namespace assize::model::znodes {

using zookeeper::Error;
using zookeeper::Reply;
using zookeeper::Request;
using zookeeper::Watch;

/// Keeps a handler registered until it is destroyed or reset.
using HandlerRegistration = std::shared_ptr<void>;

/// Steps around the replacement of an expired session. Each may be empty.
struct SessionHandler {
    /// The new session is opened when this returns. Until then, calls fail with kSessionExpired.
    std::function<void(sim::Fiber&)> before_new_session = {};
    /// Called when the new session is being opened. It has no watches and no ephemeral znodes.
    std::function<void()> after_new_session = {};
};

/// The condition of a controller's writes: /controller_epoch still has the version that its
/// election wrote (KAFKA-6082). A write that finds another version sets `broken` and fails with
/// kRuntimeInconsistency; so do all later ones, without being sent.
struct Fence {
    std::int32_t epoch_version;
    bool broken = false;
};

/// A broker's access to ZooKeeper, shared by all its fibers. Calls wait for a connection without
/// a time limit, and repeat a request after a connection loss, so a write may find its own effect
/// (kNodeExists, kBadVersion, kNoNode). Every call can fail with kSessionExpired. An expired
/// session is replaced by a new one. Source: Kafka 3.9, KafkaZkClient and ZooKeeperClient. Departs:
/// the limit of requests in flight holds for each call, which sends the next ones when all are
/// answered.
class KafkaZkClient {
public:
    /// Starts to connect. Requires: the fiber `owner` destroys the client.
    KafkaZkClient(sim::Fiber& owner, std::vector<sim::Address> servers,
                  const config::BrokerConfig& config);

    /// Returns false if there is no connection at the deadline, or the session has expired.
    bool wait_until_connected(sim::Fiber& fiber, sim::Deadline deadline) {
        return client_.wait_until_connected(fiber, deadline);
    }
    std::int64_t session_id() const { return client_.session_id(); }
    /// Closes the session, which deletes its ephemeral znodes.
    void close(sim::Fiber& fiber) { client_.close(fiber); }

    /// Calls `handler`, which cannot wait, for each event of a watch on `path`. This sets no watch:
    /// a read with Watch::kYes does, for one event. Replaces an earlier handler of the path.
    [[nodiscard]] HandlerRegistration on_event(const std::string& path,
                                               std::function<void(zookeeper::EventType)> handler);
    [[nodiscard]] HandlerRegistration on_expiry(SessionHandler handler);

    /// Returns one reply for each request, in order. Requires: with a fence, all are writes.
    std::vector<Reply> call(sim::Fiber& fiber, std::vector<Request> requests,
                            Fence* fence = nullptr);
    Reply call(sim::Fiber& fiber, Request request, Fence* fence = nullptr);
    /// Like call(), for creations and conditional updates. One that is refused counts as done if
    /// its znode has the data and the version that it would have written: then the reply to an
    /// earlier attempt was lost (KAFKA-1382).
    std::vector<Reply> write_checked(sim::Fiber& fiber, const std::vector<Request>& requests,
                                     Fence* fence = nullptr);

    /// Creates a persistent znode and its missing ancestors. Fails: kNodeExists.
    Reply create_recursive(sim::Fiber& fiber, const std::string& path, const Data& data = {});
    /// Sets the data of a znode, whatever its version, or creates it with its ancestors.
    Reply set_or_create(sim::Fiber& fiber, const std::string& path, const Data& data);
    /// Deletes a znode and its descendants. Fails: kNoNode.
    Reply delete_recursive(sim::Fiber& fiber, const std::string& path, Fence* fence = nullptr);

    /// Creates the znodes that all brokers expect, such as /brokers/ids, unless they exist.
    sim::Result<void, Error> create_top_level_paths(sim::Fiber& fiber);
    /// Returns the id of the cluster; stores `proposed` if it has none.
    /// Fails: kBadArguments if /cluster/id is damaged.
    sim::Result<std::string, Error> create_or_get_cluster_id(sim::Fiber& fiber,
                                                             const std::string& proposed);
    /// Creates the ephemeral znode of this broker, and returns its czxid. Replaces a znode of this
    /// client's previous session (KAFKA-7165).
    /// Fails: kNodeExists if another session owns it, such as that of the previous incarnation.
    sim::Result<BrokerEpoch, Error> register_broker(sim::Fiber& fiber, const BrokerInfo& broker);

private:
    void on_watch_event(const zookeeper::WatchEvent& event);
    void on_state(zookeeper::SessionState state);
    void renew_sessions(sim::Fiber& fiber);
    std::vector<Reply> retry_until_connected(sim::Fiber& fiber,
                                             const std::vector<Request>& requests);

    const config::BrokerConfig config_;
    std::map<std::string, std::weak_ptr<std::function<void(zookeeper::EventType)>>> handlers_;
    std::vector<std::weak_ptr<SessionHandler>> session_handlers_;
    std::int64_t registered_session_ = 0;  // The session that last registered the broker.
    bool connected_ = false;
    bool must_renew_ = false;
    sim::Condition expired_;
    zookeeper::ZooKeeperClient client_;
    sim::TaskGroup tasks_;
};

}  // namespace assize::model::znodes
