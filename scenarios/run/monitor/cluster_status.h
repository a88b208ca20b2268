#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "checkers/app/observed_cluster.h"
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
    /// Uses the metadata of the active controller, or else the newest metadata of any node. Paused
    /// nodes are included.
    kInside,
    /// Uses only what a client outside the simulated network could see. The metadata comes from the
    /// first broker that serves requests. Paused brokers provide no information.
    kClient,
};

/// The running brokers and one metadata image, as seen from a Viewpoint.
/// Requires: The view is created outside of all fibers, and is not used after the next event.
class ClusterView {
public:
    ClusterView(const World& world, Viewpoint viewpoint);

    /// Returns the name of the node that provided image(). If no node has metadata, returns
    /// std::nullopt, and image() is empty.
    const std::optional<std::string>& source() const { return source_; }
    const model::metadata::MetadataImage& image() const { return image_; }

    // broker() and replica() return null if the broker is not running, or is not visible from the
    // Viewpoint. replica() also returns null if the broker has no log for the partition.

    const model::broker::Broker* broker(std::optional<model::BrokerId> id) const;
    const model::replication::Partition* replica(std::optional<model::BrokerId> id,
                                                 std::string_view topic, std::int32_t index) const;
    /// Returns the leader's replica. Returns null unless the metadata and the replica itself agree
    /// that the replica is the leader.
    const model::replication::Partition* leader(std::string_view topic, std::int32_t index) const;

private:
    Viewpoint viewpoint_;
    std::map<model::BrokerId, const model::broker::Broker*> brokers_;
    std::optional<std::string> source_;
    model::metadata::MetadataImage image_;
};

using checkers::app::GroupOffset;
using checkers::app::GroupStatus;
using checkers::app::MemberStatus;
using checkers::app::NodeStatus;
using checkers::app::PartitionStatus;
using checkers::app::ProcessStatus;
using checkers::app::TopicStatus;

struct ClientStatus : ProcessStatus {
    std::optional<std::string> acks = {};  // "0", "1" or "all". Set only for a simulated producer.
};

/// One direction of a link on which no packet arrives.
struct BlockedLink {
    std::string from;
    std::string to;
    std::string_view state;  // "cut" or "stalled".
};

/// A transaction that is ongoing, or whose markers are being written.
struct TransactionStatus {
    std::string transactional_id;
    std::string state;  // Kafka's name for the state, such as "Ongoing".
    model::BrokerId coordinator;
    std::int64_t producer_id;
    std::int16_t producer_epoch;
    std::int64_t open_ms;  // How long the transaction has been open, by the coordinator's clock.
    std::int32_t timeout_ms;
    std::vector<model::TopicPartition> partitions = {};
};

/// A snapshot of the state of a cluster. It has no references into the simulation, so another
/// thread may use it. Topics, groups and transactions are ordered by name. A group or transaction
/// is missing while its coordinator is down or is loading its state.
/// Departs: Groups that keep their offsets in ZooKeeper are missing.
struct ClusterStatus {
    sim::Instant now;
    /// The node whose metadata provided the topics, leaders and ISRs. Empty if no node has
    /// metadata.
    std::optional<std::string> metadata_from = {};
    std::vector<NodeStatus> nodes = {};
    std::vector<ClientStatus> clients = {};
    std::vector<BlockedLink> blocked_links = {};  // Includes the links of both nodes and clients.
    std::vector<TopicStatus> topics = {};
    std::vector<GroupStatus> groups = {};
    std::vector<TransactionStatus> transactions = {};
};

// Returns the current state of the cluster. This function and the one below do not affect the
// simulation. They emit no events, draw no random numbers and take no virtual time.
// Requires: The function is called outside of all fibers, after the cluster has been started.

ClusterStatus read_status(const World& world, Viewpoint viewpoint = Viewpoint::kInside);
/// Returns only ClusterStatus::blocked_links.
std::vector<BlockedLink> read_blocked_links(const World& world);

}  // namespace assize::scenarios::monitor
