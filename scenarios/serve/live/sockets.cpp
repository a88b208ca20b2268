#include "scenarios/serve/live/sockets.h"

#include <sys/resource.h>

#include <algorithm>
#include <cstdint>

namespace assize::scenarios::serve {

namespace {

constexpr std::size_t kBufferedBytesMax = std::size_t{256} << 20;
/// Further requests of a connection wait in its socket, which slows the client down.
constexpr Backlog kBacklogMax{.requests = 8, .bytes = std::size_t{4} << 20};
constexpr int kAcceptsAtOnce = 32;

std::size_t connections_allowed() {
    constexpr rlim_t kConnectionsMax = 1'000;
    rlimit files{};
    getrlimit(RLIMIT_NOFILE, &files);
    return std::min(kConnectionsMax, files.rlim_cur / 4 * 3);
}

}  // namespace

Sockets::Sockets(std::vector<ListeningPort> ports)
    : ports_(std::move(ports)), clients_max_(connections_allowed()) {}

void Sockets::wait(const Gateway& gateway, sim::Duration timeout) {
    constexpr std::int64_t kNsPerSecond = 1'000'000'000;
    collect(gateway);
    const bool has_inputs = !inputs_.empty();
    std::vector<pollfd> polled;
    for (const auto& [id, client] : clients_) polled.push_back(client.interest());
    for (const ListeningPort& port : ports_) polled.push_back({port.descriptor(), POLLIN, 0});
    const std::int64_t ns = has_inputs ? 0 : std::max<std::int64_t>(timeout.nanoseconds(), 0);
    const timespec limit{.tv_sec = ns / kNsPerSecond, .tv_nsec = ns % kNsPerSecond};
    if (ppoll(polled.data(), polled.size(), &limit, nullptr) <= 0) return;

    auto result = polled.begin();
    for (auto& [id, client] : clients_) client.on_ready(result++->revents);
    if (!has_inputs) collect(gateway);
    for (std::size_t i = 0; i < ports_.size(); ++i) {
        if (result++->revents != 0) accept(i, gateway.listeners()[i]);
    }
    limit_memory(gateway);
}

void Sockets::accept(std::size_t index, const ServedListener& listener) {
    for (int i = 0; i < kAcceptsAtOnce; ++i) {
        auto socket = ports_[index].accept();
        if (!socket) return;
        clients_.try_emplace(++last_id_, std::move(*socket), listener.request_bytes_max,
                             listener.broker ? Words::kRefused : Words::kAccepted);
        inputs_.push_back({Input::Kind::kOpen, last_id_, static_cast<std::uint8_t>(index)});
        if (clients_.size() <= clients_max_) continue;
        // The oldest connection without a request makes room: at the latest the new one.
        const auto silent = std::ranges::find_if(
            clients_, [](const auto& each) { return !each.second.has_received_frame(); });
        drop(silent->first, DropReason::kTooManyConnections);
    }
}

void Sockets::collect(const Gateway& gateway) {
    for (auto next = clients_.begin(); next != clients_.end();) {
        const SocketId id = next->first;
        ClientSocket& client = next++->second;
        Backlog backlog = client.has_frame() ? gateway.backlog_of(id) : Backlog();
        const auto has_room = [&] {
            return !client.has_unsent() && backlog.requests < kBacklogMax.requests &&
                   backlog.bytes < kBacklogMax.bytes;
        };
        while (client.has_frame() && (client.has_ended() || has_room())) {
            inputs_.push_back(
                {.kind = Input::Kind::kFrame, .socket = id, .frame = client.take_frame()});
            backlog = {backlog.requests + 1, backlog.bytes + inputs_.back().frame.size()};
        }
        if (client.has_bad_size()) {
            drop(id, DropReason::kBadSize);
        } else if (client.has_ended() && client.has_half_frame()) {
            drop(id, DropReason::kHalfFrame);
        } else if (client.has_ended()) {
            inputs_.push_back({Input::Kind::kClose, id});
            clients_.erase(id);
        }
    }
}

void Sockets::limit_memory(const Gateway& gateway) {
    std::size_t total = gateway.backlog_bytes();
    for (const auto& [id, client] : clients_) total += client.buffered();
    while (total > kBufferedBytesMax && !clients_.empty()) {
        const auto largest = std::ranges::max_element(
            clients_, {}, [](const auto& each) { return each.second.buffered(); });
        if (largest->second.buffered() == 0) return;
        total -= largest->second.buffered();
        drop(largest->first, DropReason::kTooManyBytes);
    }
}

void Sockets::drop(SocketId socket, DropReason reason) {
    inputs_.push_back({Input::Kind::kDrop, socket, static_cast<std::uint8_t>(reason)});
    clients_.at(socket).reset_on_close();
    clients_.erase(socket);
}

void Sockets::deliver(Gateway& gateway) {
    for (std::size_t i = 0; i < ports_.size(); ++i) {
        if (gateway.listeners()[i].listens && !gateway.has_ended()) {
            ports_[i].listen();
        } else {
            ports_[i].refuse();
        }
    }
    for (Output& output : gateway.take_outputs()) {
        const auto found = clients_.find(output.socket);
        if (found == clients_.end()) continue;
        ClientSocket& client = found->second;
        if (output.kind == Output::Kind::kBytes) {
            client.send(std::move(output.bytes));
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
