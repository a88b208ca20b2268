#pragma once

#include <gtest/gtest.h>

#include <array>
#include <functional>
#include <map>
#include <string>
#include <vector>

#include "model/events/zookeeper.h"
#include "model/zookeeper/channel.h"
#include "model/zookeeper/client.h"
#include "model/zookeeper/server.h"
#include "sim/network/network.h"
#include "sim/network/rules/cut.h"
#include "sim/simulation.h"

namespace assize::model::zookeeper {

using namespace sim::literals;
using Texts = std::vector<std::string>;

/// Counts events by name, and keeps the reasons for refused connections.
struct EventCounts final : sim::TraceSubscriber {
    void on_event(const sim::Event& event) override {
        counts[event.kind.name] += 1;
        if (const auto* rejected = event.as<ZkConnectionRefused>()) {
            rejections.emplace_back(rejected->reason);
        }
    }

    std::map<std::string_view, int> counts;
    Texts rejections;
};

/// Three servers that have elected a leader, and a host for clients. Servers are counted from 0.
class ServedEnsemble : public testing::Test {
protected:
    ServedEnsemble() {
        sim.trace().subscribe(emitted);
        for (const char* name : {"z1", "z2", "z3"})
            hosts.push_back(sim.add_host({.name = name}).id());
        for (std::size_t i = 0; i < views.size(); ++i) {
            const zab::PeerOptions options{.id = ServerId(static_cast<std::int32_t>(i + 1)),
                                           .servers = hosts};
            sim::Host& host = sim.host(hosts[i]);
            servers.push_back(&host.start(host.name(), [=, this](sim::Fiber& fiber) {
                run_server(fiber, options, views[i]);
            }));
        }
        sim.run_for(3_s);
    }

    /// Runs `body` in a process on the host of the clients, and requires that it returns.
    void run(const std::function<void(sim::Fiber&)>& body) {
        bool has_returned = false;
        outside.start("client", [&](sim::Fiber& fiber) {
            body(fiber);
            has_returned = true;
        });
        for (int second = 0; second < 600 && !has_returned; ++second) sim.run_for(1_s);
        EXPECT_TRUE(has_returned);
    }

    std::size_t leader() const {
        for (std::size_t i = 0; i < views.size(); ++i) {
            if (views[i] && views[i]->is_leader()) return i;
        }
        ADD_FAILURE() << "there is no leader";
        return 0;
    }
    std::size_t follower(std::size_t nth = 1) const { return (leader() + nth) % views.size(); }
    sim::Address address(std::size_t server) const { return {hosts[server], kClientPort}; }
    ClientConfig at(std::size_t server) const { return {.servers = {address(server)}}; }
    ClientConfig anywhere() const { return {.servers = {address(0), address(1), address(2)}}; }
    bool exists(const std::string& path) const {
        return views[leader()]->read(Request::exists(path)).ok();
    }
    sim::RuleGuard cut(sim::HostId one, std::vector<sim::HostId> others) {
        return sim.network().install(std::make_unique<sim::Cut>(
            sim::HostSet{one}, sim::HostSet(std::move(others)), sim::Ways::kBoth));
    }
    /// Returns a watcher that appends events to `events`, and states to `states`.
    Watcher recording() {
        return {.on_event =
                    [this](const WatchEvent& event) {
                        events.push_back(std::string(to_string(event.type)) + " " + event.path);
                    },
                .on_state = [this](SessionState state) { states.emplace_back(to_string(state)); }};
    }

    EventCounts emitted;
    Texts events;
    Texts states;
    std::array<ServerView*, 3> views{};
    sim::Simulation sim{{.seed = 1}};
    sim::Host& outside = sim.add_host({.name = "outside"});
    std::vector<sim::HostId> hosts;
    std::vector<sim::Process*> servers;
};

}  // namespace assize::model::zookeeper
