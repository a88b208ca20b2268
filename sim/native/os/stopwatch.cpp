#include "sim/native/os/stopwatch.h"

#include <chrono>
#include <ctime>

#include "sim/clock.h"
#include "sim/random.h"

namespace assize::os {

namespace {

std::int64_t now_ns(Stopwatch::Resolution resolution) {
    timespec now{};
    clock_gettime(resolution == Stopwatch::kCoarse ? CLOCK_MONOTONIC_COARSE : CLOCK_MONOTONIC,
                  &now);
    return now.tv_sec * 1'000'000'000 + now.tv_nsec;
}

}  // namespace

Stopwatch::Stopwatch(Resolution resolution)
    : resolution_(resolution), begun_ns_(now_ns(resolution)) {}

std::int64_t Stopwatch::elapsed_ns() const {
    return now_ns(resolution_) - begun_ns_;
}

std::int64_t own_cpu_ns() {
    return std::clock() * (1'000'000'000 / CLOCKS_PER_SEC);
}

sim::Duration date_shift_of_now() {
    const auto now = std::chrono::system_clock::now().time_since_epoch();
    const auto ms = std::chrono::duration_cast<std::chrono::milliseconds>(now).count();
    return sim::Duration::milliseconds(ms) - sim::kWallEpoch.since_origin();
}

std::uint64_t seed_of_now() {
    constexpr std::uint64_t kShort = 0xFFFF'FFFF'FF;  // Ten hex digits.
    const auto now = std::chrono::system_clock::now().time_since_epoch().count();
    return sim::Random(static_cast<std::uint64_t>(now)).next() & kShort;
}

}  // namespace assize::os
