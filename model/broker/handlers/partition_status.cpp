#include "model/broker/handlers/partition_status.h"

namespace assize::model::broker {

std::optional<BrokerId> reachable_leader(const metadata::MetadataImage& image,
                                         std::string_view listener,
                                         const metadata::PartitionRegistration& partition) {
    if (!partition.leader) return std::nullopt;
    const metadata::BrokerRegistration* leader = image.broker(*partition.leader);
    return leader && leader->endpoint(listener) ? partition.leader : std::nullopt;
}

std::vector<std::int32_t> offline_replicas(const metadata::MetadataImage& image,
                                           std::string_view listener,
                                           const metadata::PartitionRegistration& partition) {
    std::vector<std::int32_t> offline;
    for (const BrokerId replica : partition.replicas) {
        const metadata::BrokerRegistration* broker = image.broker(replica);
        const bool is_online = broker && !broker->fenced && broker->endpoint(listener) &&
                               broker->has_online(partition.directory_of(replica));
        if (!is_online) offline.push_back(replica.value());
    }
    return offline;
}

}  // namespace assize::model::broker
