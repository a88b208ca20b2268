#include "model/controller/kraft/peers.h"

#include <algorithm>
#include <utility>

#include "sim/invariant.h"

namespace assize::model::kraft {

namespace {

sim::Result<PeerResponse, TransportError> ask(sim::Fiber& fiber, BrokerId to, const Query& question,
                                              Transport& transport, sim::Deadline deadline) {
    return std::visit(
        [&](const auto& request) -> sim::Result<PeerResponse, TransportError> {
            auto response = TRY(transport.call(fiber, to, request, deadline));
            return PeerResponse(std::move(response));
        },
        question);
}

}  // namespace

Peers::Peers(const std::vector<BrokerId>& ids, sim::Duration request_timeout,
             sim::Duration retry_backoff)
    : request_timeout_(request_timeout), retry_backoff_(retry_backoff) {
    for (const BrokerId id : ids) peers_.try_emplace(id);
}

bool Peers::is_ready(BrokerId to, sim::MonotonicInstant now) const {
    const auto peer = peers_.find(to);
    return peer != peers_.end() && !peer->second.busy && peer->second.pause_until <= now;
}

bool Peers::any_busy() const {
    return std::any_of(peers_.begin(), peers_.end(),
                       [](const auto& peer) { return peer.second.busy; });
}

sim::MonotonicInstant Peers::ready_at(BrokerId to) const {
    const auto peer = peers_.find(to);
    if (peer == peers_.end() || peer->second.busy) return sim::MonotonicInstant::never();
    return peer->second.pause_until;
}

std::vector<BrokerId> Peers::all_ready(sim::MonotonicInstant now) const {
    std::vector<BrokerId> ready;
    for (const auto& [id, peer] : peers_) {
        if (is_ready(id, now)) ready.push_back(id);
    }
    return ready;
}

void Peers::send(BrokerId to, Query question) {
    Peer& peer = peers_.at(to);
    INVARIANT(!peer.busy, "one request at a time to a peer");
    peer.busy = true;
    peer.question = std::move(question);
    peer.asked.notify_one();
}

void Peers::back_off(BrokerId from, sim::MonotonicInstant now) {
    if (auto* peer = sim::lookup(peers_, from)) peer->pause_until = now + retry_backoff_;
}

void Peers::reset() {
    resets_ += 1;
    for (auto& [id, peer] : peers_) {
        peer.busy = false;
        peer.question.reset();
        peer.pause_until = sim::MonotonicInstant::origin();
    }
}

void Peers::run(sim::Fiber& fiber, BrokerId to, Transport& transport,
                const std::function<void(Exchange)>& deliver) {
    Peer& peer = peers_.at(to);
    for (;;) {
        if (!peer.asked.wait_until(fiber, sim::Deadline::never(),
                                   [&] { return peer.question.has_value(); })) {
            return;
        }
        Query question = *std::exchange(peer.question, std::nullopt);
        const std::uint64_t asked_after = resets_;
        auto response = ask(fiber, to, question, transport, fiber.after(request_timeout_));
        if (resets_ != asked_after) continue;
        peer.busy = false;
        if (!response) back_off(to, fiber.now());
        deliver({.with = to, .question = std::move(question), .response = std::move(response)});
    }
}

}  // namespace assize::model::kraft
