// No plan of ours comes out in two ways, so that the runs which do are those of two plans.

#include "scenarios/launch/run_command.h"

#include <gtest/gtest.h>
#include <sys/mman.h>
#include <unistd.h>

#include <cstdint>
#include <cstdio>
#include <optional>
#include <string>

#include "sim/events.h"
#include "sim/native/os/owned_descriptor.h"

namespace assize::scenarios {
namespace {

using namespace sim::literals;

/// A run in which two hosts boot, the second of which is this one, and its hash.
LiveRun run_of(std::uint32_t host, std::uint64_t trace_hash) {
    LiveRun run;
    run.result.trace_hash = trace_hash;
    sim::Trace trace;
    const reports::EventRecorder recorder(trace, run.log);
    const auto boot = [&](std::uint32_t number, sim::Duration at) {
        trace.emit(sim::Instant::origin() + at, std::nullopt,
                   sim::HostBooted{.host = sim::HostId(number)}, {.changed = sim::Changed::kYes});
    };
    boot(1, 1_ms);
    boot(host, 2_ms);
    return run;
}

struct Response {
    ExitCode code;
    std::string errors;
};

Response response_to(const LiveRun& first, const LiveRun& second) {
    const os::OwnedDescriptor original(dup(STDERR_FILENO));
    const os::OwnedDescriptor captured(memfd_create("stderr", 0));
    dup2(captured.get(), STDERR_FILENO);
    const ExitCode code =
        compare_runs(Plan{.scenario = "small", .seed = 42}, first, second, "assize run x.toml");
    std::fflush(stderr);
    dup2(original.get(), STDERR_FILENO);
    std::string errors(static_cast<std::size_t>(lseek(captured.get(), 0, SEEK_END)), ' ');
    EXPECT_EQ(pread(captured.get(), errors.data(), errors.size(), 0), std::ssize(errors));
    return {code, errors};
}

TEST(TwoRunsOfAPlan, that_are_the_same_are_no_news) {
    const Response response = response_to(run_of(2, 7), run_of(2, 7));
    EXPECT_EQ(response.code, ExitCode::kHeld);
    EXPECT_EQ(response.errors, "");
}

TEST(TwoRunsOfAPlan, that_differ_name_the_first_event_that_does) {
    const Response response = response_to(run_of(2, 7), run_of(3, 8));
    EXPECT_EQ(response.code, ExitCode::kNonDeterminism);
    EXPECT_EQ(static_cast<int>(response.code), 3) << "as the contract says";
    EXPECT_NE(response.errors.find("two runs of the same plan differ, with seed 42: event #2 is "
                                   "the first that differs"),
              std::string::npos)
        << response.errors;
    EXPECT_NE(response.errors.find("host=2"), std::string::npos) << response.errors;
    EXPECT_NE(response.errors.find("host=3"), std::string::npos) << response.errors;
    EXPECT_NE(response.errors.find("Reproduce:  assize run x.toml --check-determinism"),
              std::string::npos);
}

TEST(TwoRunsOfAPlan, that_differ_in_their_hashes_alone_differ_too) {
    const Response response = response_to(run_of(2, 7), run_of(2, 8));
    EXPECT_EQ(response.code, ExitCode::kNonDeterminism);
    EXPECT_NE(response.errors.find("their trace hashes differ"), std::string::npos);
}

}  // namespace
}  // namespace assize::scenarios
