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

#include "checkers/app/rejected_requests.h"
#include "scenarios/run/target/world.h"
#include "scenarios/serve/gateway/service_links.h"
#include "scenarios/serve/gateway/session_inputs.h"
#include "scenarios/serve/recorder/recorder.h"
#include "sim/network/connection.h"

namespace assize::scenarios::serve {

/// A listener for real clients. It belongs to a simulated broker or to a simulated ZooKeeper
/// server.
struct ServedListener {
    /// The broker's id, or std::nullopt for a ZooKeeper server.
    std::optional<model::BrokerId> broker;
    sim::Address address;
    std::size_t request_bytes_max;  // socket.request.max.bytes, or jute.maxbuffer for ZooKeeper.
    /// The certificate issuers that the simulated broker trusts, or std::nullopt if the listener
    /// does not use TLS. The real TLS handshake has already verified a client's certificate. The
    /// gateway therefore sets its issuer to the first of these issuers, so that the simulated
    /// broker trusts it too.
    std::optional<std::vector<std::string>> tls_issuers = std::nullopt;
    bool listens = true;
    bool is_simulated_zookeeper = false;
};

/// An action to perform on a real client's socket: send bytes, close it, or reset it.
struct Output {
    enum class Kind : std::uint8_t { kBytes, kClose, kReset };
    Kind kind;
    SocketId socket;
    model::wire::Bytes bytes = {};
};

/// The requests of a connection that have not been sent yet or are waiting for a response.
struct Backlog {
    std::size_t requests = 0;
    std::size_t bytes = 0;
};

/// Connects real clients to the simulated network, with one simulated connection for each socket.
/// The gateway uses neither sockets nor real time, so the same inputs at the same virtual times
/// produce the same trace.
class Gateway final : public sim::TraceSubscriber {
public:
    /// Requires: this object and `recorder` outlive the simulation. `world` stays valid as long as
    /// the simulation runs.
    Gateway(const World& world, sim::Process& process, std::vector<ServedListener> listeners,
            Recorder& recorder);

    /// Applies an input at the current time. An input for a connection that has ended is ignored.
    /// Requires: the caller is not a fiber.
    void apply(const Input& input);
    /// Sets the function that handles inputs that concern faults or the application.
    void on_command(std::function<void(const Input&)> obey) { obey_ = std::move(obey); }
    /// Returns the outputs since the last call.
    std::vector<Output> take_outputs() { return std::exchange(outputs_, {}); }

    ServiceLinks& services() { return services_; }
    sim::Simulation& simulation() const { return process_.simulation(); }
    /// Runs the simulation until `limit`, together with the real nodes if there are any.
    void advance(sim::Instant limit) const { world_.cluster().advance(limit); }
    const std::vector<ServedListener>& listeners() const { return listeners_; }
    bool has_ended() const { return ended_; }
    bool has_connections_of(std::uint8_t copy) const;
    Backlog backlog_of(SocketId socket) const;
    /// Returns the total size of all backlogs, including connections that the client has closed.
    std::size_t backlog_bytes() const;
    /// These methods return the number of requests and of dropped connections so far. The requests
    /// of the services and of the scenario's setup do not count, because they precede the
    /// application. Without copies, the requests of the services count during the test.
    std::int64_t requests() const { return requests_; }
    std::int64_t dropped() const { return dropped_; }
    const checkers::app::RejectedRequests& rejected() const { return rejected_; }

    void on_event(const sim::Event& event) override;
    bool takes_run(const sim::Event&) override { return true; }

private:
    struct Request {
        Exchange exchange;
        std::size_t size;
        std::vector<std::byte> frame;  // The request's bytes. They are released after sending.
        std::optional<std::string> missing_feature = {};  // See feature_missing_with_zookeeper().
    };
    struct Link {
        SocketId socket = 0;
        std::uint8_t copy = 0;  // The number of the application instance. See Input::copy.
        bool counts = true;     // See requests().
        const ServedListener* listener = nullptr;
        model::security::Credentials credentials;
        std::deque<std::shared_ptr<Request>> unsent;
        /// The requests that still need a response, including unsent requests.
        std::deque<std::shared_ptr<Request>> unanswered;
        /// The request that was sent last. It is not in `unanswered` if it needs no response, or if
        /// the client has disconnected.
        std::shared_ptr<Request> last_sent;
        std::optional<sim::Address> source;  // The local address of the simulated connection.
        Backlog backlog;
        bool is_closed = false;  // True once the connection to the real client is closed.
        sim::Condition changed;

        void release(const Request& request) {
            backlog = {backlog.requests - 1, backlog.bytes - request.size};
        }
    };

    void note_rejection(const model::RequestRejected& rejection, sim::EventId event);
    /// Returns the simulated process of a copy or a service, or null.
    sim::Process* process_of(std::uint8_t program) const;
    void open(const Input& input);
    void enqueue(Link& link, const model::wire::Bytes& frame);
    void drop(SocketId socket, DropReason reason);
    void close(Link& link, Output::Kind how);
    void own(sim::Fiber& fiber, Link& link);
    sim::NetworkError carry(sim::Fiber& fiber, Link& link);
    void send_all(sim::Fiber& fiber, Link& link, sim::Connection& connection);
    /// Emits an event for a request or response of an application instance, so that a fault that
    /// waits for this message can start. `response` is null for a request.
    void announce(sim::Fiber& fiber, const Link& link, const Exchange& exchange,
                  const model::wire::Bytes* response);
    void pass_on(Link& link, model::wire::Bytes frame, std::optional<sim::MessageId> message);

    const World& world_;
    sim::Process& process_;
    std::vector<ServedListener> listeners_;
    Recorder& recorder_;
    std::map<SocketId, Link> links_;  // A fiber of process_ removes each link when it ends.
    ServiceLinks services_{world_};
    std::function<void(const Input&)> obey_ = [](const Input&) {};
    std::vector<Output> outputs_;
    checkers::app::RejectedRequests rejected_;
    std::int64_t requests_ = 0;
    std::int64_t dropped_ = 0;
    bool counts_services_ = false;  // True during the test of an application without copies.
    bool ended_ = false;
};

}  // namespace assize::scenarios::serve
