#include "scenarios/serve/gateway/gateway.h"

#include <algorithm>
#include <limits>

#include "model/events/app_process.h"
#include "model/events/security.h"
#include "model/rpc/message_events.h"
#include "model/rpc/tls.h"
#include "model/zookeeper/jute.h"
#include "scenarios/kafka/traffic/frames.h"
#include "scenarios/serve/app/record_identity.h"
#include "scenarios/serve/recorder/missing_features.h"
#include "sim/network/events.h"
#include "sim/network/network.h"
#include "sim/simulation.h"
#include "sim/sync/task_group.h"

namespace assize::scenarios::serve {

namespace {

/// After a client has closed a connection, its last requests get this much time to reach the
/// broker.
constexpr sim::Duration kLinger = sim::Duration::seconds(10);
/// The maximum number of connections, including closed connections that still linger.
constexpr std::size_t kLinksMax = 4'096;

checkers::app::RejectedRequests::Header rejected_header(const model::wire::RequestHeader& header) {
    const std::string client = header.client_id.value_or("");
    return {client, printable_identity(client), real::api_of(header), header.api_version};
}

model::rpc::Message message_of(const model::wire::RequestHeader& header, model::MessageSide side,
                               const ServedListener& listener, std::size_t bytes) {
    return {.api = header.api_key,
            .side = side,
            .peer = listener.address.host,
            .correlation_id = header.correlation_id,
            .bytes = bytes};
}

/// Converts a failure of real TLS to the matching LoginFailure, so that the reports can suggest a
/// fix. Returns std::nullopt for any other reason.
std::optional<model::LoginFailure> login_failure_of(DropReason reason) {
    using enum model::LoginFailure;
    switch (reason) {
        case DropReason::kUnexpectedTls:
        case DropReason::kNotTls: return kWrongProtocol;
        case DropReason::kNoCertificate: return kNoCertificate;
        case DropReason::kRefusedByClient:
        case DropReason::kCertificateNotTrusted: return kCertificateNotTrusted;
        case DropReason::kCertificateExpired: return kCertificateExpired;
        default: return std::nullopt;
    }
}

}  // namespace

Gateway::Gateway(const World& world, sim::Process& process, std::vector<ServedListener> listeners,
                 Recorder& recorder)
    : world_(world), process_(process), listeners_(std::move(listeners)), recorder_(recorder) {
    simulation().trace().subscribe(*this);
}

void Gateway::on_event(const sim::Event& event) {
    if (const auto* rejection = event.as<model::RequestRejected>())
        return note_rejection(*rejection, event.id);
    const auto* opened = event.as<sim::ListenerOpened>();
    const auto* closed = event.as<sim::ListenerClosed>();
    if (!opened && !closed) return;
    const sim::Address address = opened ? sim::Address{opened->host, opened->port}
                                        : sim::Address{closed->host, closed->port};
    const auto listener = std::ranges::find(listeners_, address, &ServedListener::address);
    if (listener != listeners_.end()) listener->listens = opened != nullptr;
}

void Gateway::note_rejection(const model::RequestRejected& rejection, sim::EventId event) {
    const auto is_about = [&](const std::shared_ptr<Request>& request) {
        const auto& header = request->exchange.header;
        return header && rejected_.on_rejected(rejected_header(*header), rejection, event);
    };
    for (const auto& [socket, link] : links_) {
        if (!link.last_sent || link.source != sim::Address{rejection.peer, rejection.peer_port})
            continue;
        if (std::ranges::any_of(link.unanswered, is_about) || is_about(link.last_sent)) return;
    }
}

bool Gateway::has_connections_of(std::uint8_t copy) const {
    return services_.is_sending(copy) ||
           std::ranges::any_of(links_, [&](const auto& each) { return each.second.copy == copy; });
}

Backlog Gateway::backlog_of(SocketId socket) const {
    const auto found = links_.find(socket);
    return found == links_.end() ? Backlog() : found->second.backlog;
}

std::size_t Gateway::backlog_bytes() const {
    std::size_t bytes = 0;
    for (const auto& [socket, link] : links_) bytes += link.backlog.bytes;
    return bytes;
}

// --- Inputs.

void Gateway::apply(const Input& input) {
    if (ended_) return;
    const auto found = links_.find(input.socket);
    const bool is_open = found != links_.end() && !found->second.is_closed;
    switch (input.kind) {
        case Input::Kind::kOpen: return open(input);
        case Input::Kind::kDrop: return drop(input.socket, static_cast<DropReason>(input.detail));
        case Input::Kind::kFrame:
            if (is_open) enqueue(found->second, input.frame);
            return;
        case Input::Kind::kClose:
            if (!is_open) return;
            recorder_.activity().progress().on_closed(input.socket,
                                                      ClientProgress::ClosedBy::kClient);
            close(found->second, Output::Kind::kClose);
            return;
        case Input::Kind::kServiceOpen:
        case Input::Kind::kServiceMessage:
        case Input::Kind::kServiceClose: return services_.apply(input, process_of(input.copy));
        case Input::Kind::kCommandEnded:
        case Input::Kind::kReferences:
        case Input::Kind::kStopServices:
        case Input::Kind::kAppExit:
        case Input::Kind::kAppEnd:
        case Input::Kind::kAddFault:
        case Input::Kind::kEndFault:
        case Input::Kind::kStop:
        case Input::Kind::kReport:
        case Input::Kind::kOnlyWatching:
        case Input::Kind::kHeal: return obey_(input);
        case Input::Kind::kTestBegan:
            counts_services_ = world_.plan().app && world_.plan().app->copies == 0;
            return;
        case Input::Kind::kEnd:
            for (auto& [socket, link] : links_) close(link, Output::Kind::kClose);
            recorder_.finish();
            ended_ = true;
            return;
    }
}

sim::Process* Gateway::process_of(std::uint8_t program) const {
    const auto& app = world_.plan().app;
    if (!app || program == 0) return nullptr;
    if (program <= app->copies) return &world_.process(name_of_copy(program));
    const auto index = static_cast<std::size_t>(program - kFirstService);
    return index < app->services.size() ? &world_.process(app->services[index].process()) : nullptr;
}

void Gateway::open(const Input& input) {
    const SocketId socket = input.socket;
    const std::uint8_t copy = is_task(input.copy) ? 0 : input.copy;
    if (input.detail >= listeners_.size() || (copy != 0 && !process_of(copy))) return;
    if (links_.contains(socket)) return;
    sim::Process& owner = copy == 0 ? process_ : *process_of(copy);
    if (!owner.alive()) return outputs_.push_back({Output::Kind::kReset, socket});
    if (links_.size() >= kLinksMax) {
        outputs_.push_back({Output::Kind::kReset, socket});
        return drop(socket, DropReason::kTooManyConnections);
    }
    Link& link = links_[socket];
    link.socket = socket;
    link.copy = copy;
    link.counts = !is_service(copy) && input.copy != kSetupTask;
    link.listener = &listeners_[input.detail];
    if (const auto& issuers = link.listener->tls_issuers; issuers && !issuers->empty()) {
        link.credentials = {certificate_in(input.frame), *issuers};
        if (link.credentials.certificate) link.credentials.certificate->issuer = issuers->front();
    }
    // If an application instance opened the connection, run the connection in a fiber of that
    // instance. A fault that pauses or kills the instance then also affects the connection.
    std::optional<sim::FiberHandle> of_copy;
    if (link.copy != 0) of_copy = owner.spawn([this, &link](sim::Fiber& its) { own(its, link); });
    process_.spawn([this, &link, socket, of_copy](sim::Fiber& fiber) {
        if (of_copy) fiber.join(*of_copy);
        if (!of_copy) own(fiber, link);
        close(link, Output::Kind::kReset);
        links_.erase(socket);
    });
}

void Gateway::enqueue(Link& link, const model::wire::Bytes& frame) {
    if (frame.size() < model::wire::kFramePrefixSize) {
        return drop(link.socket, DropReason::kHalfFrame);
    }
    std::vector<std::byte> bytes(frame.span().begin(), frame.span().end());
    // The recorder understands only Kafka requests, so ZooKeeper requests bypass it.
    auto exchange = link.listener->broker
                        ? recorder_.on_request(*link.listener->broker, bytes, link.socket,
                                               link.copy, process_of(link.copy))
                        : Exchange{model::BrokerId(-1), process_.incarnation()};
    if (!exchange) return drop(link.socket, exchange.error());
    std::optional<std::string> missing;
    if (exchange->header && !world_.plan().on) {
        missing =
            feature_missing_in_model(world_.plan().cluster.release(), real::RequestFrame(frame));
    }
    const auto request =
        std::make_shared<Request>(Request{std::move(*exchange), frame.size(), std::move(bytes)});
    request->missing_feature = std::move(missing);
    link.unsent.push_back(request);
    if (request->exchange.has_response) link.unanswered.push_back(request);
    link.backlog = {link.backlog.requests + 1, link.backlog.bytes + frame.size()};
    link.changed.notify_all();
    requests_ += link.counts || (counts_services_ && is_service(link.copy)) ? 1 : 0;
}

void Gateway::drop(SocketId socket, DropReason reason) {
    dropped_ += 1;
    process_.incarnation().emit(ClientDropped{socket, reason}, {.changed = sim::Changed::kYes});
    if (const auto failure = login_failure_of(reason)) {
        // Report port 0 as the client's port, because the TLS handshake failed before a simulated
        // connection was opened.
        model::LoginFailed failed{process_.host().id(), sim::Port(0), *failure};
        failed.ended_by = reason == DropReason::kRefusedByClient ? model::RealTlsSide::kClient
                                                                 : model::RealTlsSide::kBroker;
        process_.incarnation().emit(failed, {.changed = sim::Changed::kYes});
    }
    const auto found = links_.find(socket);
    if (found != links_.end()) close(found->second, Output::Kind::kReset);
}

void Gateway::close(Link& link, Output::Kind how) {
    if (std::exchange(link.is_closed, true)) return;
    for (const auto& request : link.unanswered) recorder_.on_lost(request->exchange);
    link.unanswered.clear();
    recorder_.activity().progress().on_closed(link.socket, ClientProgress::ClosedBy::kCluster);
    outputs_.push_back({how, link.socket});
    link.changed.notify_all();
}

// --- The fibers of a connection.

void Gateway::own(sim::Fiber& fiber, Link& link) {
    sim::TaskGroup carrying(fiber);
    carrying.spawn([this, &link](sim::Fiber& task) {
        const bool in_order = carry(task, link) == sim::NetworkError::kEnd;
        close(link, in_order ? Output::Kind::kClose : Output::Kind::kReset);
    });
    link.changed.wait_until(fiber, sim::Deadline::never(), [&] { return link.is_closed; });
    if (link.backlog.requests > 0) carrying.wait(fiber, fiber.after(kLinger));
}

/// Connects to the simulated node and relays frames until the connection ends. Returns the reason
/// why the connection ended.
sim::NetworkError Gateway::carry(sim::Fiber& fiber, Link& link) {
    auto connection = simulation().network().connect(fiber, link.listener->address);
    if (!connection) return connection.error();
    link.source = connection->local();
    // Do not verify the host name, because the real client has already verified it.
    if (link.listener->tls_issuers &&
        !model::rpc::tls_connect(fiber, *connection, {.credentials = &link.credentials},
                                 sim::Deadline::never())) {
        return sim::NetworkError::kEnd;
    }
    sim::TaskGroup sending(fiber);
    sending.spawn([&](sim::Fiber& task) { send_all(task, link, *connection); });
    for (;;) {
        auto frame = connection->receive(fiber, std::numeric_limits<std::int32_t>::max());
        if (!frame) return frame.error();
        const model::wire::Bytes response(std::move(*frame));
        if (!link.unanswered.empty())
            announce(fiber, link, link.unanswered.front()->exchange, &response);
        if (link.is_closed) continue;
        pass_on(link, response, connection->last_received());
    }
}

void Gateway::send_all(sim::Fiber& fiber, Link& link, sim::Connection& connection) {
    for (bool has_id = false;;) {
        link.changed.wait_until(fiber, sim::Deadline::never(),
                                [&] { return link.is_closed || !link.unsent.empty(); });
        if (link.unsent.empty()) return connection.shutdown_send();
        const std::shared_ptr<Request> request = std::move(link.unsent.front());
        link.unsent.pop_front();
        // The first request carries the client id. Assign the connection to that client, so that
        // network faults can target the client.
        if (const auto& header = request->exchange.header; header && !std::exchange(has_id, true)) {
            connection.assign_to(
                world_.host_of_real_connection(header->client_id.value_or(""), fiber.host().id()));
        }
        announce(fiber, link, request->exchange, nullptr);
        link.last_sent = request;
        const auto sent = connection.send(fiber, std::move(request->frame));
        if (!sent) return;
        const Exchange& exchange = request->exchange;
        if (!exchange.has_response) link.release(*request);
        if (!exchange.header) continue;
        if (request->missing_feature) {
            const sim::EventId sending(simulation().trace().size() + 1);  // The next event.
            rejected_.on_missing_feature(rejected_header(*exchange.header),
                                         *request->missing_feature, sending);
        }
        const auto side = model::MessageSide::kRequest;
        emit_sent(exchange.client,
                  message_of(*exchange.header, side, *link.listener, request->size), *sent);
    }
}

void Gateway::announce(sim::Fiber& fiber, const Link& link, const Exchange& exchange,
                       const model::wire::Bytes* response) {
    if (link.copy == 0 || !exchange.header) return;
    const model::wire::RequestHeader& header = *exchange.header;
    const model::wire::RequestPeek asked{header.api_key, header.api_version, header.correlation_id};
    const std::string server = world_.name_of(exchange.broker);
    fiber.incarnation().emit(
        model::AppMessage{to_string(header.api_key),
                          response ? model::MessageSide::kResponse : model::MessageSide::kRequest,
                          server, response && real::ResponseFrame(asked, *response).has_records()},
        {.changed = sim::Changed::kNo});
    fiber.sleep(sim::Duration::nanoseconds(1));
}

void Gateway::pass_on(Link& link, model::wire::Bytes frame, std::optional<sim::MessageId> message) {
    outputs_.push_back({Output::Kind::kBytes, link.socket, frame});
    const bool is_watch_event =
        !link.listener->broker && frame.size() >= model::wire::kFramePrefixSize &&
        model::zookeeper::decode_xid(frame.slice(model::wire::kFramePrefixSize)) ==
            model::zookeeper::kEventXid;
    if (is_watch_event) return;
    // A response can arrive although no request is waiting for one. This happens if a fault has
    // corrupted a request with acks=0.
    if (link.unanswered.empty()) return;
    const std::shared_ptr<Request> request = std::move(link.unanswered.front());
    link.unanswered.pop_front();
    link.release(*request);
    const Exchange& exchange = request->exchange;
    if (!exchange.header) return;
    const auto side = model::MessageSide::kResponse;
    emit_received(exchange.client, message_of(*exchange.header, side, *link.listener, frame.size()),
                  message);
    recorder_.on_response(exchange, frame);
    rejected_.on_response(exchange.header->client_id, exchange.note.api);
}

}  // namespace assize::scenarios::serve
