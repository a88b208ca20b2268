#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace assize::checkers {

/// A measurement for which a scenario can set a limit. See
/// docs/reference/verdict.md#limits-on-service.
enum class Measure : std::uint8_t {
    kFailedSends,
    kWriteOutage,
    kReadOutage,
    kSendLatency,
    kEndToEnd,
    kRebalances,
};
/// The keys of [expect.limits], in the order of Measure.
inline constexpr auto kMeasureNames =
    std::to_array<std::string_view>({"failed_sends", "write_outage", "read_outage",
                                     "send_latency_p99", "end_to_end_p99", "rebalances"});
constexpr std::string_view to_string(Measure measure) {
    const auto index = static_cast<std::size_t>(measure);
    return index < kMeasureNames.size() ? kMeasureNames[index] : "?";
}

/// The largest value that a scenario accepts for a measurement.
struct ServiceLimit {
    enum class Unit : std::uint8_t { kCount, kPartsPerMillion, kNanoseconds };

    Measure measure = Measure::kFailedSends;
    Unit unit = Unit::kCount;
    std::int64_t most = 0;

    bool operator==(const ServiceLimit&) const = default;
};

/// The result of checking a run against one limit.
struct LimitVerdict {
    ServiceLimit limit;
    /// The measured value, in the unit of the limit. If the run had nothing to measure, this field
    /// is std::nullopt and the run is undecided.
    std::optional<std::int64_t> observed = std::nullopt;
    /// The client, group or records that produced the measured value. If `observed` is empty, the
    /// reason why nothing was measured.
    std::string detail = {};

    bool is_exceeded() const { return observed > limit.most; }
    bool is_met() const { return observed && !is_exceeded(); }
};

}  // namespace assize::checkers
