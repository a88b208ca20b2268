#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstdint>

#include "sim/host.h"
#include "sim/simulation.h"

namespace assize::sim {
namespace {

void expect_livelock_of(void (*wait)(Fiber&)) {
    Simulation simulation(SimulationOptions{.seed = 1});
    simulation.stop_at_livelock();
    simulation.add_host({.name = "host"}).start("spinner", [wait](Fiber& fiber) {
        fiber.sleep(3_ms);
        for (std::uint32_t i = 0; i <= 2 * kernel::kLivelockWaits; ++i) wait(fiber);
    });
    EXPECT_THAT([&] { simulation.run_until_idle(); },
                ::testing::ThrowsMessage<Livelock>(
                    ::testing::HasSubstr("process spinner (incarnation 1) at 3.000000 ms")));
}

TEST(Livelock, is_reported_with_its_process_and_time) {
    expect_livelock_of([](Fiber& fiber) { fiber.sleep(Duration::zero()); });
    expect_livelock_of([](Fiber& fiber) { fiber.yield(); });
}

TEST(Livelock, is_not_reported_while_time_advances) {
    Simulation simulation(SimulationOptions{.seed = 1});
    simulation.stop_at_livelock();
    simulation.add_host({.name = "host"}).start("busy", [](Fiber& fiber) {
        for (std::uint32_t i = 0; i <= 2 * kernel::kLivelockWaits; ++i) fiber.sleep(1_ns);
    });
    EXPECT_NO_THROW(simulation.run_until_idle());
}

TEST(Livelock, is_not_caused_by_the_longest_sleep) {
    Simulation simulation(SimulationOptions{.seed = 1});
    simulation.add_host({.name = "host"}).start("sleeper", [](Fiber& fiber) {
        fiber.sleep(1_ms);
        fiber.sleep(Duration::max());
        ADD_FAILURE() << "the deadline overflowed";
    });
    simulation.run_until_idle();
}

}  // namespace
}  // namespace assize::sim
