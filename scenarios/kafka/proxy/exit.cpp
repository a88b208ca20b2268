#include "scenarios/kafka/proxy/exit.h"

#include <utility>

#include "model/rpc/resolve.h"
#include "sim/network/network.h"

namespace assize::scenarios::real {

namespace {

/// The default of `socket.connection.setup.timeout.ms`.
constexpr sim::Duration kConnectionSetupLimit = sim::Duration::seconds(10);
/// A ZooKeeper leader opens its port only after the election, so a follower normally retries a
/// refused connection. But the proxy accepts every connection, so the follower never sees a
/// refusal. The proxy therefore does the retries.
/// Source: Learner.LeaderConnector.
constexpr int kAttemptsOfLearner = 5;
constexpr sim::Duration kBackoffOfLearner = sim::Duration::milliseconds(100);

}  // namespace

sim::Result<std::shared_ptr<Exit>, std::string> Exit::open(supervisor::EventLoop& loop,
                                                           const RealAddress& at,
                                                           std::string target, sim::Port port,
                                                           Service service) {
    auto real = TRY(os::ListeningPort::open(at.ip, at.port));
    return std::shared_ptr<Exit>(new Exit(loop, std::move(real), std::move(target), port, service));
}

void Exit::serve(sim::Fiber& fiber, const RelayTaps& taps) {
    while (real_.accept()) continue;
    fiber.spawn([self = shared_from_this(), taps](sim::Fiber& acceptor) {
        do {
            while (auto accepted = self->real_.accept()) {
                const auto socket = std::make_shared<os::OwnedDescriptor>(std::move(*accepted));
                acceptor.spawn(
                    [=](sim::Fiber& own) { self->forward(own, std::move(*socket), taps); });
            }
        } while (self->watch_.changed.wait(acceptor) == sim::Wake::kSignalled);
    });
}

void Exit::forward(sim::Fiber& fiber, os::OwnedDescriptor accepted, const RelayTaps& taps) {
    RealSocket socket(loop_, std::move(accepted));
    sim::Simulation& simulation = fiber.host().simulation();
    const sim::Address to = *model::rpc::resolve(simulation, target_, port_.value());
    const sim::Deadline deadline = fiber.after(kConnectionSetupLimit);
    auto connection = simulation.network().connect(fiber, to, deadline);
    for (int attempts = 1; service_ == Service::kZooKeeperQuorum && attempts < kAttemptsOfLearner;
         ++attempts) {
        if (connection || connection.error() != sim::NetworkError::kRefused) break;
        fiber.sleep(kBackoffOfLearner);
        connection = simulation.network().connect(fiber, to, deadline);
    }
    if (!connection) return socket.reset_on_close();
    // The node may have closed its socket while the proxy was connecting. Drop the connection in
    // that case, because without the proxy the node would never have connected or sent anything.
    // Keep connections to ZooKeeper's election port, because in an election the server with the
    // lower id always sends its name and then closes the connection immediately.
    if (socket.has_ended() && service_ != Service::kZooKeeperElection) return;

    relay(fiber, socket, *connection, relayed_as(service_, Relayed::kKafkaClient), taps);
}

}  // namespace assize::scenarios::real
