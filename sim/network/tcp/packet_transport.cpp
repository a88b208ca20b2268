#include "sim/network/tcp/packet_transport.h"

#include <algorithm>
#include <tuple>

#include "sim/invariant.h"
#include "sim/network/events.h"
#include "sim/simulation.h"

namespace assize::sim::tcp {

namespace {

// Layout of the argument of an event: generation:32 | index:24 | side:1.
constexpr unsigned kIndexBits = 24;

std::uint64_t pack(TcpStateKey key, Side side) {
    INVARIANT(key.index >> kIndexBits == 0, "more than 2^24 connections at a time");
    return std::uint64_t{key.generation} << (kIndexBits + 1) | std::uint64_t{key.index} << 1 |
           static_cast<std::uint64_t>(side);
}

TcpStateKey key_in(std::uint64_t packed) {
    return {static_cast<std::uint32_t>(packed >> 1) & ((1u << kIndexBits) - 1),
            static_cast<std::uint32_t>(packed >> (kIndexBits + 1))};
}

Side side_in(std::uint64_t packed) {
    return static_cast<Side>(packed & 1);
}

Duration twice(Duration backoff, Duration most) {
    return backoff > most / 2 ? most : backoff * 2;
}

void flip_bits(std::vector<std::byte>& bytes, const std::vector<std::uint64_t>& which) {
    for (const std::uint64_t bit : which) bytes[bit / 8] ^= std::byte{1} << (bit % 8);
}

void report_if_saturated(Simulation& simulation, HostId host, const Wire& wire) {
    if (!wire.saturated_since) return;
    simulation.emit(NetworkSaturated{host, std::nullopt, wire.bytes_per_second,
                                     *wire.saturated_since, wire.busy_until},
                    {.changed = Changed::kNo});
}

}  // namespace

void PacketTransport::send(TcpState& tcp_state, Side sender, Packet packet) {
    Direction& direction = tcp_state.from(sender);
    Link* link = direction.link;
    const std::size_t bytes = packet.bytes.size();  // Dropped bytes use bandwidth, too.
    Slowdown slowdown;
    Duration delay = Duration::zero();
    if (!rules_.empty()) [[unlikely]] {
        if (!link->is_loopback()) std::tie(link, slowdown) = slowed_link(tcp_state, sender);
        if (packet.segment == Segment::kData) delay = judge(tcp_state, sender, packet);
        forget_if_idle(tcp_state);
    }
    tcp_state.last_packet_at = simulation_.now();
    const Link::PacketTimes flight = link->send(simulation_.now(), bytes, slowdown);
    if (link->sender) [[unlikely]]
        report_if_saturated(simulation_, link->from, *link->sender);
    if (flight.saturated_since) [[unlikely]] {
        const std::int64_t rate = link->profile.bytes_per_second / slowdown.bandwidth_divisor;
        simulation_.emit(
            NetworkSaturated{link->from, link->to, rate, *flight.saturated_since, link->busy_until},
            {.changed = Changed::kNo});
    }
    packet.departs = flight.departs;
    packet.due = flight.arrives + delay;
    const bool first = direction.stream.nothing_in_flight();
    const Instant due = packet.due;
    direction.stream.send(std::move(packet));
    if (first) arm(tcp_state, sender, due);
}

// A part with less bandwidth than its host has a link of its own, where no other part waits for it.
std::pair<Link*, Slowdown> PacketTransport::slowed_link(TcpState& tcp_state, Side sender) {
    Link* link = tcp_state.from(sender).link;
    const HostId from = tcp_state.end(sender).part;
    const HostId to = tcp_state.end(opposite(sender)).part;
    const Slowdown slowdown = rules_.slowdown(from, to);
    const bool is_apart =
        slowdown.bandwidth_divisor > 1 &&
        slowdown.bandwidth_divisor != rules_.slowdown(link->from, link->to).bandwidth_divisor;
    return {is_apart ? &links_.between(from, to) : link, slowdown};
}

void PacketTransport::forget_if_idle(TcpState& tcp_state) const {
    if (!tcp_state.last_packet_at || !tcp_state.has_route) return;
    const Duration limit = rules_.idle_limit(tcp_state.ends[0].part, tcp_state.ends[1].part);
    if (simulation_.now() - *tcp_state.last_packet_at <= limit) return;
    tcp_state.has_route = false;
    tcp_state.forgotten_after = limit;
}

// Returns the delay that the rules add.
Duration PacketTransport::judge(TcpState& tcp_state, Side sender, Packet& packet) {
    const End& from = tcp_state.end(sender);
    const End& to = tcp_state.end(opposite(sender));
    const FrameInTransit frame{.from = {from.part, from.address.port},
                               .to = {to.part, to.address.port},
                               .bytes = packet.bytes,
                               .message = *packet.message,
                               .connection = tcp_state.number};
    const FrameDecision judgement = rules_.judge(frame, tcp_state.subject());
    flip_bits(packet.bytes, judgement.flipped);
    packet.held = judgement.held;
    packet.dropped = judgement.bytes_kept.has_value();
    if (packet.dropped) packet.bytes.resize(*judgement.bytes_kept);
    return judgement.delay;
}

void PacketTransport::on_alarm(void* transport, std::uint64_t packed) noexcept {
    auto& self = *static_cast<PacketTransport*>(transport);
    const TcpStateKey key = key_in(packed);
    const Side sender = side_in(packed);
    TcpState* tcp_state = self.tcp_states_.find(key);
    if (!tcp_state) return;
    tcp_state->from(sender).alarm.reset();
    while (tcp_state && self.look_at_first(*tcp_state, sender))
        tcp_state = self.tcp_states_.find(key);
}

// Returns true if another packet may be due now. The TCP state may be destroyed by then.
bool PacketTransport::look_at_first(TcpState& tcp_state, Side sender) {
    Direction& direction = tcp_state.from(sender);
    if (direction.stream.nothing_in_flight()) return false;
    Packet& packet = direction.stream.first_in_flight();
    if (packet.due > simulation_.now()) {
        arm(tcp_state, sender, packet.due);
        return false;
    }
    switch (passage(tcp_state, sender, packet)) {
        case Reachability::kOpen:
            if (direction.link->receiver && !packet.passed) [[unlikely]] {
                packet.passed = true;
                packet.due = direction.link->receiver->pass(simulation_.now(), packet.bytes.size());
                report_if_saturated(simulation_, direction.link->to, *direction.link->receiver);
                break;
            }
            packet_handler_.on_arrival(tcp_state, sender);
            break;
        case Reachability::kCut: try_later(tcp_state, sender); break;
        case Reachability::kStalled: direction.waits_for_rules = true; return false;
    }
    return true;
}

Reachability PacketTransport::passage(TcpState& tcp_state, Side sender,
                                      const Packet& packet) const {
    if (!tcp_state.has_route) return Reachability::kCut;
    const Link& link = *tcp_state.from(sender).link;
    if (!rules_.empty()) [[unlikely]] {
        const Reachability passage =
            link.is_loopback()
                ? Reachability::kOpen
                : rules_.passage(tcp_state.end(sender).part, tcp_state.end(opposite(sender)).part);
        if (passage != Reachability::kOpen) return passage;
        if (packet.held && rules_.holds(*packet.message)) return Reachability::kStalled;
    }
    return simulation_.host(link.to).has_power() ? Reachability::kOpen : Reachability::kCut;
}

void PacketTransport::try_later(TcpState& tcp_state, Side sender) {
    if (tcp_state.end(sender).phase == Phase::kUnknown) {
        drop_in_flight(tcp_state, sender);
    } else {
        lose_for_now(tcp_state, sender);
    }
}

void PacketTransport::lose_for_now(TcpState& tcp_state, Side sender) {
    Direction& direction = tcp_state.from(sender);
    const LinkProfile& profile = direction.link->profile;
    const Instant now = simulation_.now();
    if (!direction.loss) {
        direction.loss = Loss{now, profile.retransmit_first};
    } else {
        direction.loss->backoff = twice(direction.loss->backoff, profile.max_retransmit);
    }
    const Duration patience = profile.give_up_after - (now - direction.loss->since);
    if (patience <= Duration::zero()) {
        packet_handler_.on_giving_up(tcp_state, sender);
        return;
    }
    const Duration flight = profile.latency.draw(direction.link->random);
    direction.stream.first_in_flight().due =
        now + std::min(direction.loss->backoff + flight, patience);
}

void PacketTransport::drop_in_flight(TcpState& tcp_state, Side sender) {
    Direction& direction = tcp_state.from(sender);
    while (!direction.stream.nothing_in_flight()) drop_last(direction);
    disarm(direction);
    direction.loss.reset();
    direction.waits_for_rules = false;
}

void PacketTransport::drop_unsent(TcpState& tcp_state, Side sender) {
    Direction& direction = tcp_state.from(sender);
    const Instant now = simulation_.now();
    Stream& stream = direction.stream;
    while (!stream.nothing_in_flight() && stream.last_in_flight().departs > now) {
        drop_last(direction);
    }
    if (direction.loss || stream.nothing_in_flight()) drop_in_flight(tcp_state, sender);
}

void PacketTransport::drop_last(Direction& direction) {
    const Packet& last = direction.stream.last_in_flight();
    if (last.held) rules_.forget(*last.message);
    direction.stream.drop_last_in_flight();
}

void PacketTransport::look_again() {
    tcp_states_.for_each([this](TcpState& tcp_state) {
        for (const Side sender : {Side::kClient, Side::kServer}) {
            if (!std::exchange(tcp_state.from(sender).waits_for_rules, false)) continue;
            arm(tcp_state, sender, simulation_.now());
        }
    });
}

void PacketTransport::arm(TcpState& tcp_state, Side sender, Instant at) {
    Direction& direction = tcp_state.from(sender);
    disarm(direction);
    const kernel::ScheduledCall event{&on_alarm, this, pack(tcp_state.key, sender)};
    direction.alarm = simulation_.scheduler().post(at, event);
}

void PacketTransport::disarm(Direction& direction) {
    if (!direction.alarm) return;
    simulation_.scheduler().cancel(*direction.alarm);
    direction.alarm.reset();
}

}  // namespace assize::sim::tcp
