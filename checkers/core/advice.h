#pragma once

#include <cstdint>
#include <cstdlib>
#include <string>
#include <string_view>
#include <vector>

#include "checkers/core/impact.h"
#include "sim/sentence.h"

namespace assize::checkers {

/// A change of something that took part in an effect. The checkers propose it, and
/// scenarios/run/experiments/ measures whether the effect depends on it.
struct Advice {
    /// The guarantee that the change would have preserved, such as "durability.acked-survives". May
    /// be empty.
    std::string property;
    /// The owner of the setting, such as "producer-1", "topic orders", "brokers" or
    /// "controllers".
    std::string where;
    std::string key;          // Kafka's name for the setting, such as "acks".
    std::string present;      // The value that the run used, such as "1".
    std::string proposed;     // The recommended value, such as "all".
    sim::Sentence cost = {};  // A sentence that describes the cost of the change.

    /// The arguments of --set for the whole fix, which may consist of several changes. Empty if
    /// they are not known.
    std::vector<std::string> set = {};
    bool tested = false;  // True if a run has applied `set`. Only then are the next fields valid.
    EffectSizes before = {};
    EffectSizes after = {};
    std::int64_t further_seeds = 0;  // The number of other seeds with which the fix also helped.
    bool passes = true;              // False if the run fails with the fix.
    std::pair<std::string, std::string> identity = {};  // See Obstacle::identity.
    /// For change::kReplicas, the brokers that `present` and `proposed` name, in ascending order.
    std::pair<std::vector<std::int32_t>, std::vector<std::int32_t>> replicas = {};
};

/// Advice::present for a limit that is not set.
inline constexpr std::string_view kUnlimitedValue = "unlimited";

inline bool is_raised(const Advice& change) {
    return change.present != kUnlimitedValue &&
           std::atoll(change.proposed.c_str()) > std::atoll(change.present.c_str());
}

/// The keys of the changes that are not settings of Kafka, and that several layers know.
namespace change {
inline constexpr std::string_view kDeadLetters = "dead-letter topic";
inline constexpr std::string_view kMembers = "members";
inline constexpr std::string_view kReplicas = "replicas";
inline constexpr std::string_view kRestart = "restart";  // Advice::proposed is its time.
inline constexpr std::string_view kThrottle = "replication throttle";
}  // namespace change

}  // namespace assize::checkers
