#pragma once

#include <bit>
#include <cstdint>

namespace assize::model::wire {

/// Type of quotas in Kafka's messages, an IEEE 754 number. The model stores quotas so, and
/// calculates with integers: floating point is not used elsewhere.
using Float64 = double;

constexpr std::uint64_t to_bits(Float64 value) {
    return std::bit_cast<std::uint64_t>(value);
}
constexpr Float64 float64_of_bits(std::uint64_t bits) {
    return std::bit_cast<Float64>(bits);
}

/// Returns a positive value in millionths. Values above 10^12 count as that.
constexpr std::int64_t millionths(Float64 value) {
    if (!(value < 1e12)) return 1'000'000'000'000'000'000;
    const auto whole = static_cast<std::int64_t>(value);
    const auto rest = static_cast<std::int64_t>((value - static_cast<Float64>(whole)) * 1e6);
    return whole == 0 && rest == 0 ? 1 : whole * 1'000'000 + rest;
}

/// Returns true if the value is at most `max` and an integer, within Kafka's tolerance of one
/// millionth. Requires: `value` is not negative.
constexpr bool is_whole(Float64 value, std::int64_t max) {
    if (!(value < static_cast<Float64>(max))) return value == static_cast<Float64>(max);
    const auto whole = static_cast<Float64>(static_cast<std::int64_t>(value));
    return value - whole <= 1e-6 && whole - value <= 1e-6;
}

}  // namespace assize::model::wire
