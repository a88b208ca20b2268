#include "model/zookeeper/zab/member.h"

#include <algorithm>
#include <utility>

#include "sim/host.h"

namespace assize::model::zookeeper::zab {

Member::Member(sim::Fiber& fiber, PeerOptions settings, StateMachine& state_machine)
    : options(std::move(settings)),
      machine(state_machine),
      tracer(fiber, options.id),
      directory(fiber.host().disk(), options.data_dir),
      database(fiber, options, machine, directory, tracer) {}

sim::HostId Member::host_of(ServerId server) const {
    return options.servers.at(static_cast<std::size_t>(server.value() - 1));
}

std::optional<ServerId> Member::server_at(sim::HostId host) const {
    const auto found = std::ranges::find(options.servers, host);
    if (found == options.servers.end() || host == host_of(options.id)) return std::nullopt;
    return ServerId(static_cast<std::int32_t>(found - options.servers.begin()) + 1);
}

void Member::enter(ZabPhase phase, ServerId leader) {
    const bool leads = leader == options.id;
    const bool elected = phase == ZabPhase::kDiscovery;
    const Epoch epoch = elected ? database.current_epoch() : database.accepted_epoch();
    tracer.emit(
        ZabStateChanged{.server = tracer.server(),
                        .state = leads ? ZabState::kLeading : ZabState::kFollowing,
                        .phase = phase,
                        .leader = leader.value(),
                        .epoch = epoch.value(),
                        .last_zxid = database.last().value(),
                        .reason = elected ? ZabReason::kElected : ZabReason::kPhaseCompleted},
        epoch);
    if (phase != ZabPhase::kBroadcast) return;
    role = leads ? PeerRole::kLeader : PeerRole::kFollower;
    machine.on_serving(*role);
}

void Member::start_looking(ZabReason reason) {
    tracer.emit(ZabStateChanged{.server = tracer.server(),
                                .state = ZabState::kLooking,
                                .phase = ZabPhase::kElection,
                                .leader = std::nullopt,
                                .epoch = database.current_epoch().value(),
                                .last_zxid = database.last().value(),
                                .reason = reason},
                database.current_epoch());
    database.forget_requests();
    if (std::exchange(role, std::nullopt)) machine.on_stopped_serving();
}

void Member::on_response(const Packet& response) {
    if (response.type == PacketType::kSync) {
        machine.on_synced(RequestId(response.number));
    } else {
        machine.on_response(RequestId(response.number), response.bytes);
    }
}

}  // namespace assize::model::zookeeper::zab
