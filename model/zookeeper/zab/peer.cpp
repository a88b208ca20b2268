#include "model/zookeeper/zab/peer.h"

#include <algorithm>
#include <utility>

#include "model/zookeeper/zab/election.h"
#include "model/zookeeper/zab/follower.h"
#include "model/zookeeper/zab/leader.h"
#include "model/zookeeper/zab/member.h"

namespace assize::model::zookeeper::zab {

namespace {

// Delay after a period that ended before the server served. Without it, a server that a leader
// cannot take would join and leave once in each round trip.
constexpr sim::Duration kRejoinDelay = sim::Duration::milliseconds(200);

void take_part(sim::Fiber& fiber, Member& member) {
    member.database.load(fiber);
    FastLeaderElection election(fiber, member);
    member.start_looking(ZabReason::kStarted);
    for (;;) {
        member.database.flush(fiber);
        const ServerId leader = election.look_for_leader(fiber);
        const ZabReason reason = leader == member.options.id
                                     ? Leader(member).lead(fiber)
                                     : Follower::follow(fiber, member, leader);
        const bool served = member.role.has_value();
        election.withdraw();
        member.start_looking(reason);
        if (!served) fiber.sleep(kRejoinDelay);
    }
}

void send_to_leader(Member& member, PacketType type, RequestId request, wire::Bytes bytes) {
    if (!member.role || !member.participant) return;
    member.participant->to_leader(
        {.type = type, .number = request.value(), .bytes = std::move(bytes)});
}

}  // namespace

Peer::Peer(sim::Fiber& fiber, PeerOptions options, StateMachine& machine)
    : member_(std::make_unique<Member>(fiber, std::move(options), machine)) {}

Peer::~Peer() = default;

void Peer::run(sim::Fiber& fiber) {
    Member& member = *member_;
    sim::TaskGroup tasks(fiber);
    tasks.spawn([&](sim::Fiber& writer) {
        member.database.write_log(writer, [&] {
            if (member.participant) member.participant->on_log_synced();
        });
    });
    tasks.spawn([&](sim::Fiber& main) { take_part(main, member); });
    const std::string failure = member.directory.wait_for_failure(fiber);
    member.tracer.emit(ZabExited{member.tracer.server(), failure}, member.database.current_epoch());
}

std::optional<PeerRole> Peer::role() const {
    return member_->role;
}

Zxid Peer::last_applied() const {
    return member_->database.last_applied();
}

void Peer::submit(RequestId request, wire::Bytes bytes) {
    send_to_leader(*member_, PacketType::kRequest, request, std::move(bytes));
}

void Peer::ask(RequestId request, wire::Bytes question) {
    send_to_leader(*member_, PacketType::kRevalidate, request, std::move(question));
}

void Peer::sync(RequestId request) {
    send_to_leader(*member_, PacketType::kSync, request, {});
}

Zxid Peer::next_zxid() const {
    const Database& database = member_->database;
    return Zxid(std::max(database.last(), start_of(database.current_epoch())).value() + 1);
}

void Peer::propose(wire::Bytes transaction, std::optional<Origin> origin) {
    // The leader is gone before the role only while run() is about to return.
    if (member_->leading) member_->leading->propose({next_zxid(), std::move(transaction)}, origin);
}

}  // namespace assize::model::zookeeper::zab
