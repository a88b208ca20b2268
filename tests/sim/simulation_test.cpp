#include "sim/simulation.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <optional>
#include <stdexcept>
#include <string>
#include <vector>

#include "sim/events.h"
#include "sim/kernel/scheduler.h"
#include "sim/sync/condition.h"

namespace assize::sim {
namespace {

TEST(Simulation, running_up_to_an_instant_includes_it) {
    Simulation simulation(SimulationOptions{.seed = 1});
    int happened = 0;
    simulation.at(Instant::origin() + 5_ms, [&] { happened += 1; });
    simulation.at(Instant::origin() + 5_ms + 1_ns, [&] { happened += 100; });
    simulation.run_until(Instant::origin() + 5_ms);
    EXPECT_EQ(happened, 1);
    EXPECT_EQ(simulation.now(), Instant::origin() + 5_ms);
}

TEST(Simulation, running_until_idle_ends_with_the_last_event) {
    Simulation simulation(SimulationOptions{.seed = 1});
    simulation.at(Instant::origin() + 7_s, [] {});
    simulation.run_until_idle();
    EXPECT_EQ(simulation.now(), Instant::origin() + 7_s);
}

// A deadline that no fiber waits for any more is not an event, although it is in the queue.
TEST(Simulation, time_does_not_pass_for_deadlines_that_were_kept) {
    Simulation simulation(SimulationOptions{.seed = 1});
    Host& host = simulation.add_host({.name = "h"});
    kernel::WaitQueue queue;
    host.start("waiter", [&](Fiber& fiber) { fiber.wait(&queue, fiber.after(30_s)); });
    simulation.at(Instant::origin() + 1_ms, [&] { queue.wake_one(); });
    simulation.run_until_idle();
    EXPECT_EQ(simulation.now(), Instant::origin() + 1_ms);
}

// A deadline that is renewed with each message must not leave an entry for each message.
TEST(Simulation, renewed_deadlines_do_not_fill_the_event_queue) {
    Simulation simulation(SimulationOptions{.seed = 1});
    Host& host = simulation.add_host({.name = "h"});
    std::size_t most_waiting = 0;
    host.start("alternates", [&](Fiber& fiber) {
        for (int i = 0; i < 10'000; ++i) {
            kernel::WaitQueue queue;
            simulation.at(simulation.now() + 1_us, [&queue] { queue.wake_one(); });
            EXPECT_EQ(fiber.wait(&queue, fiber.after(30_s)), Wake::kSignalled);
            EXPECT_EQ(fiber.wait(nullptr, fiber.after(2_us)), Wake::kTimedOut);
            most_waiting = std::max(most_waiting, simulation.scheduler().events_waiting());
        }
    });
    simulation.run_until_idle();
    // Two wake-ups per round, and no other events.
    EXPECT_EQ(simulation.scheduler().events_handled(), 20'000u);
    EXPECT_LT(most_waiting, 5u);
}

TEST(Simulation, an_exception_in_an_action_ends_the_simulation) {
    Simulation simulation(SimulationOptions{.seed = 1});
    simulation.at(Instant::origin() + 1_ms, [] { throw std::runtime_error("no"); });
    EXPECT_THROW(simulation.run_until_idle(), ProcessFailure);
}

TEST(Simulation, simulations_follow_one_another_in_a_thread) {
    for (int i = 0; i < 100; ++i) {
        Simulation simulation(SimulationOptions{.seed = 1});
        Host& host = simulation.add_host({.name = "h"});
        for (int p = 0; p < 5; ++p) host.start("p", [](Fiber& fiber) { fiber.sleep(1_s); });
        simulation.run_for(1_ms);
    }
}

TEST(Simulation, destructors_that_run_at_its_end_are_not_recorded) {
    struct Counts final : TraceSubscriber {
        void on_event(const Event&) override { events += 1; }
        int events = 0;
    };
    struct StatesAtEnd {
        Incarnation incarnation;
        ~StatesAtEnd() { incarnation.emit(ProcessPaused{}, {.changed = Changed::kNo}); }
    };
    Counts counts;
    {
        Simulation simulation(SimulationOptions{.seed = 1});
        simulation.add_host({.name = "h"}).start("p", [](Fiber& fiber) {
            const StatesAtEnd at_end{fiber.incarnation()};
            fiber.sleep(1_s);
        });
        simulation.run_for(1_ms);
        simulation.trace().subscribe(counts);
    }
    EXPECT_EQ(counts.events, 0);
}

std::vector<std::string> order_of_running(kernel::ReadyOrder order, std::uint64_t seed) {
    std::vector<std::string> ran;
    Simulation simulation(SimulationOptions{.seed = seed, .ready_order = order});
    Host& host = simulation.add_host({.name = "h"});
    for (const char* name : {"a", "b", "c", "d", "e"}) {
        host.start(name, [&ran, name](Fiber&) { ran.emplace_back(name); });
    }
    simulation.run_until_idle();
    return ran;
}

TEST(Simulation, fibers_ready_at_one_instant_run_in_fifo_or_seeded_order) {
    using enum kernel::ReadyOrder;
    const std::vector<std::string> in_order{"a", "b", "c", "d", "e"};
    EXPECT_EQ(order_of_running(kFifo, 1), in_order);
    EXPECT_NE(order_of_running(kRandom, 1), in_order);
    EXPECT_EQ(order_of_running(kRandom, 1), order_of_running(kRandom, 1));
    EXPECT_NE(order_of_running(kRandom, 1), order_of_running(kRandom, 2));
}

std::vector<std::string> order_with_priorities(std::uint64_t seed,
                                               std::vector<std::uint64_t> changes) {
    std::vector<std::string> ran;
    Simulation simulation({.seed = seed,
                           .ready_order = kernel::ReadyOrder::kPriority,
                           .priority_changes = std::move(changes)});
    Host& host = simulation.add_host({.name = "h"});
    Condition next;
    for (const char* name : {"a", "b", "c"}) {
        host.start(name, [&ran, &next, name](Fiber& fiber) {
            for (int i = 0; i < 3; ++i) {
                ran.emplace_back(name);
                next.wait(fiber);
            }
        });
    }
    for (const auto at : {1_ms, 2_ms, 3_ms}) {
        simulation.at(Instant::at(at), [&next] { next.notify_all(); });
    }
    simulation.run_until_idle();
    return ran;
}

TEST(Simulation, priorities_stay_the_same_until_a_step_changes_one) {
    const std::vector<std::string> ran = order_with_priorities(3, {});
    const std::vector first(ran.begin(), ran.begin() + 3);
    EXPECT_EQ(std::vector(ran.begin() + 3, ran.begin() + 6), first);
    EXPECT_EQ(std::vector(ran.begin() + 6, ran.end()), first);
    // At the fourth step the first one is ready again, and now runs last.
    const std::vector<std::string> changed = order_with_priorities(3, {3});
    EXPECT_EQ(std::vector(changed.begin(), changed.begin() + 3), first);
    EXPECT_EQ(std::vector(changed.begin() + 3, changed.begin() + 6),
              (std::vector{first[1], first[2], first[0]}));
    EXPECT_NE(order_with_priorities(4, {}), ran);
}

TEST(Simulation, a_fiber_that_yields_runs_after_all_others_in_each_order) {
    using enum kernel::ReadyOrder;
    for (const auto order : {kFifo, kRandom, kPriority}) {
        for (std::uint64_t seed = 1; seed <= 10; ++seed) {
            std::vector<std::string> ran;
            Simulation simulation({.seed = seed, .ready_order = order});
            simulation.add_host({.name = "h"}).start("p", [&](Fiber& fiber) {
                for (const char* name : {"a", "b"}) {
                    fiber.spawn([&ran, name](Fiber&) { ran.emplace_back(name); });
                }
                fiber.yield();
                ran.emplace_back("last");
            });
            simulation.run_until_idle();
            EXPECT_EQ(ran.back(), "last");
        }
    }
}

// Misuse by our own code ends the program with a message about the state of the simulation.

void with_fiber(FiberBody body) {
    Simulation simulation(SimulationOptions{.seed = 0x5eed, .reproduce = "assize run x.toml"});
    Host& host = simulation.add_host({.name = "h"});
    host.start("b1", std::move(body));
    simulation.run_for(10_ms);
}

TEST(SimulationDeathTest, waiting_outside_of_the_own_fiber_names_event_process_time_and_seed) {
    const auto misuse = [] {
        with_fiber([](Fiber& fiber) {
            fiber.sleep(1_ms);
            fiber.spawn([&fiber](Fiber&) { fiber.sleep(1_ms); });
            fiber.sleep(5_ms);
        });
    };
    EXPECT_DEATH(misuse(),
                 "invariant violated: a fiber waits that is not the one that runs.*"
                 "process b1 \\(incarnation 1\\), event #1, time 1.000000 ms, seed 0x5eed; "
                 "reproduce: assize run x.toml");
}

TEST(SimulationDeathTest, an_event_in_the_past_would_turn_time_back) {
    const auto misuse = [] {
        with_fiber([](Fiber& fiber) {
            fiber.sleep(1_ms);
            fiber.host().simulation().at(Instant::origin(), [] {});
        });
    };
    EXPECT_DEATH(misuse(), "invariant violated: an event is posted for the past");
}

TEST(SimulationDeathTest, a_fiber_cannot_join_itself) {
    const auto misuse = [] {
        with_fiber([](Fiber& fiber) {
            std::optional<FiberHandle> self;
            self = fiber.spawn([&self](Fiber& inner) { inner.join(*self); });
            fiber.sleep(1_ms);
        });
    };
    EXPECT_DEATH(misuse(), "invariant violated: a fiber joins itself");
}

TEST(SimulationDeathTest, a_simulation_cannot_run_inside_a_fiber) {
    const auto misuse = [] {
        with_fiber([](Fiber& fiber) { fiber.host().simulation().run_for(1_ms); });
    };
    EXPECT_DEATH(misuse(), "invariant violated: a simulation is run from inside");
}

TEST(SimulationDeathTest, a_thread_holds_one_simulation_at_a_time) {
    const auto misuse = [] {
        Simulation first(SimulationOptions{.seed = 1});
        Simulation second(SimulationOptions{.seed = 2});
    };
    EXPECT_DEATH(misuse(), "invariant violated: a second simulation in this thread");
}

}  // namespace
}  // namespace assize::sim
