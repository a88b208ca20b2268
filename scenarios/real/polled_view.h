#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "model/cluster.h"
#include "model/metadata/image.h"
#include "model/wire/messages/describe_quorum.h"
#include "model/wire/messages/metadata.h"
#include "scenarios/real/nodes/addresses.h"
#include "scenarios/real/nodes/distribution.h"
#include "scenarios/real/proxy/real_socket.h"

namespace assize::scenarios::real {

/// The state of a real cluster, from the answers of its nodes. Each node is asked five times a
/// second, over a socket that no fault affects, and only for what it answers by itself.
///
/// A node that is cut off or paused has old answers, so they are not merged. The image is that of
/// one broker: with KRaft one that has the metadata log up to the high watermark of the last round,
/// and with ZooKeeper the controller.
/// Departs: if no such broker runs, the image stays as it was. The model's is the controller's own.
class PolledView {
public:
    /// Requires: the arguments and this object outlive the fibers.
    PolledView(RealTimeLoop& loop, const model::ClusterConfig& cluster,
               const Distribution& distribution, const Addresses& addresses)
        : loop_(loop),
          cluster_(cluster),
          addresses_(addresses),
          has_elr_(distribution.is_at_least(4, 0)) {}

    /// Asks a service of a node again and again. Its answers are forgotten when the connection
    /// fails or the fiber is killed. Requires: the fiber belongs to the process of the node.
    void poll(sim::Fiber& fiber, const std::string& node, Service service);
    /// Takes new answers into the image. Returns false if there were none.
    bool update();

    const model::metadata::MetadataImage& image() const { return image_; }
    std::optional<model::BrokerId> active_controller() const;
    std::optional<std::string> zookeeper_leader() const;
    /// Returns true if a broker answers and knows itself as active. It must also have the log of
    /// the active controller, or with ZooKeeper name it: old metadata is no sign of a recovery.
    bool is_serving(std::string_view broker) const;
    /// Returns true if each broker serves, and knows all others.
    bool are_all_serving() const;

private:
    using Quorum = model::wire::DescribeQuorumResponse::Topic::Partition;
    template <class Value>
    using ByNode = std::map<std::string, Value, std::less<>>;
    template <class Value>
    using ByPartition = std::map<model::TopicPartition, Value>;

    struct BrokerAnswer {
        model::wire::MetadataResponse metadata;
        ByPartition<model::metadata::BrokerIds> elr = {};
    };
    struct LeaderAnswer {
        Quorum quorum;
        std::int64_t earlier_high_watermark;  // That of its answer before.
    };
    struct Move {
        model::metadata::BrokerIds adding;
        model::metadata::BrokerIds removing;
    };

    // These return false if the connection cannot be used again.
    bool ask_broker(sim::Fiber& fiber, RealSocket& socket, const std::string& node);
    bool ask_controller(sim::Fiber& fiber, RealSocket& socket, const std::string& node);
    bool ask_for_moves(sim::Fiber& fiber, RealSocket& socket, const std::string& node);
    bool ask_zookeeper(sim::Fiber& fiber, RealSocket& socket, const std::string& node);
    void forget(const std::string& node, Service service);

    const model::NodeConfig* find_node(std::optional<model::BrokerId> id) const;
    model::BrokerId id_of(std::string_view node) const;
    const LeaderAnswer* quorum_leader() const;
    /// Returns true if the leader of the quorum reports that a broker has its committed records.
    bool follows_quorum(model::BrokerId broker) const;
    /// Returns null if no broker has current metadata.
    const BrokerAnswer* choose_source();
    model::metadata::MetadataImage image_of(const BrokerAnswer& answer) const;

    RealTimeLoop& loop_;
    const model::ClusterConfig& cluster_;
    const Addresses& addresses_;
    const bool has_elr_;

    ByNode<BrokerAnswer> brokers_;
    ByNode<LeaderAnswer> quorum_leaders_;     // The controllers that answer as the leader.
    ByNode<std::int64_t> zookeeper_leaders_;  // The servers that do, with their last zxid.
    /// With ZooKeeper: the controller in the answer that changed last. Only a controller causes
    /// such a change, whereas a former one that is cut off goes on naming itself.
    std::optional<model::BrokerId> named_last_;
    ByPartition<Move> moves_;
    bool has_news_ = false;  // Since update().

    std::string source_;  // The broker whose answer is the image.
    model::metadata::MetadataImage image_;
};

}  // namespace assize::scenarios::real
