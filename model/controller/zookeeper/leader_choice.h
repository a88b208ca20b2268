#pragma once

#include <cstdint>
#include <optional>

#include "model/controller/zookeeper/context.h"

namespace assize::model::zk_controller {

/// The rule of an election. Each takes the first suitable replica in the order of the assignment.
enum class Strategy : std::uint8_t {
    kOffline,    // An online member of the ISR. Offline members leave the ISR.
    kUnclean,    // Like kOffline; failing that, any online replica, which alone is the ISR then.
    kPreferred,  // The first replica, if it is online and in the ISR.
    kReassign,   // An online member of the ISR among the target replicas.
    kControlledShutdown,  // An online member of the ISR. Brokers that shut down leave the ISR.
};

/// Returns `state` with a new leader and the next leader epoch, or none if no replica is suitable.
/// Source: Kafka 3.9, Election.
std::optional<LeaderAndIsr> choose_leader(const Context& context, const Partition& partition,
                                          LeaderAndIsr state, Strategy strategy);

/// Returns `state` without an offline replica, and with the next leader epoch. The last member
/// stays in the ISR, but not as the leader. Returns `state` itself if the replica is not in the
/// ISR.
LeaderAndIsr without_replica(LeaderAndIsr state, BrokerId replica);

LeaderAndIsr with_next_epoch(LeaderAndIsr state);

}  // namespace assize::model::zk_controller
