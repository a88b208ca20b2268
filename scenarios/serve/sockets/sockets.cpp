#include "scenarios/serve/sockets/sockets.h"

#include <fmt/format.h>
#include <sys/resource.h>

#include <algorithm>
#include <cstdint>

#include "sim/simulation.h"

namespace assize::scenarios::serve {

namespace {

constexpr std::size_t kBufferedBytesMax = std::size_t{256} << 20;
/// The maximum backlog of one connection. Further requests wait in the socket, which slows the
/// client down.
constexpr Backlog kBacklogMax{.requests = 8, .bytes = std::size_t{4} << 20};
constexpr int kAcceptsAtOnce = 32;
constexpr sim::Duration kHandshakeTimeout = sim::Duration::seconds(60);

std::size_t connections_allowed() {
    constexpr rlim_t kConnectionsMax = 1'000;
    rlimit files{};
    getrlimit(RLIMIT_NOFILE, &files);
    return std::min(kConnectionsMax, files.rlim_cur / 4 * 3);
}

/// Returns an explanation for the user, or null if the reason is unrelated to security.
const char* explanation_of(DropReason reason) {
    switch (reason) {
        case DropReason::kLargeBeforeLogin:
            return "a frame before the login is larger than sasl.server.max.receive.size";
        case DropReason::kUnexpectedTls: return "the client uses TLS, but the listener does not";
        case DropReason::kNotTls: return "the listener uses TLS, but the client does not";
        case DropReason::kHalfHandshake: return "the client did not finish its TLS handshake";
        case DropReason::kNoCertificate: return "ssl.client.auth requires a client certificate";
        case DropReason::kCertificateNotTrusted: return "the client's certificate is not trusted";
        case DropReason::kCertificateExpired: return "the client's certificate is not valid now";
        case DropReason::kRefusedByClient: return "the client refused the broker's certificate";
        case DropReason::kTlsFailed: return "TLS failed";
        default: return nullptr;
    }
}

}  // namespace

Sockets::Sockets(std::vector<os::ListeningPort> ports, SocketSecurity security,
                 std::function<std::uint8_t(int)> copy_at, ServiceRelay* relay)
    : ports_(std::move(ports)),
      security_(std::move(security)),
      copy_at_(std::move(copy_at)),
      relay_(relay),
      secrets_(std::move(security_.secrets), std::move(security_.users)),
      clients_max_(connections_allowed()) {
    security_.ports.resize(ports_.size());
}

void Sockets::wait(const Gateway& gateway, int other, sim::Duration timeout,
                   const RunClients& run_clients) {
    constexpr std::int64_t kNsPerSecond = 1'000'000'000;
    collect(gateway);
    const bool has_inputs = !inputs_.empty();
    std::vector<pollfd> polled;
    for (const auto& [id, client] : clients_) polled.push_back(client.socket.interest());
    for (const os::ListeningPort& port : ports_) polled.push_back({port.descriptor(), POLLIN, 0});
    if (relay_) relay_->add_interests(polled);
    std::int64_t ns = has_inputs ? 0 : std::max<std::int64_t>(timeout.nanoseconds(), 0);
    // This call does not watch `other`, which becomes readable at a moment of real time.
    if (run_clients) run_clients(polled, sim::Duration::nanoseconds(std::exchange(ns, 0)));
    polled.push_back({other, POLLIN, 0});
    const timespec limit{.tv_sec = ns / kNsPerSecond, .tv_nsec = ns % kNsPerSecond};
    const int ready = ppoll(polled.data(), polled.size(), &limit, nullptr);
    is_quiet_ = ready == 0 && !has_inputs && std::ranges::none_of(clients_, [](auto& each) {
                    return each.second.socket.has_frame();
                });
    if (ready <= 0) return;

    auto result = polled.begin();
    for (auto& [id, client] : clients_) client.socket.on_ready(result++->revents);
    if (!has_inputs) collect(gateway);
    for (std::size_t i = 0; i < ports_.size(); ++i) {
        if (result++->revents != 0) accept(static_cast<std::uint8_t>(i), gateway);
    }
    if (relay_)
        std::ranges::move(relay_->on_ready({result, polled.end()}, copy_at_),
                          back_inserter(inputs_));
    limit_memory(gateway);
}

void Sockets::accept(std::uint8_t port, const Gateway& gateway) {
    const ServedListener& listener = gateway.listeners()[port];
    const auto& [tls, bytes_before_login] = security_.ports[port];
    for (int i = 0; i < kAcceptsAtOnce; ++i) {
        auto socket = ports_[port].accept();
        if (!socket) return;
        const std::uint8_t copy = copy_at_(socket->get());
        Client client{{std::move(*socket), bytes_before_login.value_or(listener.request_bytes_max),
                       listener.broker ? Words::kRefused : Words::kAccepted, tls},
                      port,
                      std::nullopt,
                      std::nullopt,
                      copy};
        using Login = SecretFilter::Login;
        const Login login = bytes_before_login ? Login::kRequired : Login::kNone;
        if (listener.broker) client.filter.emplace(secrets_, login);
        if (tls) client.opens_by = gateway.simulation().now() + kHandshakeTimeout;
        clients_.try_emplace(++last_id_, std::move(client));
        if (!tls)
            inputs_.push_back(
                {.kind = Input::Kind::kOpen, .socket = last_id_, .detail = port, .copy = copy});
        if (clients_.size() <= clients_max_) continue;
        // Drop the oldest connection that has not sent a request or has not logged in. The search
        // always succeeds, because the new connection has not sent a request yet.
        const auto silent = std::ranges::find_if(clients_, [](const auto& each) {
            return !each.second.socket.has_received_frame() || each.second.needs_login();
        });
        drop(silent->first, DropReason::kTooManyConnections);
    }
}

void Sockets::collect(const Gateway& gateway) {
    for (auto next = clients_.begin(); next != clients_.end();) {
        const SocketId id = next->first;
        Client& client = next++->second;
        const ClientSocket& socket = client.socket;
        const auto& tls = socket.tls();
        if (client.opens_by && tls->is_established()) {
            client.opens_by.reset();
            const auto certificate = tls->client_certificate();
            inputs_.push_back({Input::Kind::kOpen, id, client.port,
                               certificate ? to_bytes(*certificate) : model::wire::Bytes()});
            inputs_.back().copy = client.copy;
        }
        if (socket.has_frame()) collect_frames(id, client, gateway);
        const bool is_late = client.opens_by && *client.opens_by < gateway.simulation().now();
        if (tls && tls->failure()) {
            drop(id, tls->failure()->reason, tls->failure()->detail);
        } else if (is_late ||
                   (client.opens_by && socket.has_ended() && socket.has_received_bytes())) {
            drop(id, DropReason::kHalfHandshake);
        } else if (socket.has_bad_size()) {
            drop(id, !tls && socket.has_tls_record() ? DropReason::kUnexpectedTls
                     : client.needs_login()          ? DropReason::kLargeBeforeLogin
                                                     : DropReason::kBadSize);
        } else if (socket.has_ended() && socket.has_half_frame()) {
            drop(id, DropReason::kHalfFrame);
        } else if (socket.has_ended()) {
            inputs_.push_back({Input::Kind::kClose, id});
            clients_.erase(id);
        }
    }
}

void Sockets::collect_frames(SocketId id, Client& client, const Gateway& gateway) {
    ClientSocket& socket = client.socket;
    Backlog backlog = gateway.backlog_of(id);
    const auto has_room = [&] {
        return !socket.has_unsent() && backlog.requests < kBacklogMax.requests &&
               backlog.bytes < kBacklogMax.bytes;
    };
    while (socket.has_frame() && !client.waits() && (socket.has_ended() || has_room())) {
        model::wire::Bytes frame = socket.take_frame();
        if (client.filter) frame = client.filter->on_request(frame);
        if (gateway.listeners()[client.port].is_simulated_zookeeper)
            frame = without_zookeeper_credentials(frame);
        backlog = {backlog.requests + 1, backlog.bytes + frame.size()};
        inputs_.push_back({.kind = Input::Kind::kFrame, .socket = id, .frame = std::move(frame)});
    }
}

void Sockets::limit_memory(const Gateway& gateway) {
    const auto buffered = [](const auto& each) { return each.second.socket.buffered(); };
    std::size_t total = gateway.backlog_bytes();
    for (const auto& each : clients_) total += buffered(each);
    while (total > kBufferedBytesMax && !clients_.empty()) {
        const auto largest = std::ranges::max_element(clients_, {}, buffered);
        if (buffered(*largest) == 0) return;
        total -= buffered(*largest);
        drop(largest->first, DropReason::kTooManyBytes);
    }
}

void Sockets::drop(SocketId socket, DropReason reason, const std::string& detail) {
    inputs_.push_back({Input::Kind::kDrop, socket, static_cast<std::uint8_t>(reason)});
    if (const char* why = explanation_of(reason)) {
        security_.on_rejected(
            fmt::format("connection ended: {}{}{}", why, detail.empty() ? "" : ": ", detail));
    }
    // Do not reset the connection after a TLS error, because the client could lose the TLS alert
    // that gives the reason.
    if (detail.empty()) clients_.at(socket).socket.reset_on_close();
    clients_.erase(socket);
}

void Sockets::deliver(Gateway& gateway) {
    for (std::size_t i = 0; i < ports_.size(); ++i) {
        if (gateway.listeners()[i].listens && !gateway.has_ended()) {
            ports_[i].listen();
        } else {
            ports_[i].reject();
        }
    }
    const std::vector<ServiceOutput> for_services = gateway.services().take_outputs();
    if (!for_services.empty()) is_quiet_ = false;
    if (relay_) relay_->deliver(for_services);
    for (Output& output : gateway.take_outputs()) {
        is_quiet_ = false;
        const auto found = clients_.find(output.socket);
        if (found == clients_.end()) continue;
        ClientSocket& client = found->second.socket;
        if (output.kind == Output::Kind::kBytes) {
            auto& filter = found->second.filter;
            client.send(filter ? filter->on_response(output.bytes) : std::move(output.bytes));
            if (!found->second.needs_login()) {
                const ServedListener& listener = gateway.listeners()[found->second.port];
                client.set_request_bytes_max(listener.request_bytes_max);
            }
            if (client.has_unsent()) limit_memory(gateway);
        } else if (output.kind == Output::Kind::kReset) {
            client.reset_on_close();
            clients_.erase(found);
        } else if (client.has_unsent()) {
            drop(output.socket, DropReason::kNotReading);
        } else if (client.has_half_frame()) {
            drop(output.socket, DropReason::kHalfFrame);
        } else {
            clients_.erase(found);
        }
    }
}

}  // namespace assize::scenarios::serve
