// Handles packets that arrive at hosts.
#include "sim/network/tcp/endpoints.h"

namespace assize::sim::tcp {

void Endpoints::on_arrival(TcpState& tcp_state, Side sender) noexcept {
    switch (tcp_state.from(sender).stream.first_in_flight().segment) {
        case Segment::kConnect: return on_connect(tcp_state);
        case Segment::kSynAck: return on_syn_ack(tcp_state);
        case Segment::kConnectConfirm: return on_handshake_ack(tcp_state);
        case Segment::kData: return on_data(tcp_state, sender);
        case Segment::kEnd: return on_end(tcp_state, sender);
        case Segment::kReset: return on_reset(tcp_state, sender);
    }
}

void Endpoints::on_giving_up(TcpState& tcp_state, Side sender) noexcept {
    time_out(tcp_state.end(sender));
}

// The connect packet stays in flight until its answer arrives, since that can be lost, too.
void Endpoints::on_connect(TcpState& tcp_state) {
    const Address from = tcp_state.end(Side::kClient).address;
    const Address to = tcp_state.end(Side::kServer).address;
    const Backlog* backlog = listening_at(to);
    const bool refused = !backlog || (from.host != to.host && rules_.refuses(from.host, to));
    if (refused) {
        send_reset_for(tcp_state, Side::kServer);
    } else if (!backlog->full() && tcp_state.from(Side::kServer).stream.nothing_in_flight()) {
        transport_.send(tcp_state, Side::kServer, Packet{.segment = Segment::kSynAck});
    }
    transport_.try_later(tcp_state, Side::kClient);
}

void Endpoints::on_syn_ack(TcpState& tcp_state) {
    End& client = tcp_state.end(Side::kClient);
    tcp_state.from(Side::kServer).stream.consume();
    if (client.phase != Phase::kConnecting) return;  // A second answer, or the connection is gone.
    const Address to = tcp_state.end(Side::kServer).address;
    state(client, ConnectionOpened{tcp_state.number, client.address.host, client.address.port,
                                   to.host, to.port});
    client.phase = Phase::kOpen;
    tcp_state.from(Side::kClient).stream.consume();
    transport_.on_retransmitted(tcp_state.from(Side::kClient));
    transport_.send(tcp_state, Side::kClient, Packet{.segment = Segment::kConnectConfirm});
    client.receivers.wake_all();
}

void Endpoints::on_handshake_ack(TcpState& tcp_state) {
    End& server = tcp_state.end(Side::kServer);
    Backlog* backlog = listening_at(server.address);
    if (!backlog) send_reset_for(tcp_state, Side::kServer);
    if (!backlog || backlog->full()) return transport_.try_later(tcp_state, Side::kClient);
    tcp_state.from(Side::kClient).stream.consume();
    transport_.on_retransmitted(tcp_state.from(Side::kClient));
    server.phase = Phase::kOpen;
    server.owner = backlog->owner;
    sockets_.add(backlog->owner.process().id(), server);
    backlog->waiting.push_back(&server);
    backlog->acceptors.wake_all();
}

void Endpoints::on_data(TcpState& tcp_state, Side sender) {
    End& receiver = tcp_state.end(opposite(sender));
    if (receiver.phase == Phase::kOpen && !receiver.owner) abort(receiver, ResetCause::kUnread);
    if (receiver.phase == Phase::kUnknown) {
        send_reset_for(tcp_state, opposite(sender));
        return transport_.try_later(tcp_state, sender);
    }
    Direction& direction = tcp_state.from(sender);
    const Packet& packet = direction.stream.first_in_flight();
    const bool dropped = packet.dropped;
    transport_.on_retransmitted(direction);
    if (!packet.bytes.empty()) direction.stream.arrive();
    if (direction.stream.arrived_bytes() >= receiver.wanted) receiver.receivers.wake_all();
    if (dropped) reset_both(tcp_state);
}

void Endpoints::on_end(TcpState& tcp_state, Side sender) {
    End& receiver = tcp_state.end(opposite(sender));
    if (receiver.phase == Phase::kUnknown) {
        send_reset_for(tcp_state, opposite(sender));
        return transport_.try_later(tcp_state, sender);
    }
    Direction& direction = tcp_state.from(sender);
    transport_.on_retransmitted(direction);
    direction.stream.arrive();
    receiver.end_received = true;
    tcp_state.end(sender).end_arrived = true;
    receiver.receivers.wake_all();
    for (End& end : tcp_state.ends) forget_if_finished(end);
    forget_if_over(tcp_state);
}

void Endpoints::on_reset(TcpState& tcp_state, Side sender) {
    End& receiver = tcp_state.end(opposite(sender));
    transport_.drop_in_flight(tcp_state, sender);
    if (receiver.phase == Phase::kConnecting) {
        const Address to = tcp_state.end(sender).address;
        state(receiver, ConnectionRefused{tcp_state.number, to.host, to.port});
        become_unknown(receiver, NetworkError::kRefused);
    } else if (receiver.phase == Phase::kOpen) {
        reset(receiver, ResetCause::kPeer);
    }
    forget_if_over(tcp_state);
}

void Endpoints::send_reset_for(TcpState& tcp_state, Side side) {
    Stream& sent = tcp_state.from(side).stream;
    const bool under_way =
        !sent.nothing_in_flight() && sent.last_in_flight().segment == Segment::kReset;
    if (!under_way) transport_.send(tcp_state, side, Packet{.segment = Segment::kReset});
}

}  // namespace assize::sim::tcp
