#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>

#include "model/cluster.h"
#include "model/metadata/image.h"
#include "model/wire/messages/describe_quorum.h"
#include "model/wire/messages/metadata.h"
#include "scenarios/kafka/nodes/addresses.h"
#include "scenarios/kafka/nodes/distribution.h"
#include "scenarios/kafka/proxy/real_socket.h"

namespace assize::scenarios::real {

/// The state of a real cluster, assembled from the responses of its nodes. Each node is polled five
/// times per second, over a socket that no fault affects. A node is asked only for information that
/// it can provide without contacting other nodes.
///
/// A node that is disconnected or paused returns outdated information, so the responses are not
/// merged. The metadata image comes from a single broker. With KRaft, that broker must have fetched
/// the metadata log up to the high watermark that the previous polling round reported. With
/// ZooKeeper, that broker is the controller. If the quorum has lost committed metadata, a broker
/// can still have the lost topics. The image then omits the topics that the controller does not
/// know. Departs: If no such broker is running, the image stays unchanged. The model uses the
/// controller's own image instead.
class PolledView {
public:
    /// Requires: The arguments and this object must outlive the fibers.
    PolledView(supervisor::EventLoop& loop, const model::ClusterConfig& cluster,
               const Distribution& distribution, const Addresses& addresses)
        : loop_(loop),
          cluster_(cluster),
          addresses_(addresses),
          has_elr_(distribution.is_at_least(4, 0)) {}

    /// Polls one service of a node forever. The responses are discarded when the connection fails
    /// or the fiber is killed.
    /// Requires: The fiber belongs to the node's process.
    void poll(sim::Fiber& fiber, const std::string& node, Service service);
    /// Updates the image from new responses. Returns false if there were no new responses.
    bool update();
    /// States whether KRaft or ZooKeeper determines the controller, which a migration changes.
    void set_follows_kraft(bool follows) { follows_kraft_ = follows; }

    const model::metadata::MetadataImage& image() const { return image_; }
    std::optional<model::BrokerId> active_controller() const;
    std::optional<std::string> zookeeper_leader() const;
    /// Returns true if the broker responds, lists itself in its Metadata response, and has current
    /// metadata. With KRaft, the metadata is current if the broker has fetched the committed
    /// metadata log. With ZooKeeper, it is current if it names the active controller.
    bool is_serving(std::string_view broker) const;
    /// Returns true if every broker is serving and knows all other brokers.
    bool are_all_serving() const;
    /// See ClusterUnderTest::is_replicated().
    bool is_replicated(const model::TopicPartition& partition);

private:
    using Quorum = model::wire::DescribeQuorumResponse::Topic::Partition;
    template <class Value>
    using ByNode = std::map<std::string, Value, std::less<>>;
    template <class Value>
    using ByPartition = std::map<model::TopicPartition, Value>;

    struct BrokerResponse {
        model::wire::MetadataResponse metadata;
        ByPartition<model::metadata::BrokerIds> elr = {};
        /// The partitions that the broker leads, and whose records are all below the high
        /// watermark.
        std::set<model::TopicPartition> replicated = {};
    };
    struct LeaderResponse {
        Quorum quorum;
        /// The high watermark in the leader's previous response.
        std::int64_t earlier_high_watermark;
    };
    struct Move {
        model::metadata::BrokerIds adding;
        model::metadata::BrokerIds removing;
    };

    // Each of these functions returns false if the connection cannot be used again.
    bool ask_broker(sim::Fiber& fiber, RealSocket& socket, const std::string& node);
    bool ask_for_ends(sim::Fiber& fiber, RealSocket& socket, BrokerResponse& response);
    bool ask_controller(sim::Fiber& fiber, RealSocket& socket, const std::string& node);
    bool ask_for_moves(sim::Fiber& fiber, RealSocket& socket, const std::string& node);
    bool ask_for_topics(sim::Fiber& fiber, RealSocket& socket, const std::string& node);
    bool ask_zookeeper(sim::Fiber& fiber, RealSocket& socket, const std::string& node);
    void forget(const std::string& node, Service service);

    const model::NodeConfig* find_node(std::optional<model::BrokerId> id) const;
    model::BrokerId id_of(std::string_view node) const;
    const LeaderResponse* quorum_leader() const;
    /// Returns true if the quorum leader reports that the broker has fetched the committed
    /// metadata.
    bool follows_quorum(model::BrokerId broker) const;
    /// Returns null if no broker has current metadata.
    const BrokerResponse* choose_source();
    model::metadata::MetadataImage image_of(const BrokerResponse& response) const;

    supervisor::EventLoop& loop_;
    const model::ClusterConfig& cluster_;
    const Addresses& addresses_;
    const bool has_elr_;
    bool follows_kraft_ = cluster_.zookeepers == 0;

    ByNode<BrokerResponse> brokers_;
    ByNode<LeaderResponse> quorum_leaders_;  // The controllers that claim to be the leader.
    /// The ZooKeeper servers that claim to be the leader, with their last zxid.
    ByNode<std::int64_t> zookeeper_leaders_;
    /// The controller named in the most recent Metadata response that differed from the same
    /// broker's previous response. Used only with ZooKeeper. Only a controller can cause such a
    /// change, so this information is recent. An unchanged response is less reliable, because a
    /// disconnected former controller keeps naming itself.
    std::optional<model::BrokerId> named_last_;
    ByPartition<Move> moves_;
    bool asks_for_ends_ = false;
    std::int64_t committed_ = 0;  // The highest high watermark that a quorum leader has reported.
    bool has_lost_metadata_ =
        false;  // True once the log of a new leader has ended below that offset.
    std::set<std::string> lost_topics_;
    bool has_news_ = false;  // True if there is new information since the last update().

    std::string source_;  // The broker from whose response the image was built.
    model::metadata::MetadataImage image_;
};

}  // namespace assize::scenarios::real
