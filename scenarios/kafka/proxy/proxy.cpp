#include "scenarios/kafka/proxy/proxy.h"

#include <algorithm>
#include <utility>

#include "model/zookeeper/protocol.h"
#include "model/zookeeper/zab/options.h"
#include "scenarios/kafka/proxy/old_versions.h"
#include "scenarios/kafka/proxy/relay.h"
#include "sim/network/network.h"

namespace assize::scenarios::real {

namespace {

/// The interval for checking whether a node has opened its port. The operating system does not
/// report this, so the proxy has to poll. The interval does not delay any message.
constexpr sim::Duration kClosedPortInterval = sim::Duration::milliseconds(20);
/// Until the quorum has a leader, each node repeats its Fetch request without a pause. These
/// requests would be a third of the work of a short run.
constexpr sim::Duration kPauseBeforeFirstElection = sim::Duration::milliseconds(30);

}  // namespace

sim::Result<std::unique_ptr<Proxy>, std::string> Proxy::open(supervisor::EventLoop& loop,
                                                             const Addresses& addresses,
                                                             const std::string& version) {
    std::unique_ptr<Proxy> proxy(new Proxy(loop, addresses));
    proxy->version_ = version;
    for (const NodeServices& source : addresses.nodes()) {
        const bool is_zookeeper = sim::contains(source.services, Service::kZooKeeperClient);
        for (const NodeServices& target : addresses.nodes()) {
            if (is_zookeeper && source.name == target.name) continue;
            for (const Service service : target.services) {
                if (is_within_ensemble(service) != is_zookeeper) continue;
                const RealAddress at{
                    addresses.from_outside(addresses.address_for(source.name, target.name)),
                    addresses.port(service)};
                proxy->exits_[source.name].emplace_back(
                    service, TRY(Exit::open(loop, at, target.name, proxy->simulated_port(service),
                                            service)));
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
    const auto note_session = [this, node](std::span<const std::byte> frame) {
        const auto body = frame.subspan(std::min(frame.size(), model::wire::kFramePrefixSize));
        const auto granted =
            model::zookeeper::decode_connect_response(model::wire::Bytes::copy_of(body));
        if (granted && granted->session != 0) sessions_[node] = *granted;
    };
    for (const auto& [service, exit] : exits_[node])
        exit->serve(fiber,
                    service == Service::kZooKeeperClient ? RelayTaps{note_session} : RelayTaps{});
}

sim::Port Proxy::simulated_port(Service service) const {
    if (service == Service::kZooKeeperClient) return model::zookeeper::kClientPort;
    if (service == Service::kZooKeeperQuorum) return model::zookeeper::zab::kQuorumPort;
    if (service == Service::kZooKeeperElection) return model::zookeeper::zab::kElectionPort;
    return sim::Port(addresses_.port(service));
}

std::optional<model::zookeeper::ConnectResponse> Proxy::session_of(
    const std::string& broker) const {
    return sim::optional_at(sessions_, broker);
}

void Proxy::accept_simulated(sim::Fiber& fiber, const std::string& node, Service service) {
    const RealAddress own = address_of(addresses_, node, service);
    for (;;) {
        while (!os::is_listened_on(own.ip, own.port)) fiber.sleep(kClosedPortInterval);
        auto listener = fiber.host().simulation().network().listen(fiber, simulated_port(service));
        if (!listener) return;
        while (auto accepted = listener->accept(fiber)) {
            if (!os::is_listened_on(own.ip, own.port)) {
                accepted->reset();
                break;
            }
            const auto connection = std::make_shared<sim::Connection>(std::move(*accepted));
            fiber.spawn([this, own, service, connection](sim::Fiber& relaying) {
                sim::Connection held = std::move(*connection);
                RealSocket socket(loop_, own);
                relay(relaying, socket, held, relayed_as(service, Relayed::kKafkaServer),
                      {.rewrite_request = std::bind_front(lower_request_version, version_),
                       .delay_of = std::bind_front(&Proxy::delay_of, this)});
            });
        }
    }
}

sim::Duration Proxy::delay_of(const model::rpc::Message& response) const {
    const bool is_in_vain = response.api == model::wire::ApiKey::kFetch &&
                            response.error == model::wire::ErrorCode::kNotLeaderOrFollower;
    return is_in_vain && !has_had_controller_ ? kPauseBeforeFirstElection : sim::Duration::zero();
}

}  // namespace assize::scenarios::real
