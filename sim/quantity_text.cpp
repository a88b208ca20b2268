#include "sim/quantity_text.h"

#include <fmt/format.h>

#include <string_view>

namespace assize::sim {

namespace {

/// Units for long durations.
struct LongUnit {
    std::int64_t seconds;
    std::string_view name;
};
constexpr LongUnit kLongUnits[] = {{365 * 24 * 3600, "year"}, {24 * 3600, "day"}, {3600, "hour"}};

/// Removes the zeros at the end of a number with a decimal point, and the point if nothing follows.
std::string without_trailing_zeros(std::string number) {
    number.erase(number.find_last_not_of('0') + 1);
    if (number.ends_with('.')) number.pop_back();
    return number;
}

}  // namespace

std::string to_words(Duration duration) {
    const std::int64_t ns = duration.nanoseconds();
    if (ns < 0) return fmt::format("-{}", to_words(-duration));
    for (const LongUnit& unit : kLongUnits) {
        const std::int64_t unit_ns = unit.seconds * 1'000'000'000;
        if (ns == 0 || ns % unit_ns != 0) continue;
        const std::int64_t count = ns / unit_ns;
        return fmt::format("{} {}{}", count, unit.name, count == 1 ? "" : "s");
    }
    const auto in_unit = [ns](std::int64_t unit_ns, const char* unit) {
        const std::int64_t thousandths = ns % unit_ns * 1000 / unit_ns;
        return without_trailing_zeros(fmt::format("{}.{:03}", ns / unit_ns, thousandths)) + unit;
    };
    const bool is_in_seconds = ns % 100'000'000 == 0 || ns % 1'000'000 != 0;
    if (ns == 0 || (ns >= 1'000'000'000 && is_in_seconds)) return in_unit(1'000'000'000, "s");
    if (ns >= 1'000'000) return in_unit(1'000'000, "ms");
    return ns >= 1'000 ? in_unit(1'000, "us") : in_unit(1, "ns");
}

std::string to_words(Chance chance) {
    const std::uint32_t parts = chance.per_million();
    return without_trailing_zeros(fmt::format("{}.{:04}", parts / 10'000, parts % 10'000)) + "%";
}

}  // namespace assize::sim
