#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/time.h"

namespace assize::scenarios {

/// The target that selects all copies of the application.
inline constexpr std::string_view kAppTarget = "app";
inline constexpr std::string_view kRandomApp = "random app";
inline constexpr std::int32_t kAppCopiesMost = 32;

/// The part of a record that tells it from all others of its topic.
struct IdentityPlan {
    enum class Part : std::uint8_t { kKey, kValue, kHeader, kJson };
    Part part = Part::kValue;
    /// The name of the header, or the path of a field in the value, such as "order.id".
    std::string name = {};
    bool operator==(const IdentityPlan&) const = default;
};

enum class DeliveryGuarantee : std::uint8_t { kExactlyOnce, kAtLeastOnce, kAtMostOnce };

/// A promise of the application: each input reaches the output as often as the guarantee says.
/// Invariant: exactly one of `to` and `group` is set, and `group` only with `from`. With `to`,
/// AppPlan::identity has both topics.
struct DeliveryPlan {
    /// A topic. None: the ids that the application has reported as accepted.
    std::optional<std::string> from = std::nullopt;
    std::optional<std::string> to = std::nullopt;     // A topic.
    std::optional<std::string> group = std::nullopt;  // Its records reported as processed.
    DeliveryGuarantee guarantee = DeliveryGuarantee::kExactlyOnce;
    bool operator==(const DeliveryPlan&) const = default;
};

/// The end of a session: when all copies have exited, or also when they have caught up.
enum class AppUntil : std::uint8_t { kCaughtUp, kExit };

/// The table [app]: the COMMAND of `assize serve` as a part of the scenario.
struct AppPlan {
    std::int32_t copies = 1;
    std::optional<AppUntil> until = std::nullopt;  // None: kCaughtUp if there are producers.
    /// The longest time without progress on a healthy cluster.
    sim::Duration timeout = sim::Duration::seconds(60);
    std::map<std::string, IdentityPlan> identity = {};  // By topic.
    std::vector<DeliveryPlan> deliveries = {};
    bool operator==(const AppPlan&) const = default;
};

/// Returns the name of the process and the host of a copy, counted from 1: "app-1".
inline std::string name_of_copy(std::int32_t copy) {
    return std::string(kAppTarget) + "-" + std::to_string(copy);
}
inline std::vector<std::string> names_of_copies(const std::optional<AppPlan>& app) {
    std::vector<std::string> names;
    for (std::int32_t copy = 1; app && copy <= app->copies; ++copy) {
        names.push_back(name_of_copy(copy));
    }
    return names;
}
/// Returns true for "app-" and a number, whether or not that copy exists.
constexpr bool is_name_of_copy(std::string_view name) {
    return name.size() > 4 && name.starts_with("app-") &&
           name.find_first_not_of("0123456789", 4) == std::string_view::npos;
}

}  // namespace assize::scenarios
