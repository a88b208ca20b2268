#pragma once

// Delays inside a node. See docs/guides/faults.md#delays-inside-a-node.

#include <algorithm>
#include <array>
#include <cstdint>
#include <optional>
#include <string_view>
#include <variant>

#include "model/events/delay.h"
#include "scenarios/plan/faults/keys.h"
#include "sim/random.h"
#include "sim/time.h"

namespace assize::scenarios::fault {

inline constexpr auto kDelayPointNames = [] {
    std::array<std::string_view, model::kDelayPoints.size()> names;
    std::ranges::transform(model::kDelayPoints, names.begin(), &model::DelayPointInfo::name);
    return names;
}();

struct Delay {
    static constexpr FaultKind kKind{
        .name = "delay",
        .meaning = "work inside a node waits at one point; it continues at the latest at the end",
        .example = R"(delay = { target = "brokers", point = "coordinator_load", by = "2s" })",
        .area = FaultArea::kDelay,
        .lasting = Lasting::kUntilEnd,
        .noun = kQuoted,
        .recovery = Recovery::kAllSteps,
        .silences = Silences::kNo,
        .on_kafka = "the proxy cannot delay work inside a node"};
    Target target;
    model::DelayPoint point = model::DelayPoint::kRequestQueue;
    sim::Duration by = sim::Duration::zero();
    /// The maximum number of delays, counted over all targets together.
    std::optional<std::uint64_t> count = std::nullopt;
    std::optional<sim::Chance> chance = std::nullopt;
    static void keys(auto add) {
        add(Key<&Delay::target, as::Target>{"target", "the broker or controller", kRequired});
        add(Key<&Delay::point, as::Word<model::DelayPoint, kDelayPointNames>>{
            "point", "the place of the delay: assize list delays", kRequired});
        add(Key<&Delay::by, as::Duration<1, 24 * kHour>>{"by", "the duration of each wait",
                                                         kRequired});
        add(Key<&Delay::count, as::Number<std::uint64_t, 1, 1'000'000'000>>{
            "count", "only so many waits; default: no limit"});
        add(Key<&Delay::chance, as::Chance>{"chance", "the chance that work waits; default: 100%"});
    }
    bool operator==(const Delay&) const = default;
};

using DelayFault = std::variant<Delay>;

}  // namespace assize::scenarios::fault
