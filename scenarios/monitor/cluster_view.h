#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "model/metadata/image.h"
#include "model/types.h"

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

}  // namespace assize::scenarios::monitor
