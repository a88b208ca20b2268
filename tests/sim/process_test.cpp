#include "sim/process.h"

#include <gtest/gtest.h>

#include <stdexcept>
#include <string>
#include <vector>

#include "sim/events.h"
#include "sim/simulation.h"
#include "tests/sim/sync/sync_world.h"

namespace assize::sim {
namespace {

class ProcessTest : public SyncWorld {
protected:
    /// Records its destruction, and the incarnation in which it could still act.
    struct Noting {
        ProcessTest& test;
        Incarnation incarnation;
        std::string what;
        ~Noting() { test.note(what + (incarnation.alive() ? " alive" : " dead")); }
    };
};

TEST_F(ProcessTest, an_incarnation_ends_when_its_first_fiber_is_done) {
    Process& process = host_.start("p", [](Fiber& fiber) { fiber.sleep(5_ms); });
    simulation_.run_for(4_ms);
    EXPECT_TRUE(process.alive());
    simulation_.run_for(1_ms);
    EXPECT_FALSE(process.alive());
}

TEST_F(ProcessTest, a_crash_unwinds_every_fiber_youngest_first) {
    Process& process = host_.start("p", [this](Fiber& fiber) {
        const Noting first{*this, fiber.incarnation(), "first"};
        for (const char* name : {"second", "third"}) {
            fiber.spawn([this, name](Fiber& inner) {
                const Noting note{*this, inner.incarnation(), name};
                inner.sleep(1_s);
            });
        }
        fiber.sleep(1_s);
    });
    simulation_.run_for(1_ms);
    process.crash();
    EXPECT_FALSE(process.alive());
    simulation_.run_for(Duration::zero());
    EXPECT_EQ(notes_, (Notes{"third dead", "second dead", "first dead"}));
}

TEST_F(ProcessTest, a_process_that_crashes_itself_unwinds_at_its_next_wait) {
    host_.start("p", [this](Fiber& fiber) {
        const Noting first{*this, fiber.incarnation(), "first"};
        fiber.spawn([this](Fiber& inner) {
            const Noting note{*this, inner.incarnation(), "second"};
            inner.sleep(1_s);
        });
        fiber.sleep(1_ms);
        fiber.process().crash();
        notes_.push_back("goes on");
        fiber.sleep(1_ms);
        notes_.push_back("never");
    });
    simulation_.run_until_idle();
    EXPECT_EQ(notes_, (Notes{"goes on", "second dead", "first dead"}));
}

TEST_F(ProcessTest, waiting_while_unwinding_returns_at_once) {
    struct Waits {
        Fiber& fiber;
        std::vector<std::string>& notes;
        ~Waits() {
            if (fiber.wait(nullptr, fiber.after(1_s)) == Wake::kKilled) notes.push_back("killed");
        }
    };
    Process& process = host_.start("p", [this](Fiber& fiber) {
        const Waits waits{fiber, notes_};
        fiber.sleep(1_s);
    });
    simulation_.run_for(1_ms);
    process.crash();
    simulation_.run_for(Duration::zero());
    EXPECT_EQ(notes_, Notes{"killed"});
}

TEST_F(ProcessTest, a_new_incarnation_begins_with_the_same_body_and_another_number) {
    std::vector<std::uint32_t> lives;
    Process& process = host_.start("p", [&](Fiber& fiber) {
        lives.push_back(fiber.incarnation().id().value());
        fiber.sleep(1_s);
    });
    simulation_.run_for(1_ms);
    process.crash();
    process.start();
    simulation_.run_for(1_ms);
    EXPECT_EQ(lives, (std::vector<std::uint32_t>{1, 2}));
    EXPECT_TRUE(process.alive());
}

// The destructors of the old incarnation run after the new one has started: they must not act in
// it.
TEST_F(ProcessTest, what_an_old_incarnation_states_in_its_destructors_is_not_recorded) {
    struct StatesAtEnd {
        Incarnation incarnation;
        ~StatesAtEnd() {
            EXPECT_EQ(incarnation.emit(ProcessPaused{}, {.changed = Changed::kYes}), std::nullopt);
        }
    };
    Process& process = host_.start("p", [](Fiber& fiber) {
        const StatesAtEnd at_end{fiber.incarnation()};
        fiber.sleep(1_s);
    });
    simulation_.run_for(1_ms);
    process.crash();
    process.start();
    const std::uint64_t events = simulation_.trace().size();
    simulation_.run_for(1_ms);
    EXPECT_EQ(simulation_.trace().size(), events);
    process.crash();
    simulation_.run_for(1_ms);
}

// Neither in its own incarnation, which has ended, nor in the next, which has started.
TEST_F(ProcessTest, a_fiber_that_unwinds_spawns_nothing) {
    struct SpawnsAtEnd {
        Fiber& fiber;
        Notes& notes;
        ~SpawnsAtEnd() {
            const FiberHandle handle = fiber.spawn([this](Fiber&) { notes.push_back("ran"); });
            if (handle.finished()) notes.push_back("nothing spawned");
        }
    };
    Process& process = host_.start("p", [this](Fiber& fiber) {
        const SpawnsAtEnd at_end{fiber, notes_};
        fiber.sleep(1_s);
    });
    simulation_.run_for(1_ms);
    process.crash();
    process.start();
    simulation_.run_for(1_ms);
    EXPECT_EQ(notes_, Notes{"nothing spawned"});
}

TEST_F(ProcessTest, a_paused_process_resumes_to_find_its_deadlines_passed) {
    std::vector<Duration> woken;
    Process& process = host_.start("p", [&](Fiber& fiber) {
        for (;;) {
            fiber.sleep(10_ms);
            woken.push_back(fiber.now().since_origin());
        }
    });
    simulation_.run_for(15_ms);
    process.pause();
    EXPECT_TRUE(process.paused());
    simulation_.run_for(100_ms);
    EXPECT_EQ(woken.size(), 1u);
    process.resume();
    simulation_.run_for(11_ms);
    EXPECT_EQ(woken, (std::vector<Duration>{10_ms, 115_ms, 125_ms}));
}

TEST_F(ProcessTest, a_paused_process_can_be_killed) {
    Process& process = host_.start("p", [this](Fiber& fiber) {
        const Noting note{*this, fiber.incarnation(), "first"};
        fiber.sleep(1_ms);
        fiber.sleep(1_s);
    });
    simulation_.run_for(Duration::zero());
    process.pause();
    simulation_.run_for(5_ms);
    process.crash();
    simulation_.run_for(Duration::zero());
    EXPECT_EQ(notes_, Notes{"first dead"});
}

TEST_F(ProcessTest, an_exception_ends_the_simulation_and_names_process_time_and_event) {
    host_.start("b1", [](Fiber& fiber) {
        fiber.sleep(2'500_us);
        throw std::runtime_error("out of luck");
    });
    bool other_ran_on = false;
    host_.start("b2", [&](Fiber& fiber) {
        fiber.sleep(3_ms);
        other_ran_on = true;
    });
    try {
        simulation_.run_until_idle();
        FAIL() << "nothing was thrown";
    } catch (const ProcessFailure& failure) {
        EXPECT_STREQ(failure.what(),
                     "process b1 (incarnation 1) ended by an exception at 2.500000 ms, after event "
                     "#2: out of luck");
        EXPECT_THROW(std::rethrow_exception(failure.cause()), std::runtime_error);
    }
    EXPECT_THROW(simulation_.run_until_idle(), ProcessFailure);
    EXPECT_FALSE(other_ran_on);
}

// The runtime counts exceptions in flight per thread; fibers must not see each other's.
TEST_F(ProcessTest, fibers_that_wait_inside_a_catch_block_keep_their_own_exception) {
    for (const char* name : {"one", "two"}) {
        host_.start(name, [this, name](Fiber& fiber) {
            try {
                throw std::runtime_error(name);
            } catch (const std::runtime_error&) {
                fiber.sleep(1_ms);
                try {
                    throw;
                } catch (const std::runtime_error& again) {
                    notes_.push_back(std::string(name) + " has " + again.what());
                }
            }
        });
    }
    simulation_.run_until_idle();
    EXPECT_EQ(notes_, (Notes{"one has one", "two has two"}));
}

TEST(ProcessDeathTest, a_fiber_that_swallows_its_kill_exception_stops_the_program) {
    const auto swallow = [] {
        Simulation simulation(SimulationOptions{.seed = 1});
        Host& host = simulation.add_host({.name = "h"});
        Process& process = host.start("stubborn", [](Fiber& fiber) {
            for (;;) {
                try {
                    fiber.sleep(1_s);
                } catch (...) {
                }
            }
        });
        simulation.run_for(1_ms);
        process.crash();
        simulation.run_for(1_ms);
    };
    EXPECT_DEATH(swallow(), "invariant violated: a fiber swallows the exception that kills it");
}

}  // namespace
}  // namespace assize::sim
