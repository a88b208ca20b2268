#pragma once

#include <array>
#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "scenarios/run/target/service_frames.h"
#include "scenarios/run/target/world.h"
#include "scenarios/serve/gateway/session_inputs.h"
#include "sim/network/connection.h"
#include "sim/sync/condition.h"

namespace assize::scenarios::serve {

/// An action on one of the two real sockets of a connection to a service.
struct ServiceOutput {
    enum class Kind : std::uint8_t {
        kConnect,    // Open the socket to the real service.
        kDeliver,    // Write the next bytes that the other end has sent.
        kHalfClose,  // The other end will send nothing more.
        kClose,
        kAnswer,  // Write a response with `status`, and discard all further bytes of both ends.
    };
    Kind kind;
    SocketId socket;
    LinkEnd end;
    std::int32_t status = 0;
};

/// Carries the connections between the application and its services through the simulated network,
/// so that its faults apply to them. The bytes wait in a ServiceRelay, and only a frame with the
/// name of their command travels here. A recording therefore has no data of a service.
class ServiceLinks {
public:
    /// Requires: This object outlives the simulation, and `world` is valid while it runs.
    explicit ServiceLinks(const World& world) : world_(world) {}

    /// Applies an input of the kind kServiceOpen, kServiceMessage or kServiceClose. `client` is the
    /// process of Input::copy, or null. An input for a connection that has ended is ignored.
    void apply(const Input& input, sim::Process* client);
    /// Accepts connections forever. The simulated process of each service must call it.
    void listen(sim::Fiber& fiber);
    std::vector<ServiceOutput> take_outputs() { return std::exchange(outputs_, {}); }

    /// See ExternalClients::status_rules().
    std::vector<std::shared_ptr<const StatusRule>>& status_rules() { return status_rules_; }

    /// Returns true if the program has a connection whose last bytes have not been sent.
    bool is_sending(std::uint8_t program) const;
    /// Returns true if a program has connected to the process of a service.
    bool was_used(const std::string& service) const { return used_.contains(service); }

private:
    /// Bytes that were read at once. The texts are empty if they do not start a message.
    struct Part {
        std::string command;
        std::string text;
        bool is_http;
    };
    struct End {
        std::deque<Part> unsent = {};
        bool has_closed = false;  // True once the real program has closed its socket.
        bool is_running = false;  // True while a fiber carries this end.
        sim::Condition changed = {};
    };
    struct Link {
        SocketId socket = 0;
        std::uint8_t program = 0;
        std::string client;
        std::string service;
        std::array<End, 2> ends;
        std::string awaited;       // The text of the request whose response has not arrived.
        bool is_answered = false;  // True once a fault has answered for the service.

        End& at(LinkEnd end) { return ends[static_cast<std::size_t>(end)]; }
    };

    void open(const Input& input, sim::Process* client);
    void connect(sim::Fiber& fiber, Link& link);
    void accept(sim::Fiber& fiber, sim::Connection& connection);
    void carry(sim::Fiber& fiber, Link& link, LinkEnd end, sim::Connection& connection);
    void send_all(sim::Fiber& fiber, Link& link, LinkEnd end, sim::Connection& connection);
    void announce(sim::Fiber& fiber, Link& link, LinkEnd end, const Part& part);
    void close(SocketId socket, LinkEnd end);

    const World& world_;
    std::map<SocketId, Link> links_;  // A link is removed when neither of its ends is running.
    std::set<std::string> used_;
    std::set<std::string> http_services_;
    std::vector<std::shared_ptr<const StatusRule>> status_rules_;
    std::vector<ServiceOutput> outputs_;
};

}  // namespace assize::scenarios::serve
