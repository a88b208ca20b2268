#include "model/config/value.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <array>

#include "model/config/iso_duration.h"
#include "model/config/words.h"
#include "sim/numbers.h"

namespace assize::model::config {

using namespace sim::literals;

namespace {

constexpr std::array kAutoOffsetResets = {
    std::pair{AutoOffsetReset::kLatest, std::string_view("latest")},
    std::pair{AutoOffsetReset::kEarliest, std::string_view("earliest")},
    std::pair{AutoOffsetReset::kNone, std::string_view("none")},
};
constexpr std::string_view kByDuration = "by_duration:";
constexpr std::string_view kClassesOfAssignors = "org.apache.kafka.clients.consumer.";

}  // namespace

std::optional<AutoOffsetReset> Value<AutoOffsetReset>::read(std::string_view text,
                                                            const ValueFormat&) {
    for (const auto& [value, name] : kAutoOffsetResets) {
        if (name == text) return value;
    }
    if (!text.starts_with(kByDuration)) return std::nullopt;
    const auto age = read_iso_duration(text.substr(kByDuration.size()));
    if (!age || *age < sim::Duration::zero()) return std::nullopt;
    return AutoOffsetReset::by_duration(*age);
}

std::optional<std::string> Value<AutoOffsetReset>::write(const AutoOffsetReset& value,
                                                         const ValueFormat&) {
    for (const auto& [each, name] : kAutoOffsetResets) {
        if (each == value) return std::string(name);
    }
    return std::string(kByDuration) + write_iso_duration(value.age);
}

std::optional<std::int64_t> read_number(std::string_view text) {
    if (text.starts_with('+') && !text.starts_with("+-")) text.remove_prefix(1);
    return sim::parse_number<std::int64_t>(text);
}

sim::Duration unit_of(std::string_view key) {
    if (key.ends_with(".seconds")) return 1_s;
    if (key.ends_with(".minutes")) return 60_s;
    if (key.ends_with(".hours")) return 3600_s;
    return 1_ms;
}

std::optional<BrokerId> Value<BrokerId>::read(std::string_view text, const ValueFormat& format) {
    const auto id = Value<std::int32_t>::read(text, format);
    if (!id) return std::nullopt;
    return BrokerId(*id);
}
std::optional<std::string> Value<BrokerId>::write(BrokerId value, const ValueFormat&) {
    return std::to_string(value.value());
}

// Values beyond the range of sim::Duration become its minimum or maximum.
std::optional<sim::Duration> Value<sim::Duration>::read(std::string_view text,
                                                        const ValueFormat& format) {
    const auto count = read_number(text);
    if (!count) return std::nullopt;
    const std::int64_t unit = unit_of(format.key.name).nanoseconds();
    if (*count > sim::Duration::max().nanoseconds() / unit) return sim::Duration::max();
    if (*count < -sim::Duration::max().nanoseconds() / unit) return -sim::Duration::max();
    return sim::Duration::nanoseconds(*count * unit);
}
std::optional<std::string> Value<sim::Duration>::write(sim::Duration value,
                                                       const ValueFormat& format) {
    if (value != sim::Duration::max()) return std::to_string(value / unit_of(format.key.name));
    return format.key.type == KeyType::kLong
               ? std::to_string(std::numeric_limits<std::int64_t>::max())
               : std::to_string(std::numeric_limits<std::int32_t>::max());
}

std::optional<Ratio> Value<Ratio>::read(std::string_view text, const ValueFormat&) {
    if (text == kNan) return Ratio::nan();
    const auto number = Decimal::read(text);
    if (!number) return std::nullopt;
    return Ratio{static_cast<std::int32_t>(number->per_million())};
}
std::optional<std::string> Value<Ratio>::write(Ratio value, const ValueFormat&) {
    if (value == Ratio::nan()) return std::string(kNan);
    return Decimal::read(fmt::format("{}e-6", value.per_million))->write();
}

std::optional<std::vector<std::string>> Value<std::vector<std::string>>::read(std::string_view text,
                                                                              const ValueFormat&) {
    std::vector<std::string> list;
    for (const std::string_view each : Words(text, ',')) list.emplace_back(each);
    return list;
}
std::optional<std::string> Value<std::vector<std::string>>::write(
    const std::vector<std::string>& value, const ValueFormat&) {
    return fmt::format("{}", fmt::join(value, ","));
}

std::optional<std::vector<Assignor>> Value<std::vector<Assignor>>::read(std::string_view text,
                                                                        const ValueFormat& format) {
    std::vector<Assignor> list;
    for (const std::string_view each : Words(text, ',')) {
        const auto assignor = EnumValue<Assignor>::read(each, format);
        if (!assignor) return std::nullopt;
        list.push_back(*assignor);
    }
    return list;
}
std::optional<std::string> Value<std::vector<Assignor>>::write(const std::vector<Assignor>& value,
                                                               const ValueFormat&) {
    std::string text;
    for (const Assignor assignor : value) {
        for (const auto& [each, name] : spellings(assignor)) {
            if (each != assignor || !name.starts_with(kClassesOfAssignors)) continue;
            text += fmt::format("{}{}", text.empty() ? "" : ",", name);
        }
    }
    return text;
}

std::optional<CleanupPolicy> Value<CleanupPolicy>::read(std::string_view text, const ValueFormat&) {
    bool deletes = false;
    bool compacts = false;
    for (const std::string_view each : Words(text, ',')) {
        deletes = deletes || each == "delete";
        compacts = compacts || each == "compact";
    }
    if (compacts) return deletes ? CleanupPolicy::kCompactAndDelete : CleanupPolicy::kCompact;
    return deletes ? CleanupPolicy::kDelete : CleanupPolicy::kNone;
}

}  // namespace assize::model::config
