#include "sim/network/name_service.h"

#include <gtest/gtest.h>

#include "sim/network/rules/bad_lookups.h"
#include "sim/network/rules/idle_timeout.h"
#include "tests/sim/network/rule_world.h"

namespace assize::sim {
namespace {

/// Nobody listens on `b`, so "refused" means that an attempt has reached that host.
struct NamesWorld : World {
    NamesWorld() { network.names().set_cache_ttl(a.id(), 30_s); }

    std::string attempt(Fiber& fiber) { return attempt(fiber, on(b)); }
    std::string attempt(Fiber& fiber, Address to) {
        return error_of(network.connect(fiber, to, fiber.after(1_s)));
    }
    RuleGuard impair(LookupFault fault) {
        return network.install(
            std::make_unique<BadLookups>(HostSet{a.id()}, HostSet{b.id()}, fault));
    }
    void as_client(const std::function<void(Fiber&)>& body) {
        a.start("client", body);
        sim.run_until_idle();
    }
};

TEST(NameService, an_old_address_is_used_until_the_cache_expires) {
    NamesWorld world;
    world.as_client([&](Fiber& fiber) {
        EXPECT_EQ(world.attempt(fiber), "refused");
        fiber.sleep(1_ms);
        world.network.change_address(world.b.id());
        fiber.sleep(29_s);
        EXPECT_EQ(world.attempt(fiber), "timed_out");
        EXPECT_EQ(world.attempt(fiber), "refused");
    });
    EXPECT_EQ(world.events.count("old_address_used"), 1u);
}

TEST(NameService, a_restart_empties_the_cache) {
    NamesWorld world;
    world.as_client([&](Fiber& fiber) { EXPECT_EQ(world.attempt(fiber), "refused"); });
    world.network.change_address(world.b.id());
    world.a.processes()[0]->start();
    world.sim.run_until_idle();
    EXPECT_EQ(world.events.count("connection_refused"), 2u);
}

TEST(NameService, a_failure_is_cached_for_ten_seconds_and_a_success_hides_a_failure) {
    NamesWorld world;
    world.as_client([&](Fiber& fiber) {
        {
            const RuleGuard outage = world.impair({.fails = true});
            EXPECT_EQ(world.attempt(fiber), "unknown_host");
        }
        fiber.sleep(9_s);
        EXPECT_EQ(world.attempt(fiber), "unknown_host");
        fiber.sleep(1_s);
        EXPECT_EQ(world.attempt(fiber), "refused");
        const RuleGuard outage = world.impair({.fails = true});
        EXPECT_EQ(world.attempt(fiber), "refused");
    });
}

TEST(NameService, a_slow_lookup_continues_after_its_caller_has_given_up) {
    NamesWorld world;
    const RuleGuard slow = world.impair({.delay = 1500_ms});
    world.as_client([&](Fiber& fiber) {
        EXPECT_EQ(world.attempt(fiber), "timed_out");
        EXPECT_EQ(world.attempt(fiber), "refused");
        EXPECT_EQ(world.sim.now(), world.at(1502_ms));
    });
}

TEST(NameService, a_stale_name_server_misleads_names_but_not_ip_addresses) {
    NamesWorld world;
    NameService& names = world.network.names();
    const std::string old_ip = names.ip_of(world.b.id());
    const RuleGuard stale = world.impair({.as_of = world.sim.now()});
    world.as_client([&](Fiber& fiber) {
        fiber.sleep(1_ms);
        world.network.change_address(world.b.id());
        EXPECT_EQ(world.attempt(fiber), "timed_out");
        EXPECT_EQ(world.attempt(fiber, *names.find(old_ip, Port(1))), "timed_out");
        EXPECT_EQ(world.attempt(fiber, *names.find(names.ip_of(world.b.id()), Port(1))), "refused");
    });
    EXPECT_FALSE(names.find("10.9.9.9", Port(1)));
}

TEST(IdleTimeout, traffic_in_either_direction_keeps_a_connection_and_silence_loses_it) {
    RuleWorld world;
    const RuleGuard nat =
        world.install<IdleTimeout>(HostSet{world.a.id()}, HostSet{world.b.id()}, 10_s);
    world.server_sends(9_s, "one");
    world.client_sends(18_s, "two");
    world.client_sends(29_s, "lost");
    world.server_sends(30_s, "lost");
    world.sim.run_for(100_s);
    EXPECT_EQ(world.by_client.texts, Texts{"one"});
    EXPECT_EQ(world.by_server.texts, Texts{"two"});
    EXPECT_EQ(world.events.count("forgotten_connection_used"), 2u);
}

}  // namespace
}  // namespace assize::sim
