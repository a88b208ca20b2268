#include "model/zookeeper/zab/election.h"

#include <algorithm>
#include <functional>
#include <utility>

#include "sim/network/network.h"

namespace assize::model::zookeeper::zab {

namespace {

constexpr sim::Duration kFinalizeWait = sim::Duration::milliseconds(200);
constexpr sim::Duration kNotificationIntervalMax = sim::Duration::milliseconds(3200);
constexpr sim::Duration kElectionConnectTimeout = sim::Duration::seconds(5);

}  // namespace

FastLeaderElection::FastLeaderElection(sim::Fiber& fiber, const Member& member)
    : member_(member),
      vote_{member.database.current_epoch(), member.database.last(), member.options.id},
      listener_(listen(fiber, kElectionPort)),
      tasks_(fiber) {
    accept_servers(member_, listener_, tasks_, std::bind_front(&FastLeaderElection::receive, this));
}

ServerId FastLeaderElection::look_for_leader(sim::Fiber& fiber) {
    const Vote own{member_.database.current_epoch(), member_.database.last(), member_.options.id};
    if (member_.quorum() == 1) return own.leader;
    state_ = PacketType::kLooking;
    round_ += 1;
    vote_ = own;
    of_round_.clear();
    settled_.clear();
    received_.clear();
    notify_all();

    sim::Duration interval = kFinalizeWait;
    sim::Deadline repeat_at = fiber.after(interval);
    sim::Deadline final_at = sim::Deadline::never();  // Set while a quorum agrees with vote_.
    for (;;) {
        const sim::Deadline deadline = final_at.is_never() ? repeat_at : final_at;
        if (!has_received_.wait_until(fiber, deadline, [&] { return !received_.empty(); })) {
            if (!final_at.is_never()) break;
            close_silent_channels(fiber.now());
            notify_all();
            interval = std::min(interval * 2, kNotificationIntervalMax);
            repeat_at = fiber.after(interval);
            continue;
        }
        const Notification notification = received_.front();
        received_.pop_front();
        const Vote before = vote_;
        if (notification.state == PacketType::kLooking) {
            on_looking(notification, own);
        } else if (on_settled(notification)) {
            break;
        }
        // A better vote may still be on its way.
        if (!has_quorum()) {
            final_at = sim::Deadline::never();
        } else if (final_at.is_never() || vote_ != before) {
            final_at = fiber.after(kFinalizeWait);
        }
    }
    state_ = vote_.leader == own.leader ? PacketType::kLeading : PacketType::kFollowing;
    return vote_.leader;
}

void FastLeaderElection::on_looking(const Notification& notification, const Vote& own) {
    settled_.erase(notification.from);
    if (notification.round < round_) return notify(notification.from);
    if (notification.round > round_) {
        round_ = notification.round;
        of_round_.clear();
        vote_ = std::max(notification.vote, own);
        notify_all();
    } else if (notification.vote > vote_) {
        vote_ = notification.vote;
        notify_all();
    }
    of_round_.insert_or_assign(notification.from, notification);
}

bool FastLeaderElection::on_settled(const Notification& notification) {
    if (notification.round == round_) of_round_.insert_or_assign(notification.from, notification);
    settled_.insert_or_assign(notification.from, notification);

    // Followers may name a leader that has died, so the leader itself must confirm.
    const ServerId leader = notification.vote.leader;
    const auto claim = settled_.find(leader);
    if (claim == settled_.end() || claim->second.state != PacketType::kLeading) return false;
    if (std::max(supporters(settled_, leader), supporters(of_round_, leader)) < member_.quorum()) {
        return false;
    }
    round_ = claim->second.round;
    vote_ = claim->second.vote;
    return true;
}

std::size_t FastLeaderElection::supporters(const Notifications& notifications, ServerId leader) {
    return static_cast<std::size_t>(std::ranges::count(
        notifications, leader, [](const auto& entry) { return entry.second.vote.leader; }));
}

bool FastLeaderElection::has_quorum() const {
    std::size_t agreeing = 1;
    for (const auto& [server, notification] : of_round_) {
        // A follower of another server counts only once that server says that it leads.
        const bool unconfirmed =
            notification.state == PacketType::kFollowing && vote_.leader != member_.options.id;
        if (notification.vote == vote_ && !unconfirmed) agreeing += 1;
    }
    return agreeing >= member_.quorum();
}

void FastLeaderElection::notify_all() {
    for (const sim::HostId host : member_.options.servers) {
        if (const auto server = member_.server_at(host)) notify(*server);
    }
}

void FastLeaderElection::notify(ServerId server) {
    if (!state_) return;
    if (const auto channel = channels_.find(server); channel != channels_.end()) {
        channel->second->link.send({.type = *state_,
                                    .epoch = vote_.epoch,
                                    .zxid = vote_.zxid,
                                    .server = vote_.leader,
                                    .number = round_});
    } else if (connecting_.insert(server).second) {
        tasks_.spawn([this, server](sim::Fiber& fiber) { connect(fiber, server); });
    }
}

void FastLeaderElection::close_silent_channels(sim::MonotonicInstant now) {
    std::erase_if(channels_, [&](const auto& entry) {
        const bool silent = now - entry.second->heard_at > kElectionConnectTimeout;
        if (silent) entry.second->link.close();
        return silent;
    });
}

void FastLeaderElection::connect(sim::Fiber& fiber, ServerId server) {
    auto connection = fiber.process().simulation().network().connect(
        fiber, {member_.host_of(server), kElectionPort}, fiber.after(kElectionConnectTimeout));
    connecting_.erase(server);
    if (connection) receive(fiber, server, std::move(*connection));
}

void FastLeaderElection::receive(sim::Fiber& fiber, ServerId server, sim::Connection connection) {
    Channel channel{PeerLink(fiber, std::move(connection)), fiber.now()};
    const Registration<Channel> registration(channels_, server, channel);
    notify(server);
    while (const auto packet = channel.link.receive(fiber, sim::Deadline::never())) {
        if (packet->type > PacketType::kLeading) return;
        channel.heard_at = fiber.now();
        if (state_ == PacketType::kLooking) {
            const Vote vote{packet->epoch, packet->zxid, packet->server};
            received_.push_back({server, packet->type, packet->number, vote});
            has_received_.notify_one();
        } else if (packet->type == PacketType::kLooking) {
            notify(server);
        }
    }
}

}  // namespace assize::model::zookeeper::zab
