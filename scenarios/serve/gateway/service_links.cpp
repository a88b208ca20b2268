#include "scenarios/serve/gateway/service_links.h"

#include <algorithm>
#include <memory>
#include <span>

#include "model/events/app_process.h"
#include "scenarios/run/target/external_clients.h"
#include "sim/network/network.h"
#include "sim/numbers.h"
#include "sim/scope_exit.h"
#include "sim/simulation.h"
#include "sim/sync/task_group.h"

namespace assize::scenarios::serve {

namespace {

constexpr std::size_t kServiceFrameBytesMax = 1'024;

}  // namespace

void ServiceLinks::apply(const Input& input, sim::Process* client) {
    if (input.kind == Input::Kind::kServiceOpen) return open(input, client);
    Link* link = sim::lookup(links_, input.socket);
    if (!link || input.detail >= link->ends.size()) return;
    End& end = link->ends[input.detail];
    if (input.kind == Input::Kind::kServiceClose) {
        end.has_closed = true;
    } else {
        const std::string_view label = input.frame.text().substr(0, kServiceFrameBytesMax / 2);
        const std::size_t line_feed = label.find('\n');
        end.unsent.push_back({std::string(label.substr(0, line_feed)),
                              std::string(label.substr(line_feed + 1)), input.copy == kIsHttp});
    }
    end.changed.notify_all();
}

bool ServiceLinks::is_sending(std::uint8_t program) const {
    return std::ranges::any_of(links_, [program](const auto& each) {
        const End& end = each.second.ends.front();
        return each.second.program == program && end.is_running &&
               (!end.has_closed || !end.unsent.empty());
    });
}

void ServiceLinks::open(const Input& input, sim::Process* client) {
    const auto& app = world_.plan().app;
    if (!app || input.detail >= app->services.size() || links_.contains(input.socket)) return;
    if (!client || !client->alive())
        return outputs_.push_back({ServiceOutput::Kind::kClose, input.socket, LinkEnd::kClient});
    Link& link = links_[input.socket];
    link.socket = input.socket;
    link.program = input.copy;
    link.client = client->name();
    link.service = app->services[input.detail].process();
    link.at(LinkEnd::kClient).is_running = true;
    used_.insert(link.service);
    // The client can be killed before its fiber has started, so another process sees the end.
    const sim::FiberHandle of_client =
        client->spawn([this, &link](sim::Fiber& fiber) { connect(fiber, link); });
    world_.process(kExternalClients)
        .spawn([this, of_client, socket = link.socket](sim::Fiber& fiber) {
            fiber.join(of_client);
            close(socket, LinkEnd::kClient);
        });
}

/// The first frame tells the service which link the connection belongs to.
void ServiceLinks::connect(sim::Fiber& fiber, Link& link) {
    auto connection =
        world_.simulation().network().connect(fiber, {world_.host_id(link.service), kServicePort});
    const std::string number = std::to_string(link.socket);
    const auto bytes = std::as_bytes(std::span(number));
    if (connection && connection->send(fiber, {bytes.begin(), bytes.end()}))
        carry(fiber, link, LinkEnd::kClient, *connection);
}

void ServiceLinks::listen(sim::Fiber& fiber) {
    auto listener = world_.simulation().network().listen(fiber, kServicePort);
    sim::TaskGroup connections(fiber);
    while (listener) {
        auto accepted = listener->accept(fiber);
        if (!accepted) return;
        connections.spawn([this, connection = std::make_shared<sim::Connection>(std::move(
                                     *accepted))](sim::Fiber& task) { accept(task, *connection); });
    }
}

void ServiceLinks::accept(sim::Fiber& fiber, sim::Connection& connection) {
    const auto first = connection.receive(fiber, kServiceFrameBytesMax);
    if (!first) return;
    const auto socket = sim::parse_number<SocketId>(
        std::string_view(reinterpret_cast<const char*>(first->data()), first->size()));
    Link* link = socket ? sim::lookup(links_, *socket) : nullptr;
    if (!link || std::exchange(link->at(LinkEnd::kService).is_running, true)) return;
    const sim::ScopeExit at_end([&] { close(*socket, LinkEnd::kService); });
    outputs_.push_back({ServiceOutput::Kind::kConnect, *socket, LinkEnd::kService});
    carry(fiber, *link, LinkEnd::kService, connection);
}

/// Relays frames in both directions, until both have ended or the connection has failed.
void ServiceLinks::carry(sim::Fiber& fiber, Link& link, LinkEnd end, sim::Connection& connection) {
    sim::TaskGroup sending(fiber);
    sending.spawn([&](sim::Fiber& task) { send_all(task, link, end, connection); });
    auto frame = connection.receive(fiber, kServiceFrameBytesMax);
    for (; frame; frame = connection.receive(fiber, kServiceFrameBytesMax)) {
        if (end == LinkEnd::kClient) link.awaited.clear();
        outputs_.push_back({ServiceOutput::Kind::kDeliver, link.socket, end});
    }
    if (end == LinkEnd::kClient && !link.awaited.empty() && !link.at(end).has_closed) {
        fiber.incarnation().emit(model::ServiceConnectionLost{link.service, link.awaited},
                                 {.changed = sim::Changed::kYes});
    }
    if (frame.error() != sim::NetworkError::kEnd) return;
    outputs_.push_back({ServiceOutput::Kind::kHalfClose, link.socket, end});
    sending.wait(fiber);
}

void ServiceLinks::send_all(sim::Fiber& fiber, Link& link, LinkEnd end,
                            sim::Connection& connection) {
    for (End& own = link.at(end);; own.unsent.pop_front()) {
        own.changed.wait_until(fiber, sim::Deadline::never(),
                               [&] { return own.has_closed || !own.unsent.empty(); });
        if (own.unsent.empty()) return connection.shutdown_send();
        const Part& part = own.unsent.front();
        if (!part.command.empty() && link.at(LinkEnd::kClient).is_running && !link.is_answered)
            announce(fiber, link, end, part);
        if (!link.is_answered && !connection.send(fiber, service_frame(part.command))) return;
    }
}

/// Emits the event of a message, and lets the faults answer in the place of the service.
void ServiceLinks::announce(sim::Fiber& fiber, Link& link, LinkEnd end, const Part& part) {
    const bool is_request = end == LinkEnd::kClient;
    const auto side = is_request ? model::MessageSide::kRequest : model::MessageSide::kResponse;
    if (is_request) link.awaited = part.text;
    if (part.is_http && http_services_.insert(link.service).second)
        fiber.incarnation().emit(model::HttpServiceFound{link.service},
                                 {.changed = sim::Changed::kNo});
    fiber.incarnation().emit(
        model::ServiceMessage{link.client, link.service, side, part.command, part.text},
        {.changed = sim::Changed::kNo});
    fiber.sleep(sim::Duration::nanoseconds(1));  // A fault may start at this event.
    if (!part.is_http) return;
    const HttpMessage message{world_.host_id(is_request ? link.client : link.service),
                              world_.host_id(is_request ? link.service : link.client), side,
                              part.command};
    for (const auto& rule : status_rules_) {
        const std::optional<std::int32_t> status = (*rule)(message);
        if (!status) continue;
        fiber.incarnation().emit(
            model::StatusInvented{link.client, link.service, part.text, *status, !is_request},
            {.changed = sim::Changed::kYes});
        link.is_answered = true;
        link.awaited.clear();
        outputs_.push_back({ServiceOutput::Kind::kAnswer, link.socket, LinkEnd::kClient, *status});
        return;
    }
}

void ServiceLinks::close(SocketId socket, LinkEnd end) {
    outputs_.push_back({ServiceOutput::Kind::kClose, socket, end});
    Link& link = links_.at(socket);
    link.at(end).is_running = false;
    if (std::ranges::none_of(link.ends, &End::is_running)) links_.erase(socket);
}

}  // namespace assize::scenarios::serve
