#include "scenarios/serve/sockets/service_relay.h"

#include <fmt/format.h>
#include <re2/re2.h>
#include <sys/socket.h>

#include <algorithm>
#include <cerrno>

#include "sim/containers.h"

namespace assize::scenarios::serve {

namespace {

/// A sender must wait while so many of its bytes are on their way.
constexpr std::size_t kRelayedBytesMax = std::size_t{4} << 20;

}  // namespace

void ServiceRelay::add(std::uint8_t service, Port port) {
    ports_.emplace(service, std::move(port)).first->second.offered.reject();
}

void ServiceRelay::set_open(std::uint8_t service, bool is_open) {
    if (Port* port = sim::lookup(ports_, service))
        is_open ? port->offered.listen() : port->offered.reject();
}

void ServiceRelay::add_interests(std::vector<pollfd>& polled) const {
    for (const auto& [socket, link] : links_) {
        for (const std::size_t side : {0U, 1U}) {
            const End& own = link.ends[side];
            const End& other = link.ends[1 - side];
            const bool reads =
                !own.has_closed && other.held_bytes + other.unwritten.size() < kRelayedBytesMax;
            const int events = (reads ? POLLIN : 0) | (own.unwritten.empty() ? 0 : POLLOUT);
            // Without this, poll() would report a hang-up again and again.
            polled.push_back({events == 0 ? -1 : own.socket.get(), static_cast<short>(events), 0});
        }
    }
    for (const auto& [service, port] : ports_)
        polled.push_back({port.offered.descriptor(), POLLIN, 0});
}

std::vector<Input> ServiceRelay::on_ready(std::span<const pollfd> polled,
                                          const std::function<std::uint8_t(int)>& copy_at) {
    std::vector<Input> inputs;
    auto result = polled.begin();
    for (auto& [socket, link] : links_) {
        for (const LinkEnd side : {LinkEnd::kClient, LinkEnd::kService}) {
            const pollfd& own = *result++;
            if (own.revents == 0) continue;
            link.ends[static_cast<std::size_t>(side)].flush();
            if ((own.events & POLLIN) != 0) receive(socket, link, side, inputs);
        }
    }
    for (const auto& [service, port] : ports_) {
        if (result++->revents != 0) accept(service, copy_at, inputs);
    }
    remove_finished();
    return inputs;
}

void ServiceRelay::accept(std::uint8_t service, const std::function<std::uint8_t(int)>& copy_at,
                          std::vector<Input>& inputs) {
    Port& port = ports_.at(service);
    auto socket = port.offered.accept();
    const std::uint8_t program = socket ? copy_at(socket->get()) : 0;
    if (program == 0) return;
    reached_.insert(service);
    Link& link =
        links_.emplace(++last_id_, Link{&port, ServiceCommands(port.protocol), is_task(program)})
            .first->second;
    link.ends.front().socket = std::move(*socket);
    if (link.is_direct) {
        link.ends.back().socket = os::begin_connecting(port.address, port.port);
    } else {
        inputs.push_back({.kind = Input::Kind::kServiceOpen,
                          .socket = last_id_,
                          .detail = service,
                          .copy = program});
    }
}

void ServiceRelay::receive(SocketId socket, Link& link, LinkEnd from, std::vector<Input>& inputs) {
    const auto side = static_cast<std::uint8_t>(from);
    End& own = link.ends[side];
    End& other = link.ends[1U - side];
    std::array<char, 64 * 1024> buffer;
    const ssize_t count = recv(own.socket.get(), buffer.data(), buffer.size(), 0);
    if (count < 0 && (errno == EAGAIN || errno == EINTR)) return;
    own.has_closed = count <= 0;
    const std::string_view bytes(buffer.data(),
                                 own.has_closed ? 0 : static_cast<std::size_t>(count));
    if (link.is_direct) {
        static const RE2 kVolatileSql(
            R"((?i)set\s+global|@@global|alter\s+system|unlogged|engine\W+(memory|heap))",
            RE2::Latin1);
        if (from == LinkEnd::kClient &&
            RE2::PartialMatch({bytes.data(), bytes.size()}, kVolatileSql))
            has_seen_volatile_sql_ = true;
        other.unwritten += bytes;
        if (own.has_closed) other.then = End::Then::kHalfClose;
        return other.flush();
    }
    if (own.has_closed) return inputs.push_back({Input::Kind::kServiceClose, socket, side});
    if (link.is_answered) return;
    other.held.emplace_back(bytes);
    other.held_bytes += bytes.size();
    const ServiceCommand named = from == LinkEnd::kClient ? link.commands.on_request(bytes)
                                                          : link.commands.on_response(bytes);
    const std::string label = named.command + "\n" + named.text;
    inputs.push_back({.kind = Input::Kind::kServiceMessage,
                      .socket = socket,
                      .detail = side,
                      .frame = model::wire::Bytes::copy_of(std::as_bytes(std::span(label))),
                      .copy = named.is_http ? kIsHttp : std::uint8_t{0}});
}

void ServiceRelay::deliver(const std::vector<ServiceOutput>& outputs) {
    using enum ServiceOutput::Kind;
    for (const ServiceOutput& output : outputs) {
        Link* link = sim::lookup(links_, output.socket);
        if (!link) continue;
        End& end = link->ends[static_cast<std::size_t>(output.end)];
        if (output.kind == kConnect)
            end.socket = os::begin_connecting(link->port->address, link->port->port);
        if (output.kind == kHalfClose) end.then = End::Then::kHalfClose;
        if (output.kind == kClose) end.then = End::Then::kClose;
        if (output.kind == kAnswer) answer(*link, output.status);
        if (output.kind == kDeliver && !end.held.empty()) {
            end.unwritten += end.held.front();
            end.held_bytes -= end.held.front().size();
            end.held.pop_front();
        }
        end.flush();
    }
    if (!outputs.empty()) remove_finished();
}

/// The response ends the connection, so the relay need not know where a body ends.
void ServiceRelay::answer(Link& link, std::int32_t status) {
    link.is_answered = true;
    for (End& each : link.ends) {
        each.held.clear();
        each.held_bytes = 0;
    }
    End& client = link.ends.front();
    client.unwritten += fmt::format(
        "HTTP/1.1 {} Injected Fault\r\nContent-Length: 0\r\nConnection: close\r\n\r\n", status);
    client.then = End::Then::kHalfClose;
}

void ServiceRelay::End::flush() {
    while (!unwritten.empty()) {
        const ssize_t count = send(socket.get(), unwritten.data(), unwritten.size(), MSG_NOSIGNAL);
        if (count < 0 && (errno == EAGAIN || errno == EINTR)) return;
        // After an error, the next read finds the end of the connection.
        unwritten.erase(0, count < 0 ? unwritten.size() : static_cast<std::size_t>(count));
    }
    if (then == Then::kHalfClose) shutdown(socket.get(), SHUT_WR);
    if (then == Then::kClose) socket = os::OwnedDescriptor();
}

void ServiceRelay::remove_finished() {
    std::erase_if(links_, [](const auto& each) {
        return std::ranges::all_of(each.second.ends, [&](const End& end) {
            return end.socket.get() < 0 ||
                   (each.second.is_direct && end.has_closed && end.unwritten.empty());
        });
    });
}

}  // namespace assize::scenarios::serve
