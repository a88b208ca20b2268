#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/config/parse.h"
#include "model/metadata/image.h"
#include "model/metadata/registration.h"
#include "model/types.h"
#include "sim/time.h"

namespace assize::model::broker {
class Broker;
}
namespace assize::model::replication {
class Partition;
}
namespace assize::scenarios {
class World;
}

namespace assize::scenarios::monitor {

enum class Viewpoint : std::uint8_t {
    /// The metadata of the active controller, or else the newest of any node. Paused nodes count.
    kInside,
    /// Only the answers that a client outside of the simulated network could get: the metadata of
    /// the first broker that serves requests, and nothing from a paused one.
    kClient,
};

/// The running brokers and one image of the metadata, from a viewpoint.
/// Requires: made outside of all fibers, and not used after the next event.
class ClusterView {
public:
    ClusterView(const World& world, Viewpoint viewpoint);

    /// Returns the node whose metadata this is. Without one, the images are empty.
    const std::optional<std::string>& source() const { return source_; }
    const model::metadata::MetadataImage& image() const { return image_; }

    // These return null if the broker is not visible, or has no such replica with a log.

    const model::broker::Broker* broker(std::optional<model::BrokerId> id) const;
    const model::replication::Partition* replica(std::optional<model::BrokerId> id,
                                                 std::string_view topic, std::int32_t index) const;
    /// Returns the replica that leads according to both the image and itself.
    const model::replication::Partition* leader(std::string_view topic, std::int32_t index) const;

private:
    Viewpoint viewpoint_;
    std::map<model::BrokerId, const model::broker::Broker*> brokers_;
    std::optional<std::string> source_;
    model::metadata::MetadataImage image_;
};

/// A node or a client.
struct ProcessStatus {
    std::string name;
    /// "up", "paused", "down", "without_power"; for a broker also "starting" and "stopping".
    std::string_view state;
};

struct ClientStatus : ProcessStatus {
    std::optional<std::string> acks = {};  // Of a simulated producer: "0", "1" or "all".
};

struct NodeStatus : ProcessStatus {
    std::optional<model::BrokerId> id = {};    // None for a ZooKeeper server.
    std::vector<std::string_view> roles = {};  // "broker", "controller", "zookeeper".
    std::optional<std::string> rack = {};
    std::optional<std::string> address = {};  // For real clients.
    /// True if the broker is fenced or not registered. None for other nodes, and without metadata.
    std::optional<bool> fenced = {};
    bool is_active_controller = false;
    bool is_zookeeper_leader = false;
};

/// One direction of a link on which no packet arrives.
struct BlockedLink {
    std::string from;
    std::string to;
    std::string_view state;  // "cut" or "stalled".
};

struct PartitionStatus {
    std::int32_t index;
    std::optional<model::BrokerId> leader;
    model::LeaderEpoch leader_epoch;
    model::metadata::BrokerIds replicas;
    model::metadata::BrokerIds isr;
    model::metadata::BrokerIds elr;
    // The offsets of the leader's log. None unless that broker runs and knows that it leads.
    std::optional<model::Offset> log_start = {};
    std::optional<model::Offset> high_watermark = {};
    std::optional<model::Offset> last_stable_offset = {};
    /// For each of `replicas`. None if its broker is down or has no log of the partition.
    std::vector<std::optional<model::Offset>> log_ends = {};
};

struct TopicStatus {
    std::string name;
    model::config::Settings settings;                      // Only those set for this topic.
    std::optional<std::int32_t> min_insync_replicas = {};  // Also if inherited, from a replica.
    std::vector<PartitionStatus> partitions = {};
};

struct MemberStatus {
    std::string id;
    std::string client_id;
    std::vector<model::TopicPartition> assignment = {};
};

struct GroupOffset {
    model::TopicPartition partition;
    model::Offset committed;
    /// The high watermark minus `committed`: negative after a loss of records that were consumed.
    std::optional<std::int64_t> lag = {};
};

struct GroupStatus {
    std::string name;
    std::string protocol;  // "classic" or "consumer".
    std::string state;     // Kafka's name: "Stable".
    model::BrokerId coordinator;
    std::vector<MemberStatus> members = {};
    std::vector<GroupOffset> offsets = {};  // Ordered by partition.
};

/// A transaction that is ongoing, or whose markers are being written.
struct TransactionStatus {
    std::string transactional_id;
    std::string state;  // Kafka's name: "Ongoing".
    model::BrokerId coordinator;
    std::int64_t producer_id;
    std::int16_t producer_epoch;
    std::int64_t open_ms;  // By the coordinator's clock.
    std::int32_t timeout_ms;
    std::vector<model::TopicPartition> partitions = {};
};

/// The state of a cluster at one instant. It refers to nothing in the simulation, so another thread
/// may use it. Topics, groups and transactions are ordered by name. A group or transaction is
/// missing while its coordinator is down or loads its state.
/// Departs: groups that keep their offsets in ZooKeeper are missing.
struct ClusterStatus {
    sim::Instant now;
    /// The node whose metadata gives topics, leaders and ISRs. None if no node has any.
    std::optional<std::string> metadata_from = {};
    std::vector<NodeStatus> nodes = {};
    std::vector<ClientStatus> clients = {};
    std::vector<BlockedLink> blocked_links = {};  // Between nodes and clients.
    std::vector<TopicStatus> topics = {};
    std::vector<GroupStatus> groups = {};
    std::vector<TransactionStatus> transactions = {};
};

// These have no effect on the simulation: no event, no random number, no time.
// Requires: called outside of all fibers, after the cluster was started.

ClusterStatus read_status(const World& world, Viewpoint viewpoint = Viewpoint::kInside);
/// Returns only ClusterStatus::groups.
std::vector<GroupStatus> read_groups(const World& world);
/// Returns only ClusterStatus::blocked_links.
std::vector<BlockedLink> read_blocked_links(const World& world);

}  // namespace assize::scenarios::monitor
