#include "model/controller/zookeeper/leader_choice.h"

#include <algorithm>
#include <utility>

namespace assize::model::zk_controller {

std::optional<LeaderAndIsr> choose_leader(const Context& context, const Partition& partition,
                                          LeaderAndIsr state, Strategy strategy) {
    BrokerIds candidates = partition.assignment.replicas;
    if (strategy == Strategy::kPreferred) candidates = {candidates.front()};
    if (strategy == Strategy::kReassign) candidates = partition.assignment.target();
    candidates = context.online(candidates, partition);

    const auto in_sync = std::ranges::find_first_of(candidates, state.isr);
    if (in_sync == candidates.end()) {
        if (strategy != Strategy::kUnclean || candidates.empty()) return std::nullopt;
        state.leader = candidates.front();
        state.isr = {candidates.front()};
        state.recovery = metadata::LeaderRecoveryState::kRecovering;
        return with_next_epoch(std::move(state));
    }
    state.leader = *in_sync;
    if (strategy == Strategy::kOffline || strategy == Strategy::kUnclean)
        state.isr = context.online(state.isr, partition);
    if (strategy == Strategy::kControlledShutdown) {
        std::erase_if(state.isr, [&](BrokerId replica) {
            return context.brokers.contains(replica) && !context.is_live(replica);
        });
    }
    return with_next_epoch(std::move(state));
}

LeaderAndIsr without_replica(LeaderAndIsr state, BrokerId replica) {
    if (!metadata::contains(state.isr, replica)) return state;
    if (state.leader == replica) state.leader.reset();
    if (state.isr.size() > 1) std::erase(state.isr, replica);
    return with_next_epoch(std::move(state));
}

LeaderAndIsr with_next_epoch(LeaderAndIsr state) {
    state.leader_epoch = LeaderEpoch(state.leader_epoch.value() + 1);
    return state;
}

}  // namespace assize::model::zk_controller
