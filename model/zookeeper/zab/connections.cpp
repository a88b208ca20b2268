#include "model/zookeeper/zab/connections.h"

#include <memory>
#include <utility>

#include "sim/invariant.h"
#include "sim/network/network.h"

namespace assize::model::zookeeper::zab {

sim::Listener listen(sim::Fiber& fiber, sim::Port port) {
    auto listener = fiber.process().simulation().network().listen(fiber, port);
    INVARIANT(listener.has_value(), "a host runs one ZooKeeper server");
    return std::move(*listener);
}

void accept_servers(const Member& member, sim::Listener& listener, sim::TaskGroup& tasks,
                    std::function<void(sim::Fiber&, ServerId, sim::Connection)> handler) {
    tasks.spawn([&member, &listener, &tasks, handler](sim::Fiber& accepting) {
        while (auto accepted = listener.accept(accepting)) {
            const auto server = member.server_at(accepted->remote().host);
            if (!server) continue;
            // The body of a fiber must be copyable.
            const auto connection = std::make_shared<sim::Connection>(std::move(*accepted));
            tasks.spawn([handler, server, connection](sim::Fiber& fiber) {
                handler(fiber, *server, std::move(*connection));
            });
        }
    });
}

}  // namespace assize::model::zookeeper::zab
