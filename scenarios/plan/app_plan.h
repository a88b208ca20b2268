#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/time.h"

namespace assize::scenarios {

/// The fault target that selects all running instances ("copies") of the user's application.
inline constexpr std::string_view kAppTarget = "app";
inline constexpr std::string_view kRandomApp = "random app";
inline constexpr std::int32_t kMaxAppCopies = 32;

/// The part of a record that identifies the record uniquely within its topic.
struct IdentityPlan {
    enum class Part : std::uint8_t { kKey, kValue, kHeader, kJson };
    Part part = Part::kValue;
    /// The name of the header, or the path of a field in the value, such as "order.id".
    std::string name = {};
    bool operator==(const IdentityPlan&) const = default;
};

enum class DeliveryGuarantee : std::uint8_t { kExactlyOnce, kAtLeastOnce, kAtMostOnce };
/// The inputs that must stay in order: those with the same key, or all inputs of a partition.
enum class DeliveryOrder : std::uint8_t { kKey, kPartition };

/// A delivery guarantee of the application. It states how often each input reaches the output.
/// Invariant: Exactly one of `to` and `group` is set. If `group` is set, `from` is set too. If `to`
/// is set, AppPlan::identity has entries for the input and output topics.
struct DeliveryPlan {
    /// The input topic. If this is empty, the inputs do not come from a topic. They are the ids
    /// that the application reports as accepted.
    std::optional<std::string> from = std::nullopt;
    std::vector<std::string> to = {};  // The output topics. An output in any of them counts.
    /// If this is set, the outputs are not records in a topic. Instead, an input counts as
    /// delivered when this consumer group reports it as processed.
    std::optional<std::string> group = std::nullopt;
    DeliveryGuarantee guarantee = DeliveryGuarantee::kExactlyOnce;
    std::optional<DeliveryOrder> order = std::nullopt;
    bool operator==(const DeliveryPlan&) const = default;
};

/// When an `assize serve` session ends. A session always ends when all instances of the user's
/// application have exited. With kCaughtUp, it also ends when they have caught up with their input.
enum class AppUntil : std::uint8_t { kCaughtUp, kExit };

/// The table [app] of a scenario file. It describes the user's application, which is started by
/// `assize serve SCENARIO -- COMMAND`.
struct AppPlan {
    std::int32_t copies = 1;
    /// When `assize serve` stops. The default is kCaughtUp if the scenario has producers.
    std::optional<AppUntil> until = std::nullopt;
    /// The longest time that the application may make no progress while its brokers are available.
    sim::Duration timeout = sim::Duration::seconds(60);
    /// How the records of each topic are identified.
    std::map<std::string, IdentityPlan> identity = {};
    std::vector<DeliveryPlan> deliveries = {};
    /// The committed offsets that the application finds at its start, by group and by partition.
    std::map<std::string, std::map<std::string, std::int64_t>> offsets = {};
    bool operator==(const AppPlan&) const = default;
};

/// Returns the name of one instance ("copy") of the user's application, such as "app-1". Instances
/// are counted from 1. The instance's process and its host both have this name.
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
/// Returns true if `name` is "app-" followed by a number. Does not check that the user's
/// application has an instance with this number.
constexpr bool is_name_of_copy(std::string_view name) {
    return name.size() > 4 && name.starts_with("app-") &&
           name.find_first_not_of("0123456789", 4) == std::string_view::npos;
}

}  // namespace assize::scenarios
