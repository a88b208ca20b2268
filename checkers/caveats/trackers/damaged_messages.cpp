#include "checkers/caveats/trackers/damaged_messages.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "model/events.h"

namespace assize::checkers {

namespace {

/// Returns the host at the other end of a connection. A connection has a name such as
/// "broker-5:49157-broker-3:9092".
std::string other_end(std::string_view connection, std::string_view host) {
    const std::string_view first = connection.substr(0, connection.find(':'));
    if (first != host) return std::string(first);
    const std::size_t dash = connection.find('-', first.size());
    if (dash == std::string_view::npos) return {};
    const std::string_view second = connection.substr(dash + 1);
    return std::string(second.substr(0, second.find(':')));
}

}  // namespace

void DamagedMessages::on_event(const Events& event) {
    if (const auto* opened = event.as<sim::ConnectionOpened>()) {
        const auto is_server = [&](const NodeSetup& node) {
            return node.is_voter && run_.processes().find(node.name).host == opened->to_host;
        };
        if (opened->to_port.value() == run_.setup().controller_port &&
            std::ranges::any_of(run_.setup().nodes, is_server))
            to_controllers_.insert(opened->connection);
        return;
    }
    if (!event.about.message) return;
    if (const auto* corrupted = event.as<sim::FrameCorrupted>()) {
        std::string connection;
        for (const sim::Subject& subject : event.about.subjects) {
            if (subject.kind == "connection") connection = run_.trace().name(subject.name);
        }
        under_way_.emplace(*event.about.message, Connection{corrupted->connection, connection});
        // Treat a damaged frame on ZooKeeper's client port (2181) as accepted immediately. That
        // protocol has no checksums, and no later event would report the acceptance.
        if (!connection.ends_with(":2181")) return;
        const std::string client = connection.substr(0, connection.find(':'));
        all_.push_back({"ZooKeeper", "frame", client, other_end(connection, client), event.id});
        return;
    }
    if (under_way_.empty() || !event.emitter) return;
    const auto* received = event.as<model::MessageReceived>();
    if (!received) return;
    const auto damaged = under_way_.extract(*event.about.message);
    if (damaged.empty()) return;
    std::string receiver(run_.trace().name(event.emitter->process));
    std::string sender = other_end(damaged.mapped().name, receiver);
    all_.push_back({.api = std::string(received->api),
                    .side = std::string(to_string(received->side)),
                    .sender = std::move(sender),
                    .receiver = std::move(receiver),
                    .received_at = event.id,
                    .is_for_broker = !to_controllers_.contains(damaged.mapped().id)});
}

std::string to_string(const DamagedMessages::Message& message) {
    if (message.side == "frame") {
        return fmt::format("bits flipped in a frame between {} and {}", message.sender,
                           message.receiver);
    }
    return fmt::format("bits flipped in a {} {} from {} to {}", message.api, message.side,
                       message.sender, message.receiver);
}

}  // namespace assize::checkers
