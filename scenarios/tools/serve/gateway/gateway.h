#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "scenarios/target/world.h"
#include "scenarios/tools/serve/gateway/session_inputs.h"
#include "scenarios/tools/serve/recorder/recorder.h"
#include "scenarios/tools/serve/recorder/rejected_requests.h"
#include "sim/network/connection.h"

namespace assize::scenarios::serve {

/// A listener for real clients: of a simulated broker, or of a ZooKeeper server.
struct ServedListener {
    std::optional<model::BrokerId> broker;  // None for ZooKeeper.
    sim::Address address;
    std::size_t request_bytes_max;  // socket.request.max.bytes, or jute.maxbuffer
    /// With TLS: the issuers that the broker trusts. They stand for those of real TLS.
    std::optional<std::vector<std::string>> tls_issuers = std::nullopt;
    bool listens = true;
};

/// An action of the simulation towards a real client.
struct Output {
    enum class Kind : std::uint8_t { kBytes, kClose, kReset };
    Kind kind;
    SocketId socket;
    model::wire::Bytes bytes = {};
};

/// The requests of a connection that are not yet sent or not yet answered.
struct Backlog {
    std::size_t requests = 0;
    std::size_t bytes = 0;
};

/// The simulated connections of real clients, one for each socket. It knows neither sockets nor
/// real time: equal inputs at equal instants give equal traces.
class Gateway final : public sim::TraceSubscriber {
public:
    /// Requires: this object and `recorder` outlive the simulation; `world` outlives its last run.
    Gateway(const World& world, sim::Process& process, std::vector<ServedListener> listeners,
            Recorder& recorder);

    /// Applies an input now, outside of all fibers. Ignores one for a connection that has ended.
    void apply(const Input& input);
    /// Sets the function that applies the inputs about faults and the application.
    void on_command(std::function<void(const Input&)> obey) { obey_ = std::move(obey); }
    /// Returns the outputs since the last call.
    std::vector<Output> take_outputs() { return std::exchange(outputs_, {}); }

    sim::Simulation& simulation() const { return process_.simulation(); }
    const std::vector<ServedListener>& listeners() const { return listeners_; }
    bool has_ended() const { return ended_; }
    bool has_connections_of(std::uint8_t copy) const;
    Backlog backlog_of(SocketId socket) const;
    /// Returns the bytes of all backlogs, also of connections that their clients have closed.
    std::size_t backlog_bytes() const;
    /// Returns the number of requests so far, and of connections that were dropped.
    std::int64_t requests() const { return requests_; }
    std::int64_t dropped() const { return dropped_; }
    const RejectedRequests& rejected() const { return rejected_; }

    void on_event(const sim::Event& event) override;
    bool takes_run(const sim::Event&) override { return true; }

private:
    struct Request {
        Exchange exchange;
        std::size_t size;
        std::vector<std::byte> frame;  // Empty once it is sent.
    };
    struct Link {
        SocketId socket = 0;
        std::uint8_t copy = 0;  // See Input.
        const ServedListener* listener = nullptr;
        model::security::Credentials credentials;
        std::deque<std::shared_ptr<Request>> unsent;
        std::deque<std::shared_ptr<Request>> unanswered;  // Sent or not.
        std::shared_ptr<Request> last_sent;  // It may have no response, or the client may be gone.
        std::optional<sim::Address> source;  // Of the simulated connection.
        Backlog backlog;
        bool is_closed = false;  // For the client.
        sim::Condition changed;

        void release(const Request& request) {
            backlog = {backlog.requests - 1, backlog.bytes - request.size};
        }
    };

    void note_refusal(const model::RequestRefused& refusal, sim::EventId event);
    void open(const Input& input);
    void enqueue(Link& link, const model::wire::Bytes& frame);
    void drop(SocketId socket, DropReason reason);
    void close(Link& link, Output::Kind how);
    void own(sim::Fiber& fiber, Link& link);
    sim::NetworkError carry(sim::Fiber& fiber, Link& link);
    void send_all(sim::Fiber& fiber, Link& link, sim::Connection& connection);
    /// Lets the faults begin that wait for this message of a copy.
    void announce(sim::Fiber& fiber, const Link& link, const Exchange& exchange,
                  model::MessageSide side);
    void pass_on(Link& link, model::wire::Bytes frame, std::optional<sim::MessageId> message);

    const World& world_;
    sim::Process& process_;
    std::vector<ServedListener> listeners_;
    Recorder& recorder_;
    std::map<SocketId, Link> links_;  // Each is removed by a fiber of process_.
    std::function<void(const Input&)> obey_ = [](const Input&) {};
    std::vector<Output> outputs_;
    RejectedRequests rejected_;
    std::int64_t requests_ = 0;
    std::int64_t dropped_ = 0;
    bool ended_ = false;
};

}  // namespace assize::scenarios::serve
