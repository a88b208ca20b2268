#include "model/config/dynamic_settings.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <string_view>
#include <vector>

#include "model/config/parse.h"
#include "model/config/release.h"
#include "model/config/value.h"
#include "model/config/words.h"

namespace assize::model::config {

namespace {

std::vector<std::string> parts_of(std::string_view list) {
    std::vector<std::string> parts;
    for (const std::string_view each : Words(list, ',')) {
        if (!each.empty()) parts.emplace_back(each);
    }
    return parts;
}

/// Returns why a running broker cannot change the key to any value, or an empty text if it can.
std::string_view config_error_of(const KeyDefinition& key, Brokers whose) {
    switch (key.update) {
        case Update::kReadOnly: return "Cannot update these configs dynamically";
        case Update::kListener:
            return "These security configs can be dynamically updated only per-listener using the "
                   "listener prefix";
        case Update::kOwn:
            return whose == Brokers::kAll ? "Cannot update these configs at default cluster level"
                                          : "";
        case Update::kDynamic: return "";
    }
    return "";
}

/// Returns true if a number of threads changes by more than a factor of two.
bool changes_too_much(const KeyDefinition& key, const std::string& value,
                      const BrokerSettings& now) {
    if (!key.counts_threads) return false;
    const auto before = read_number(value_at_broker(key.name, now).value_or(""));
    const auto after = read_number(canonical_text(key, value).value_or(""));
    if (!before || !after) return false;
    return *after < *before / 2 || *after > *before * 2;
}

}  // namespace

std::optional<Operation> operation_of(std::int8_t number) {
    if (number < 0 || Operation(number) > Operation::kSubtract) return std::nullopt;
    return Operation(number);
}

bool apply(Scope scope, Operation operation, const std::string& key, const std::string& value,
           Settings& settings) {
    if (operation == Operation::kSet) {
        settings.insert_or_assign(key, value);
        return true;
    }
    if (operation == Operation::kDelete) {
        settings.erase(key);
        return true;
    }
    const KeyDefinition* definition = find_key(scope, key);
    if (!definition || definition->type != KeyType::kList) return false;
    const auto* now = sim::lookup(settings, key);
    std::vector<std::string> parts = parts_of(now ? *now : definition->default_text.value_or(""));
    for (std::string& each : parts_of(value)) {
        const auto found = std::ranges::find(parts, each);
        if (operation == Operation::kSubtract) {
            if (found != parts.end()) parts.erase(found);
        } else if (found == parts.end()) {
            parts.push_back(std::move(each));
        }
    }
    // Java splits an empty text into one empty part.
    if (value.empty() && operation == Operation::kAppend) parts.emplace_back();
    settings.insert_or_assign(key, fmt::format("{}", fmt::join(parts, ",")));
    return true;
}

std::optional<std::string> find_config_error(const Settings& after, Brokers whose,
                                             const BrokerConfig& config,
                                             const BrokerSettings& now) {
    for (const auto& [name, value] : after) {
        const KeyDefinition* key = find_key(config.release, Scope::kBroker, name);
        if (!key) continue;
        if (const auto obstacle = config_error_of(*key, whose); !obstacle.empty()) {
            return fmt::format("{}: {}", obstacle, name);
        }
        if (changes_too_much(*key, value, now)) {
            return fmt::format(
                "Dynamic thread count update validation failed for {}={}: value "
                "should be at least half and at most double the current value",
                name, value);
        }
    }
    const auto parsed = parse_onto(config, after, UnknownKeys::kIgnored);
    return parsed ? std::nullopt : std::optional(parsed.error().message);
}

}  // namespace assize::model::config
