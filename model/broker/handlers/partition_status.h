#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "model/metadata/image.h"
#include "model/types.h"

namespace assize::model::broker {

// The state of a partition's replicas in responses to clients.

/// Returns the leader, if there is one and it has that listener.
std::optional<BrokerId> reachable_leader(const metadata::MetadataImage& image,
                                         std::string_view listener,
                                         const metadata::PartitionRegistration& partition);

/// Returns the replicas whose broker is fenced, unregistered or without that listener, or whose log
/// directory is offline.
std::vector<std::int32_t> offline_replicas(const metadata::MetadataImage& image,
                                           std::string_view listener,
                                           const metadata::PartitionRegistration& partition);

}  // namespace assize::model::broker
