#include "model/zookeeper/zab/follower.h"

#include <utility>

#include "model/planted_bug_list.h"
#include "sim/network/network.h"

namespace assize::model::zookeeper::zab {

namespace {

constexpr int kLeaderConnectAttempts = 5;
constexpr sim::Duration kLeaderConnectDelay = sim::Duration::milliseconds(100);

}  // namespace

ZabReason Follower::follow(sim::Fiber& fiber, Member& member, ServerId leader) {
    member.enter(ZabPhase::kDiscovery, leader);
    const sim::Deadline deadline = fiber.after(member.init_timeout());
    // The leader listens only once its own election has ended.
    for (int attempt = 0; attempt < kLeaderConnectAttempts; ++attempt) {
        if (attempt > 0) fiber.sleep(kLeaderConnectDelay);
        auto connection = fiber.process().simulation().network().connect(
            fiber, {member.host_of(leader), kQuorumPort}, deadline);
        if (!connection && connection.error() == sim::NetworkError::kTimedOut) break;
        if (!connection) continue;

        Follower follower(fiber, member, leader, std::move(*connection));
        if (const Step done = follower.discover(fiber); !done) return done.error();
        if (const Step done = follower.synchronize(fiber); !done) return done.error();
        return follower.replicate(fiber);
    }
    return ZabReason::kLeaderUnreachable;
}

Follower::Follower(sim::Fiber& fiber, Member& member, ServerId leader, sim::Connection connection)
    : member_(member),
      database_(member.database),
      leader_(leader),
      link_(fiber, std::move(connection)) {
    member.participant = this;
}

Follower::Step Follower::discover(sim::Fiber& fiber) {
    link_.send({.type = PacketType::kFollowerInfo, .epoch = database_.accepted_epoch()});
    const auto info = TRY(receive(fiber));
    if (info.type != PacketType::kLeaderInfo) return sim::Failure(ZabReason::kBadPacket);
    if (info.epoch < database_.accepted_epoch()) return sim::Failure(ZabReason::kStaleLeader);

    const bool is_new = info.epoch > database_.accepted_epoch();
    if (is_new) database_.store_accepted_epoch(fiber, info.epoch);
    link_.send({.type = PacketType::kAckEpoch,
                .epoch = is_new ? database_.current_epoch() : kAcceptedBefore,
                .zxid = database_.last(),
                .number = database_.last_applied().value()});
    member_.enter(ZabPhase::kSynchronization, leader_);
    return {};
}

Follower::Step Follower::synchronize(sim::Fiber& fiber) {
    auto packet = receive(fiber);
    if (!packet) return sim::Failure(packet.error());
    if (packet->type == PacketType::kSnap) {
        database_.install(fiber, leader_, packet->zxid, packet->bytes);
    } else if (packet->type == PacketType::kTrunc && packet->zxid >= database_.last_applied()) {
        database_.truncate(fiber, packet->zxid);
    } else if (packet->type != PacketType::kDiff) {
        return sim::Failure(ZabReason::kBadPacket);
    }

    while ((packet = receive(fiber)) && packet->type == PacketType::kProposal) {
        if (const Step appended = append(*packet); !appended) return appended;
    }
    if (!packet) return sim::Failure(packet.error());
    if (packet->type != PacketType::kNewLeader || packet->zxid != database_.last()) {
        return sim::Failure(ZabReason::kBadPacket);
    }

    if (member_.options.bug != PlantedBug::kAckNewleaderBeforeSync) database_.flush(fiber);
    database_.store_current_epoch(fiber);
    acknowledge(PacketType::kAckNewLeader, packet->zxid);
    synchronized_ = true;
    return {};
}

ZabReason Follower::replicate(sim::Fiber& fiber) {
    for (;;) {
        const auto packet = receive(fiber);
        if (!packet) return packet.error();
        switch (packet->type) {
            case PacketType::kProposal:
                if (const Step appended = append(*packet); !appended) return appended.error();
                database_.start_write();
                break;
            case PacketType::kCommit: database_.apply(packet->zxid); break;
            case PacketType::kUpToDate:
                database_.apply(packet->zxid);
                member_.enter(ZabPhase::kBroadcast, leader_);
                break;
            case PacketType::kPing:
                link_.send({.type = PacketType::kPing, .bytes = member_.machine.ping_reply()});
                break;
            case PacketType::kRevalidate:
            case PacketType::kSync: member_.on_response(*packet); break;
            default: return ZabReason::kBadPacket;
        }
    }
}

Follower::Step Follower::append(const Packet& proposal) {
    if (proposal.previous != database_.last() || proposal.zxid <= proposal.previous) {
        return sim::Failure(ZabReason::kBadPacket);
    }
    const bool is_own = member_.role && proposal.server == member_.options.id;
    database_.append({{proposal.zxid, proposal.bytes},
                      is_own ? std::optional(RequestId(proposal.number)) : std::nullopt});
    return {};
}

void Follower::on_log_synced() {
    if (synchronized_) acknowledge(PacketType::kAck, database_.last_synced());
}

void Follower::acknowledge(PacketType type, Zxid zxid) {
    member_.tracer.emit(ZabAcknowledged{.server = member_.tracer.server(),
                                        .epoch = database_.current_epoch().value(),
                                        .zxid = zxid.value(),
                                        .new_leader = type == PacketType::kAckNewLeader},
                        zxid);
    link_.send({.type = type, .zxid = zxid});
}

sim::Result<Packet, ZabReason> Follower::receive(sim::Fiber& fiber) {
    if (member_.role) return link_.receive(fiber, fiber.after(member_.sync_timeout()));
    return link_.receive(fiber, fiber.after(member_.init_timeout())).map_error([](ZabReason error) {
        return error == ZabReason::kSyncLimit ? ZabReason::kInitLimit : error;
    });
}

}  // namespace assize::model::zookeeper::zab
