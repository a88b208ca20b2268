#pragma once

#include <functional>
#include <map>

#include "model/zookeeper/zab/member.h"
#include "sim/network/connection.h"
#include "sim/network/listener.h"
#include "sim/sync/task_group.h"

namespace assize::model::zookeeper::zab {

/// Requires: the port is free.
sim::Listener listen(sim::Fiber& fiber, sim::Port port);

/// Starts a fiber in `tasks` that accepts connections, and one that runs `handler` for each
/// connection from another server. Requires: `member` and `listener` outlive `tasks`.
void accept_servers(const Member& member, sim::Listener& listener, sim::TaskGroup& tasks,
                    std::function<void(sim::Fiber&, ServerId, sim::Connection)> handler);

/// Makes the state of a connection the entry of its server in a map, until the registration is
/// destroyed or a newer connection replaces the entry.
template <class T>
class Registration {
public:
    Registration(std::map<ServerId, T*>& map, ServerId server, T& state)
        : map_(map), state_(&state) {
        map[server] = state_;
    }
    Registration(const Registration&) = delete;
    Registration& operator=(const Registration&) = delete;
    ~Registration() {
        std::erase_if(map_, [&](const auto& entry) { return entry.second == state_; });
    }

private:
    std::map<ServerId, T*>& map_;
    T* state_;
};

}  // namespace assize::model::zookeeper::zab
