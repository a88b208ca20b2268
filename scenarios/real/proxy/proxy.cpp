#include "scenarios/real/proxy/proxy.h"

#include <algorithm>
#include <utility>

#include "model/rpc/resolve.h"
#include "model/zookeeper/protocol.h"
#include "model/zookeeper/zab/options.h"
#include "scenarios/real/proxy/relay.h"
#include "sim/network/network.h"

namespace assize::scenarios::real {

namespace {

/// The interval for checking whether a node has opened its port. The operating system does not
/// report this, so the proxy has to poll. The interval does not delay any message.
constexpr sim::Duration kClosedPortInterval = sim::Duration::milliseconds(20);
/// The default of `socket.connection.setup.timeout.ms`.
constexpr sim::Duration kConnectionSetupLimit = sim::Duration::seconds(10);
/// A ZooKeeper leader opens its port only after the election, so a follower normally retries a
/// refused connection. But the proxy accepts every connection, so the follower never sees a
/// refusal. The proxy therefore does the retries.
/// Source: Learner.LeaderConnector.
constexpr int kAttemptsOfLearner = 5;
constexpr sim::Duration kBackoffOfLearner = sim::Duration::milliseconds(100);

bool is_within_ensemble(Service service) {
    return service == Service::kZooKeeperQuorum || service == Service::kZooKeeperElection;
}

Relayed relayed_as(Service service, Relayed with_kafka) {
    if (is_within_ensemble(service)) return Relayed::kBytes;
    return service == Service::kZooKeeperClient ? Relayed::kFrames : with_kafka;
}

}  // namespace

sim::Result<std::unique_ptr<Proxy>, std::string> Proxy::open(EventLoop& loop,
                                                             const Addresses& addresses) {
    std::unique_ptr<Proxy> proxy(new Proxy(loop, addresses));
    for (const NodeServices& source : addresses.nodes()) {
        const bool is_zookeeper =
            std::ranges::count(source.services, Service::kZooKeeperClient) > 0;
        for (const NodeServices& target : addresses.nodes()) {
            if (is_zookeeper && source.name == target.name) continue;
            for (const Service service : target.services) {
                if (is_within_ensemble(service) != is_zookeeper) continue;
                auto port = TRY(serve::ListeningPort::open(
                    addresses.from_outside(addresses.address_for(source.name, target.name)),
                    addresses.port(service)));
                auto watch = std::make_unique<EventLoop::Watch>(loop, port.descriptor());
                proxy->exits_.push_back(
                    {source.name, target.name, service, std::move(port), std::move(watch)});
            }
        }
    }
    return proxy;
}

void Proxy::serve(sim::Fiber& fiber, const std::string& node) {
    const auto own = std::ranges::find(addresses_.nodes(), node, &NodeServices::name);
    INVARIANT(own != addresses_.nodes().end(), "a proxy serves a node that has addresses");
    for (const Service service : own->services) {
        fiber.spawn([this, node, service](sim::Fiber& acceptor) {
            accept_simulated(acceptor, node, service);
        });
    }
    for (Exit& exit : exits_) {
        if (exit.source != node) continue;
        while (exit.port.accept()) continue;  // Discard connections from before the restart.
        fiber.spawn([this, &exit](sim::Fiber& acceptor) { accept_real(acceptor, exit); });
    }
}

sim::Port Proxy::simulated_port(Service service) const {
    if (service == Service::kZooKeeperClient) return model::zookeeper::kClientPort;
    if (service == Service::kZooKeeperQuorum) return model::zookeeper::zab::kQuorumPort;
    if (service == Service::kZooKeeperElection) return model::zookeeper::zab::kElectionPort;
    return sim::Port(addresses_.port(service));
}

std::optional<model::zookeeper::ConnectResponse> Proxy::session_of(
    const std::string& broker) const {
    const auto found = sessions_.find(broker);
    return found == sessions_.end() ? std::nullopt : std::optional(found->second);
}

void Proxy::accept_simulated(sim::Fiber& fiber, const std::string& node, Service service) {
    const RealAddress own = address_of(addresses_, node, service);
    for (;;) {
        while (!serve::is_listened_on(own.ip, own.port)) fiber.sleep(kClosedPortInterval);
        auto listener = fiber.host().simulation().network().listen(fiber, simulated_port(service));
        if (!listener) return;
        while (auto accepted = listener->accept(fiber)) {
            if (!serve::is_listened_on(own.ip, own.port)) {
                accepted->reset();
                break;
            }
            const auto connection = std::make_shared<sim::Connection>(std::move(*accepted));
            fiber.spawn([this, own, service, connection](sim::Fiber& relaying) {
                sim::Connection held = std::move(*connection);
                RealSocket socket(loop_, own);
                relay(relaying, socket, held, relayed_as(service, Relayed::kKafkaServer));
            });
        }
    }
}

void Proxy::accept_real(sim::Fiber& fiber, Exit& exit) {
    do {
        while (auto accepted = exit.port.accept()) {
            const auto socket = std::make_shared<OwnedDescriptor>(std::move(*accepted));
            fiber.spawn([this, &exit, socket](sim::Fiber& relaying) {
                forward(relaying, exit, std::move(*socket));
            });
        }
    } while (exit.watch->changed.wait(fiber) == sim::Wake::kSignalled);
}

void Proxy::forward(sim::Fiber& fiber, const Exit& exit, OwnedDescriptor accepted) {
    RealSocket socket(loop_, std::move(accepted));
    sim::Simulation& simulation = fiber.host().simulation();
    const sim::Address to =
        *model::rpc::resolve(simulation, exit.target, simulated_port(exit.service).value());
    const sim::Deadline deadline = fiber.after(kConnectionSetupLimit);
    auto connection = simulation.network().connect(fiber, to, deadline);
    for (int attempts = 1;
         exit.service == Service::kZooKeeperQuorum && attempts < kAttemptsOfLearner; ++attempts) {
        if (connection || connection.error() != sim::NetworkError::kRefused) break;
        fiber.sleep(kBackoffOfLearner);
        connection = simulation.network().connect(fiber, to, deadline);
    }
    if (!connection) return socket.reset_on_close();
    // The node may have closed its socket while the proxy was connecting. Drop the connection in
    // that case, because without the proxy the node would never have connected or sent anything.
    // Keep connections to ZooKeeper's election port, because in an election the server with the
    // lower id always sends its name and then closes the connection immediately.
    if (socket.has_ended() && exit.service != Service::kZooKeeperElection) return;

    const auto note_session = [&](std::span<const std::byte> frame) {
        if (exit.service != Service::kZooKeeperClient) return;
        const auto body = frame.subspan(std::min(frame.size(), model::wire::kFramePrefixSize));
        const auto granted =
            model::zookeeper::decode_connect_response(model::wire::Bytes::copy_of(body));
        if (granted && granted->session != 0) sessions_[exit.source] = *granted;
    };
    relay(fiber, socket, *connection, relayed_as(exit.service, Relayed::kKafkaClient),
          note_session);
}

}  // namespace assize::scenarios::real
