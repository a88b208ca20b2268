#include <fmt/format.h>

#include <string>

#include "sim/native/os/machine_state.h"
#include "sim/simulation.h"
#include "tests/bench/kernel_bench.h"
#include "tests/sim/sync/channel.h"

namespace assize::bench {

namespace {

constexpr std::uint32_t kProcesses = 10'000;

}  // namespace

double resident_bytes_per_process() {
    sim::Channel<int> nothing(1);
    sim::Simulation simulation(sim::SimulationOptions{.seed = 1});
    sim::Host& host = simulation.add_host({.name = "host"});
    const std::int64_t before = os::resident_memory_bytes();
    for (std::uint32_t i = 0; i < kProcesses; ++i) {
        host.start(fmt::format("p{}", i),
                   [&nothing](sim::Fiber& fiber) { (void)nothing.receive(fiber); });
    }
    simulation.run_until_idle();
    return static_cast<double>(os::resident_memory_bytes() - before) / kProcesses;
}

}  // namespace assize::bench
