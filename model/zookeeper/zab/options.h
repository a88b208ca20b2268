#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "model/planted_bug.h"
#include "model/zookeeper/zab/types.h"
#include "sim/id.h"
#include "sim/network/address.h"
#include "sim/time.h"

namespace assize::model::zookeeper::zab {

/// Port on which a leader accepts its followers.
inline constexpr sim::Port kQuorumPort{2888};
/// Port on which each server accepts votes.
inline constexpr sim::Port kElectionPort{3888};

/// The settings of one server, from `zoo.cfg` and `myid`.
struct PeerOptions {
    ServerId id{1};
    /// Hosts of all servers, this one included: server n is at index n - 1.
    std::vector<sim::HostId> servers = {};
    std::string data_dir = "/zookeeper";

    sim::Duration tick_time = sim::Duration::seconds(2);
    /// Ticks that discovery and synchronization may take.
    std::int32_t init_limit = 10;
    /// Ticks of silence after which a leader and a follower disconnect.
    std::int32_t sync_limit = 5;

    /// A snapshot is taken after between half and all of this number of transactions.
    std::int32_t snap_count = 100'000;
    /// Number of snapshots that a purge keeps, with their logs: `autopurge.snapRetainCount`.
    std::int32_t snap_retain_count = 3;
    /// Number of committed transactions that are kept in memory for DIFF.
    std::int32_t commit_log_count = 500;

    std::optional<PlantedBug> bug = std::nullopt;
};

}  // namespace assize::model::zookeeper::zab
