#include "sim/network/tcp/endpoints.h"

#include <fmt/format.h>

#include <string>
#include <utility>

#include "sim/invariant.h"

namespace assize::sim::tcp {

namespace {

constexpr std::uint16_t kFirstOwnPort = 49152;
constexpr std::uint16_t kOwnPorts = 16384;

}  // namespace

Endpoints::Endpoints(Simulation& simulation, RuleSet& rules, LinkProfile usual)
    : simulation_(simulation),
      rules_(rules),
      links_(std::move(usual), simulation.random("network")),
      transport_(simulation, rules, links_, tcp_states_, *this) {}

// --- Calls of processes -------------------------------------------------------------------

End& Endpoints::connect(const Incarnation& incarnation, Address to) {
    INVARIANT(to.host.value() < simulation_.hosts(), "connecting to a host that there is not");
    const Host& host = incarnation.process().host();
    const Address from = dedicated_port(host.id());
    const std::string name = fmt::format("{}:{}-{}:{}", host.name(), from.port.value(),
                                         simulation_.host(to.host).name(), to.port.value());
    last_connection_ += 1;
    const TcpState::Names names{ConnectionId(last_connection_), simulation_.trace().intern(name)};
    TcpState& tcp_state = tcp_states_.emplace(names, from, to, links_);
    End& end = tcp_state.end(Side::kClient);
    end.owner = incarnation;
    end.phase = Phase::kConnecting;
    sockets_.add(incarnation.process().id(), end);
    transport_.send(tcp_state, Side::kClient, Packet{.segment = Segment::kConnect});
    return end;
}

Address Endpoints::dedicated_port(HostId host) {
    if (host.value() >= ports_used_.size()) ports_used_.resize(host.value() + 1);
    std::uint16_t& used = ports_used_[host.value()];
    for (;;) {
        const Address address{host, Port(static_cast<std::uint16_t>(kFirstOwnPort + used))};
        used = static_cast<std::uint16_t>((used + 1) % kOwnPorts);
        if (!listening_.contains(address)) return address;
    }
}

End* Endpoints::find(EndKey key) {
    TcpState* tcp_state = tcp_states_.find(key.tcp_state);
    return tcp_state ? &tcp_state->end(key.side) : nullptr;
}

bool Endpoints::has_room(const End& end) const {
    TcpState& tcp_state = end.tcp_state;
    const Side side = tcp_state.side_of(end);
    const Direction& direction = tcp_state.from(side);
    const auto buffer = static_cast<std::size_t>(direction.link->profile.buffer_bytes);
    const std::size_t unread = direction.stream.unread_bytes();
    return unread < buffer || unread < tcp_state.end(opposite(side)).wanted;
}

MessageId Endpoints::send(End& end, std::vector<std::byte> frame) {
    last_message_ += 1;
    const MessageId message(last_message_);
    TcpState& tcp_state = end.tcp_state;
    const Side side = tcp_state.side_of(end);
    transport_.send(tcp_state, side, Packet{.bytes = std::move(frame), .message = message});
    if (tcp_state.forgotten_after) [[unlikely]] {
        const HostId peer = tcp_state.end(opposite(side)).address.host;
        state(end, ForgottenConnectionUsed{tcp_state.number, peer, *tcp_state.forgotten_after});
    }
    return message;
}

std::size_t Endpoints::readable(const End& end) const {
    return end.tcp_state.to(end.tcp_state.side_of(end)).stream.arrived_bytes();
}

void Endpoints::want(End& end, std::size_t bytes) {
    end.wanted = bytes;
    wake_senders_to(end);
}

std::vector<std::byte> Endpoints::take(End& end, std::size_t at_most) {
    Stream& stream = end.tcp_state.to(end.tcp_state.side_of(end)).stream;
    end.last_received = stream.next_message();
    std::vector<std::byte> bytes = stream.take(at_most);
    wake_senders_to(end);
    return bytes;
}

void Endpoints::wake_senders_to(const End& end) {
    End& other = end.tcp_state.end(opposite(end.tcp_state.side_of(end)));
    if (!other.senders.empty() && has_room(other)) other.senders.wake_all();
}

void Endpoints::end_sending(End& end) {
    if (std::exchange(end.end_sent, true)) return;
    transport_.send(end.tcp_state, end.tcp_state.side_of(end), Packet{.segment = Segment::kEnd});
    end.senders.wake_all();
}

void Endpoints::time_out(End& end) {
    if (end.owner) state(end, ConnectionTimedOut{end.tcp_state.number, end.address.host});
    become_unknown(end, NetworkError::kTimedOut);
    forget_if_over(end.tcp_state);
}

void Endpoints::close(End& end) {
    if (end.phase == Phase::kOpen) {
        if (end.tcp_state.to(end.tcp_state.side_of(end)).stream.readable()) {
            abort(end, ResetCause::kUnread);
        } else {
            state(end, ConnectionClosed{end.tcp_state.number, end.address.host});
            end_sending(end);
        }
    } else if (end.phase == Phase::kConnecting) {
        become_unknown(end, NetworkError::kClosed);
    }
    let_go(end);
}

void Endpoints::abort(End& end) {
    if (end.phase == Phase::kOpen) abort(end, ResetCause::kProcess);
    let_go(end);
}

void Endpoints::abort(End& end, ResetCause cause) {
    TcpState& tcp_state = end.tcp_state;
    const Side side = tcp_state.side_of(end);
    if (end.owner) state(end, ConnectionReset{tcp_state.number, end.address.host, cause});
    transport_.drop_unsent(tcp_state, side);
    end.phase = Phase::kUnknown;
    transport_.send(tcp_state, side, Packet{.segment = Segment::kReset});
}

// Fibers that still wait for the end find it closed.
void Endpoints::let_go(End& end) {
    sockets_.remove(end.owner->process().id(), end);
    end.owner.reset();
    end.receivers.wake_all();
    end.senders.wake_all();
    forget_if_finished(end);
    forget_if_over(end.tcp_state);
}

// --- Listening ---------------------------------------------------------------------------

Result<BacklogKey, NetworkError> Endpoints::listen(const Incarnation& incarnation, Port port,
                                                   std::size_t capacity) {
    const Address address{incarnation.process().host().id(), port};
    if (listening_.contains(address)) return Failure(NetworkError::kPortInUse);
    incarnation.emit(ListenerOpened{address.host, port}, {.changed = Changed::kYes});
    const BacklogKey key = backlogs_.emplace(incarnation, address, capacity).key;
    listening_.emplace(address, key);
    sockets_.add(incarnation.process().id(), key);
    return key;
}

End& Endpoints::accept(Backlog& backlog) {
    End& end = *backlog.waiting.front();
    state(end, ConnectionAccepted{end.tcp_state.number});
    backlog.waiting.pop_front();
    return end;
}

void Endpoints::close(Backlog& backlog) {
    const ListenerClosed event{backlog.address.host, backlog.address.port};
    if (backlog.owner.alive()) {
        backlog.owner.emit(event, {.changed = Changed::kYes});
    } else {
        simulation_.emit(event, {.changed = Changed::kYes});
    }
    listening_.erase(backlog.address);
    sockets_.remove(backlog.owner.process().id(), backlog.key);
    for (End* end : backlog.waiting) abort(*end);
    backlog.acceptors.wake_all();
    backlogs_.erase(backlog.key);
}

Backlog* Endpoints::listening_at(Address address) {
    const auto found = listening_.find(address);
    return found == listening_.end() ? nullptr : backlogs_.find(found->second);
}

// --- Faults ------------------------------------------------------------------------------

void Endpoints::on_death(ProcessId process) {
    while (const BacklogKey* key = sockets_.first_backlog(process)) close(*backlogs_.find(*key));
    while (End* end = sockets_.first_end(process)) close(*end);
}

// Sends nothing: the other sides detect the loss themselves. Ends that processes hold stay until
// the processes are killed.
void Endpoints::on_power_loss(HostId host) {
    tcp_states_.for_each([&](TcpState& tcp_state) {
        for (const Side side : {Side::kClient, Side::kServer}) {
            End& end = tcp_state.end(side);
            if (end.address.host != host || end.phase == Phase::kUnknown) continue;
            end.phase = Phase::kUnknown;
            end.error = NetworkError::kDead;
            transport_.drop_unsent(tcp_state, side);
            tcp_state.to(side).stream.drop_arrived();
        }
        forget_if_over(tcp_state);
    });
}

void Endpoints::on_address_change(HostId host) {
    tcp_states_.for_each([&](TcpState& tcp_state) {
        for (const End& end : tcp_state.ends) tcp_state.has_route &= end.address.host != host;
    });
}

std::size_t Endpoints::reset_between(const HostSet& some, const HostSet& others) {
    std::size_t count = 0;
    tcp_states_.for_each([&](TcpState& tcp_state) {
        const HostId client = tcp_state.end(Side::kClient).part;
        const HostId server = tcp_state.end(Side::kServer).part;
        const bool between = (some.contains(client) && others.contains(server)) ||
                             (some.contains(server) && others.contains(client));
        if (!between) return;
        count += 1;
        reset_both(tcp_state);
    });
    return count;
}

void Endpoints::reset_both(TcpState& tcp_state) {
    for (End& end : tcp_state.ends) {
        if (end.phase != Phase::kUnknown) reset(end, ResetCause::kFault);
    }
    forget_if_over(tcp_state);
}

// --- State of hosts -----------------------------------------------------------------------

void Endpoints::reset(End& end, ResetCause cause) {
    if (end.owner) state(end, ConnectionReset{end.tcp_state.number, end.address.host, cause});
    become_unknown(end, NetworkError::kReset);
}

// Bytes that have arrived can still be read.
void Endpoints::become_unknown(End& end, NetworkError error) {
    end.phase = Phase::kUnknown;
    end.error = error;
    transport_.drop_in_flight(end.tcp_state, end.tcp_state.side_of(end));
    end.receivers.wake_all();
    end.senders.wake_all();
}

void Endpoints::forget_if_finished(End& end) {
    if (!end.owner && end.end_arrived && end.end_received) end.phase = Phase::kUnknown;
}

// A TCP state is also over if it only waits for the end of stream of a side that has forgotten it.
void Endpoints::forget_if_over(TcpState& tcp_state) {
    for (const Side side : {Side::kClient, Side::kServer}) {
        const End& end = tcp_state.end(side);
        if (end.owner) return;
        const bool hears_no_more = tcp_state.end(opposite(side)).phase == Phase::kUnknown &&
                                   tcp_state.to(side).stream.nothing_in_flight();
        if (end.phase != Phase::kUnknown && !(end.end_arrived && hears_no_more)) return;
        INVARIANT(end.receivers.empty() && end.senders.empty(),
                  "a connection goes while somebody waits for it");
    }
    transport_.drop_in_flight(tcp_state, Side::kClient);
    transport_.drop_in_flight(tcp_state, Side::kServer);
    tcp_states_.erase(tcp_state.key);
}

}  // namespace assize::sim::tcp
