#include "model/zookeeper/zab/leader.h"

#include <algorithm>
#include <functional>
#include <utility>
#include <vector>

namespace assize::model::zookeeper::zab {

Leader::Leader(Member& member) : member_(member), database_(member.database) {
    member.participant = member.leading = this;
}

Leader::~Leader() {
    member_.participant = member_.leading = nullptr;
}

ZabReason Leader::lead(sim::Fiber& fiber) {
    member_.enter(phase_, member_.options.id);
    sim::Listener listener = listen(fiber, kQuorumPort);
    sim::TaskGroup tasks(fiber);
    accept_servers(member_, listener, tasks, std::bind_front(&Leader::serve, this));
    if (const auto established = establish(fiber); !established) return established.error();

    // A single server has nobody to ping.
    while (member_.quorum() == 1) changed_.wait(fiber);
    for (;;) {
        for (int half = 0; half < 2; ++half) {
            fiber.sleep(member_.options.tick_time / 2);
            ping(fiber.now());
        }
        std::size_t in_sync = 1;
        for (const auto& [server, learner] : learners_) in_sync += learner->up_to_date ? 1 : 0;
        if (in_sync < member_.quorum()) return ZabReason::kQuorumLost;
    }
}

sim::Result<void, ZabReason> Leader::establish(sim::Fiber& fiber) {
    const ServerId self = member_.options.id;
    const auto wait_for_quorum = [&](const auto& servers) {
        return wait_until(fiber, [&] { return is_stale_ || servers.size() >= member_.quorum(); });
    };
    const auto enter = [&](ZabPhase phase) {
        phase_ = phase;
        member_.enter(phase, self);
        changed_.notify_all();
    };

    accepted_epochs_.emplace(self, database_.accepted_epoch());
    if (!wait_for_quorum(accepted_epochs_)) return sim::Failure(ZabReason::kInitLimit);
    std::int32_t greatest = epoch_of(database_.last()).value();
    for (const auto& [server, epoch] : accepted_epochs_)
        greatest = std::max(greatest, epoch.value());
    database_.store_accepted_epoch(fiber, Epoch(greatest + 1));
    epoch_ = database_.accepted_epoch();
    changed_.notify_all();

    accepted_new_epoch_.insert(self);
    if (!wait_for_quorum(accepted_new_epoch_)) return sim::Failure(ZabReason::kInitLimit);
    if (is_stale_) return sim::Failure(ZabReason::kStaleLeader);
    database_.store_current_epoch(fiber);
    enter(ZabPhase::kSynchronization);

    acknowledged_.emplace(self, database_.last());
    if (!wait_for_quorum(acknowledged_)) return sim::Failure(ZabReason::kInitLimit);
    emit_committed(database_.last());
    database_.apply(database_.last());
    enter(ZabPhase::kBroadcast);
    return {};
}

void Leader::ping(sim::MonotonicInstant now) {
    for (const auto& [server, learner] : learners_) {
        if (!learner->up_to_date) continue;
        if (acknowledged_.at(server) >= learner->awaited) {
            learner->awaited = database_.last();
            learner->awaited_since = now;
        } else if (now - learner->awaited_since > member_.sync_timeout()) {
            learner->link.close();
        }
        learner->link.send({.type = PacketType::kPing});
    }
}

void Leader::serve(sim::Fiber& fiber, ServerId server, sim::Connection connection) {
    Learner learner{PeerLink(fiber, std::move(connection))};
    PeerLink& link = learner.link;
    if (const auto old = learners_.find(server); old != learners_.end()) old->second->link.close();
    const Registration<Learner> registration(learners_, server, learner);
    std::erase_if(pending_syncs_, [&](const PendingSync& sync) { return sync.server == server; });

    const auto ack_epoch = discover(fiber, server, link);
    if (!ack_epoch) return;
    send_history(server, link, *ack_epoch);
    learner.forwarding = true;

    const auto ack = expect(fiber, link, PacketType::kAckNewLeader);
    if (!ack) return;
    on_ack(server, ack->zxid);
    changed_.notify_all();
    if (!wait_until(fiber, [&] { return phase_ == ZabPhase::kBroadcast; })) return;
    link.send({.type = PacketType::kUpToDate, .zxid = database_.last_applied()});
    learner.up_to_date = true;

    while (const auto packet = link.receive(fiber, fiber.after(member_.sync_timeout()))) {
        if (packet->type == PacketType::kAck) {
            on_ack(server, packet->zxid);
        } else if (packet->type != PacketType::kPing) {
            on_request(server, *packet);
        } else if (!packet->bytes.empty()) {
            member_.machine.on_ping_reply(server, packet->bytes);
        }
    }
}

std::optional<Packet> Leader::discover(sim::Fiber& fiber, ServerId server, PeerLink& link) {
    const auto info = expect(fiber, link, PacketType::kFollowerInfo);
    if (!info) return std::nullopt;
    accepted_epochs_.insert_or_assign(server, info->epoch);
    changed_.notify_all();
    if (!wait_until(fiber, [&] { return epoch_.has_value(); })) return std::nullopt;
    link.send({.type = PacketType::kLeaderInfo, .epoch = *epoch_});

    const auto ack = expect(fiber, link, PacketType::kAckEpoch);
    if (!ack) return std::nullopt;
    if (ack->epoch != kAcceptedBefore && accepted_new_epoch_.size() < member_.quorum()) {
        if (std::pair(ack->epoch, ack->zxid) >
            std::pair(database_.current_epoch(), database_.last())) {
            is_stale_ = true;
        }
        accepted_new_epoch_.insert(server);
        changed_.notify_all();
    }
    if (!wait_until(fiber, [&] { return phase_ != ZabPhase::kDiscovery; })) return std::nullopt;
    return ack;
}

void Leader::send_history(ServerId server, PeerLink& link, const Packet& ack_epoch) {
    const Zxid follower_last = ack_epoch.zxid;
    const std::optional<Zxid> common = database_.floor(follower_last);
    // The second condition fails only if the ensemble has lost committed transactions.
    const bool can_truncate =
        follower_last > database_.last_applied() && common >= Zxid(ack_epoch.number);
    ZabSyncKind kind = ZabSyncKind::kSnap;
    Zxid sent = database_.last_applied();
    if (common == follower_last) {
        kind = ZabSyncKind::kDiff;
        sent = *common;
        link.send({.type = PacketType::kDiff});
    } else if (can_truncate) {
        kind = ZabSyncKind::kTrunc;
        sent = *common;
        link.send({.type = PacketType::kTrunc, .zxid = sent});
    } else {
        link.send({.type = PacketType::kSnap, .zxid = sent, .bytes = member_.machine.snapshot()});
    }
    member_.tracer.emit(ZabSyncBegan{.server = member_.tracer.server(),
                                     .follower = server.value(),
                                     .epoch = epoch_->value(),
                                     .kind = kind,
                                     .follower_zxid = follower_last.value(),
                                     .from_zxid = sent.value(),
                                     .last_zxid = database_.last().value()},
                        *epoch_);
    for (const auto& [zxid, bytes] : database_.between(sent, database_.last())) {
        link.send({.type = PacketType::kProposal, .zxid = zxid, .previous = sent, .bytes = bytes});
        sent = zxid;
    }
    link.send({.type = PacketType::kNewLeader, .zxid = sent});
}

std::optional<Packet> Leader::expect(sim::Fiber& fiber, PeerLink& link, PacketType type) {
    const auto packet = link.receive(fiber, fiber.after(member_.init_timeout()));
    return packet && packet->type == type ? std::optional(*packet) : std::nullopt;
}

void Leader::propose(const Transaction& transaction, std::optional<Origin> origin) {
    member_.tracer.emit<ZabProposed>(transaction);
    forward({.type = PacketType::kProposal,
             .zxid = transaction.zxid,
             .previous = database_.last(),
             .server = origin ? origin->server : ServerId(0),
             .number = origin ? origin->request.value() : 0,
             .bytes = transaction.bytes});
    const bool is_own = origin && origin->server == member_.options.id;
    database_.append({transaction, is_own ? std::optional(origin->request) : std::nullopt});
    database_.start_write();
}

void Leader::on_request(ServerId from, const Packet& packet) {
    if (packet.type == PacketType::kRequest) {
        member_.machine.on_request({from, RequestId(packet.number)}, packet.bytes);
    } else if (packet.type == PacketType::kRevalidate) {
        respond(from, {.type = PacketType::kRevalidate,
                       .number = packet.number,
                       .bytes = member_.machine.on_question(from, packet.bytes)});
    } else if (packet.type == PacketType::kSync) {
        pending_syncs_.push_back({database_.last(), from, packet.number});
        respond_to_syncs();
    }
}

void Leader::on_ack(ServerId from, Zxid zxid) {
    acknowledged_.insert_or_assign(from, std::min(zxid, database_.last()));
    if (phase_ != ZabPhase::kBroadcast) return;
    std::vector<Zxid> zxids;
    for (const auto& [server, last] : acknowledged_) zxids.push_back(last);
    std::ranges::sort(zxids, std::greater());
    const Zxid committed = zxids[member_.quorum() - 1];
    // The answer to a sync comes before the commits of later requests.
    while (database_.last_applied() < committed) {
        commit(pending_syncs_.empty() ? committed
                                      : std::min(committed, pending_syncs_.front().after));
    }
}

void Leader::commit(Zxid committed) {
    for (const Transaction& transaction : database_.between(database_.last_applied(), committed)) {
        emit_committed(transaction.zxid);
    }
    forward({.type = PacketType::kCommit, .zxid = committed});
    database_.apply(committed);
    respond_to_syncs();
}

void Leader::emit_committed(Zxid zxid) const {
    member_.tracer.emit(ZabCommitted{member_.tracer.server(), epoch_->value(), zxid.value()}, zxid);
}

void Leader::respond_to_syncs() {
    while (!pending_syncs_.empty() && pending_syncs_.front().after <= database_.last_applied()) {
        const PendingSync sync = pending_syncs_.front();
        pending_syncs_.pop_front();
        respond(sync.server, {.type = PacketType::kSync, .number = sync.request});
    }
}

void Leader::respond(ServerId server, const Packet& packet) {
    if (server == member_.options.id) return member_.on_response(packet);
    if (const auto learner = learners_.find(server); learner != learners_.end()) {
        learner->second->link.send(packet);
    }
}

void Leader::forward(const Packet& packet) {
    for (const auto& [server, learner] : learners_) {
        if (learner->forwarding) learner->link.send(packet);
    }
}

}  // namespace assize::model::zookeeper::zab
