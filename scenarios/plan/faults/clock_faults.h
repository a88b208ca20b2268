#pragma once

// Faults of wall clocks.

#include <cstdint>
#include <variant>

#include "scenarios/plan/faults/keys.h"
#include "sim/time.h"

namespace assize::scenarios::fault {

struct ClockJump {
    static constexpr FaultKind kKind{
        .name = "clock_jump",
        .meaning = "the wall clock is set forward, or back",
        .example = R"(clock_jump = { target = "broker-1", by = "-5s" })",
        .area = FaultArea::kClock,
        .lasting = Lasting::kAtOnce,
        .noun = kQuoted,
        .recovery = Recovery::kEndless,
        .silences = Silences::kNo,
        .on_kafka = on_kafka::kOnlyInVirtualTime};
    Target target;
    sim::Duration by = sim::Duration::zero();
    static void keys(auto add) {
        add(Key<&ClockJump::target, as::Target>{"target", "the process on the host with that clock",
                                                kRequired});
        add(Key<&ClockJump::by, as::Duration<-24 * 3650 * kHour, 24 * 3650 * kHour>>{
            "by", "the change of the clock; negative sets it back", kRequired});
    }
    bool operator==(const ClockJump&) const = default;
};

struct ClockDrift {
    static constexpr FaultKind kKind{
        .name = "clock_drift",
        .meaning = "the wall clock runs too fast, or too slow",
        .example = R"(clock_drift = { target = "broker-1", ppm = 200 })",
        .area = FaultArea::kClock,
        .lasting = Lasting::kUntilEnd,
        .noun = kQuoted,
        .recovery = Recovery::kEndless,
        .silences = Silences::kNo,
        .on_kafka = on_kafka::kOnlyInVirtualTime};
    Target target;
    std::int64_t parts_per_million = 0;
    static void keys(auto add) {
        add(Key<&ClockDrift::target, as::Target>{
            "target", "the process on the host with that clock", kRequired});
        add(Key<&ClockDrift::parts_per_million, as::Number<std::int64_t, -999'999, 1'000'000>>{
            "ppm", "the drift in parts per million; negative makes it slow", kRequired});
    }
    bool operator==(const ClockDrift&) const = default;
};

using ClockFault = std::variant<ClockJump, ClockDrift>;

}  // namespace assize::scenarios::fault
