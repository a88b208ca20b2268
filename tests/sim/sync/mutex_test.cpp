#include "sim/sync/mutex.h"

#include <gtest/gtest.h>

#include <optional>
#include <string>

#include "sim/sync/task_group.h"
#include "tests/sim/sync/sync_world.h"

namespace assize::sim {
namespace {

using MutexTest = SyncWorld;

TEST_F(MutexTest, the_mutex_is_handed_to_the_longest_waiter) {
    begin([&](Fiber& fiber) {
        Mutex mutex;
        TaskGroup group(fiber);
        for (const char* name : {"a", "b", "c"}) {
            group.spawn([&, name](Fiber& waiter) {
                for (int round = 0; round < 2; ++round) {
                    const Mutex::Guard guard = mutex.lock(waiter);
                    note(name + std::to_string(round));
                    waiter.sleep(1_ms);
                }
            });
        }
        group.wait(fiber);
    });
    simulation_.run_until_idle();
    EXPECT_EQ(notes_, (Notes{"a0", "b0", "c0", "a1", "b1", "c1"}));
    EXPECT_EQ(simulation_.now(), Instant::origin() + 6_ms);
}

TEST_F(MutexTest, a_waiter_that_times_out_does_not_hold_the_mutex) {
    begin([&](Fiber& fiber) {
        Mutex mutex;
        TaskGroup group(fiber);
        group.spawn([&](Fiber& holder) {
            const Mutex::Guard guard = mutex.lock(holder);
            holder.sleep(10_ms);
        });
        fiber.yield();
        EXPECT_FALSE(mutex.lock(fiber, fiber.after(1_ms)));
        EXPECT_TRUE(mutex.lock(fiber));
        EXPECT_EQ(fiber.now().since_origin(), 10_ms);
    });
    simulation_.run_until_idle();
}

// The mutex is handed over to a fiber that is killed at the same instant: the next one must get it.
TEST_F(MutexTest, a_killed_fiber_passes_the_mutex_on) {
    begin([&](Fiber& fiber) {
        Mutex mutex;
        TaskGroup survivors(fiber);
        std::optional<TaskGroup> victims(fiber);
        std::optional<Mutex::Guard> mine(mutex.lock(fiber));
        victims->spawn([&](Fiber& waiter) { const Mutex::Guard guard = mutex.lock(waiter); });
        fiber.yield();
        survivors.spawn([&](Fiber& waiter) {
            const Mutex::Guard guard = mutex.lock(waiter);
            note("got it");
        });
        fiber.sleep(1_ms);
        mine.reset();     // Handed to the victim,
        victims.reset();  // which dies before it runs.
        survivors.wait(fiber);
        EXPECT_FALSE(mutex.locked());
    });
    simulation_.run_until_idle();
    EXPECT_EQ(notes_, Notes{"got it"});
}

TEST(MutexDeathTest, a_fiber_cannot_lock_what_it_holds) {
    const auto misuse = [] {
        Simulation simulation(SimulationOptions{.seed = 1});
        simulation.add_host({.name = "h"}).start("p", [](Fiber& fiber) {
            Mutex mutex;
            const Mutex::Guard once = mutex.lock(fiber);
            const Mutex::Guard twice = mutex.lock(fiber);
        });
        simulation.run_until_idle();
    };
    EXPECT_DEATH(misuse(), "invariant violated: a fiber locks a mutex that it holds");
}

}  // namespace
}  // namespace assize::sim
