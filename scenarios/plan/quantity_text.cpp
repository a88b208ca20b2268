#include "scenarios/plan/quantity_text.h"

#include <fmt/format.h>

#include <string_view>

namespace assize::scenarios {

namespace {

/// Units for long durations.
struct LongUnit {
    std::int64_t seconds;
    std::string_view name;
};
constexpr LongUnit kLongUnits[] = {{365 * 24 * 3600, "year"}, {24 * 3600, "day"}, {3600, "hour"}};

}  // namespace

std::string to_words(sim::Duration duration) {
    const std::int64_t ns = duration.nanoseconds();
    if (ns < 0) return "-" + to_words(-duration);
    for (const LongUnit& unit : kLongUnits) {
        const std::int64_t unit_ns = unit.seconds * 1'000'000'000;
        if (ns == 0 || ns % unit_ns != 0) continue;
        const std::int64_t count = ns / unit_ns;
        return fmt::format("{} {}{}", count, unit.name, count == 1 ? "" : "s");
    }
    if (ns % 1'000'000'000 == 0) return fmt::format("{}s", ns / 1'000'000'000);
    if (ns % 1'000'000 == 0 && ns < 1'000'000'000) return fmt::format("{}ms", ns / 1'000'000);
    if (ns % 100'000'000 == 0) {
        return fmt::format("{}.{}s", ns / 1'000'000'000, ns % 1'000'000'000 / 100'000'000);
    }
    if (ns % 1'000'000 == 0) return fmt::format("{}ms", ns / 1'000'000);
    if (ns % 1'000 == 0) return fmt::format("{}us", ns / 1'000);
    return fmt::format("{}ns", ns);
}

}  // namespace assize::scenarios
