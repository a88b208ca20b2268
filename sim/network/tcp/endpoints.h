#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <vector>

#include "sim/id.h"
#include "sim/network/address.h"
#include "sim/network/error.h"
#include "sim/network/events.h"
#include "sim/network/host_set.h"
#include "sim/network/rule_set.h"
#include "sim/network/tcp/backlog.h"
#include "sim/network/tcp/link.h"
#include "sim/network/tcp/packet_transport.h"
#include "sim/network/tcp/process_sockets.h"
#include "sim/network/tcp/tcp_state.h"
#include "sim/process.h"
#include "sim/result.h"
#include "sim/simulation.h"

namespace assize::sim::tcp {

/// The TCP stack of all hosts: the state of their connections, the handling of arriving packets,
/// and the calls of their processes. No function waits.
///
/// A host answers a packet of an unknown connection with a reset. A listening host
/// keeps no state until the client has confirmed, so that a lost answer leaves nothing
/// behind.
/// Source: RFC 9293, and Linux where the RFC leaves a choice. Departs: no TIME-WAIT,
/// and a closed end waits without a limit for the end of stream of the other side.
class Endpoints final : private PacketHandler {
public:
    Endpoints(Simulation& simulation, RuleSet& rules, LinkProfile usual);

    Links& links() { return links_; }
    /// Called when rules have changed.
    void look_again() { transport_.look_again(); }

    std::size_t connections() const { return tcp_states_.size(); }

    /// Starts connecting. Wakes the end's receivers when it is open or has an error.
    End& connect(const Incarnation& incarnation, Address to);
    /// Returns null if it is closed.
    End* find(EndKey key);
    bool has_room(const End& end) const;
    /// Requires: the end is open.
    MessageId send(End& end, std::vector<std::byte> frame);
    /// Returns the number of bytes that can be taken.
    std::size_t readable(const End& end) const;
    /// Wakes the end's receivers when so many bytes are readable. Until then the other side may
    /// send them even if its buffer is full.
    void want(End& end, std::size_t bytes);
    /// Returns at most so many bytes of the next frame. Requires: something is readable.
    std::vector<std::byte> take(End& end, std::size_t at_most);
    void end_sending(End& end);
    /// Called when connecting took too long.
    void time_out(End& end);
    /// Closes the end for its process; by a reset if it has unread bytes.
    void close(End& end);
    /// Aborts the connection for its process: the other side gets a reset.
    void abort(End& end);

    /// Fails: kPortInUse.
    Result<BacklogKey, NetworkError> listen(const Incarnation& incarnation, Port port,
                                            std::size_t capacity);
    Backlog* find(BacklogKey key) { return backlogs_.find(key); }
    /// Requires: a connection waits in it.
    End& accept(Backlog& backlog);
    void close(Backlog& backlog);

    void on_death(ProcessId process);
    void on_power_loss(HostId host);
    void on_address_change(HostId host);
    /// Returns how many connections were reset.
    std::size_t reset_between(const HostSet& some, const HostSet& others);

private:
    void on_arrival(TcpState& tcp_state, Side sender) noexcept override;
    void on_giving_up(TcpState& tcp_state, Side sender) noexcept override;
    void on_connect(TcpState& tcp_state);
    void on_syn_ack(TcpState& tcp_state);
    void on_handshake_ack(TcpState& tcp_state);
    void on_data(TcpState& tcp_state, Side sender);
    void on_end(TcpState& tcp_state, Side sender);
    void on_reset(TcpState& tcp_state, Side sender);
    void send_reset_for(TcpState& tcp_state, Side side);
    Backlog* listening_at(Address address);

    void wake_senders_to(const End& end);
    void reset(End& end, ResetCause cause);
    void reset_both(TcpState& tcp_state);
    void abort(End& end, ResetCause cause);
    void become_unknown(End& end, NetworkError error);
    void let_go(End& end);
    void forget_if_finished(End& end);
    void forget_if_over(TcpState& tcp_state);

    Address dedicated_port(HostId host);
    /// Emits an event, in the name of the process that holds the end if it still runs.
    template <Payload F>
    void state(const End& end, const F& event) {
        const Subject subject = end.tcp_state.subject();
        if (end.owner && end.owner->alive()) {
            end.owner->emit(event, {.changed = Changed::kYes, .subjects = {subject}});
        } else {
            simulation_.emit(event, {.changed = Changed::kYes, .subjects = {subject}});
        }
    }

    Simulation& simulation_;
    RuleSet& rules_;
    Links links_;
    Slab<TcpState> tcp_states_;
    Slab<Backlog> backlogs_;
    std::map<Address, BacklogKey> listening_;
    ProcessSockets sockets_;
    PacketTransport transport_;
    std::vector<std::uint16_t> ports_used_;  // By HostId: number of ports used, cyclic.
    std::uint64_t last_connection_ = 0;
    std::uint64_t last_message_ = 0;
};

}  // namespace assize::sim::tcp
