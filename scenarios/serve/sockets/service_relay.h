#pragma once

#include <poll.h>

#include <array>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <set>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "scenarios/serve/gateway/service_links.h"
#include "scenarios/serve/sockets/service_commands.h"
#include "sim/native/os/listening_port.h"

namespace assize::scenarios::serve {

/// The real ports at which programs reach the services. It holds the bytes of a connection until
/// their frame has crossed the simulated network (see ServiceLinks). The connections of tasks
/// bypass the simulation. Programs that Assize has not started are turned away. No method blocks.
class ServiceRelay {
public:
    struct Port {
        os::ListeningPort offered;
        /// The place at which the real service listens. See os::connect_socket().
        std::string address;
        std::uint16_t port;
        ServiceProtocol protocol;
    };
    /// The port refuses connections until set_open() is called.
    void add(std::uint8_t service, Port port);
    /// Does nothing for a service without a port.
    void set_open(std::uint8_t service, bool is_open);

    /// Appends the events to poll for. on_ready() takes the same entries with their results.
    void add_interests(std::vector<pollfd>& polled) const;
    /// Reads, writes and accepts, and returns the inputs. See CommandRunner::copy_at().
    std::vector<Input> on_ready(std::span<const pollfd> polled,
                                const std::function<std::uint8_t(int)>& copy_at);
    void deliver(const std::vector<ServiceOutput>& outputs);
    bool was_reached(std::uint8_t service) const { return reached_.contains(service); }
    /// Returns true if a task may have created a state that a restart of its database would change.
    bool has_seen_volatile_sql() const { return has_seen_volatile_sql_; }
    void close_all() { links_.clear(); }

private:
    struct End {
        os::OwnedDescriptor socket = {};
        std::deque<std::string> held = {};  // The bytes for this end that are still in the network.
        std::size_t held_bytes = 0;
        std::string unwritten = {};
        bool has_closed = false;  // True once the program has closed its socket.
        /// The action on the socket as soon as `unwritten` is empty.
        enum class Then : std::uint8_t { kNothing, kHalfClose, kClose } then = Then::kNothing;

        void flush();
    };
    struct Link {
        const Port* port;
        ServiceCommands commands;
        bool is_direct;
        std::array<End, 2> ends = {};  // Indexed by LinkEnd.
        bool is_answered = false;      // See ServiceOutput::Kind::kAnswer.
    };

    void accept(std::uint8_t service, const std::function<std::uint8_t(int)>& copy_at,
                std::vector<Input>& inputs);
    void receive(SocketId socket, Link& link, LinkEnd from, std::vector<Input>& inputs);
    static void answer(Link& link, std::int32_t status);
    void remove_finished();

    std::map<std::uint8_t, Port> ports_;  // By the index of the service.
    std::map<SocketId, Link> links_;
    std::set<std::uint8_t> reached_;  // The services to which a program has connected.
    bool has_seen_volatile_sql_ = false;
    SocketId last_id_ = 0;
};

}  // namespace assize::scenarios::serve
