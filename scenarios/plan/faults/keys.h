#pragma once

// The terms in which a type of fault describes itself: docs/architecture.md#adding-a-fault.

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "model/facts/trial.h"

namespace assize::scenarios {

/// A type of fault or operator action. Scenario files, reports, `assize list faults`, the JSON
/// Schema and docs/scenarios.md use this description.
struct FaultKind {
    std::string_view name;     // The key in a [[fault]].
    std::string_view meaning;  // A sentence without capital letter and full stop.
    std::string_view example;  // A line of a [[fault]].
    model::FaultArea area;
    model::Lasting lasting;
};

/// The processes or hosts that a fault affects: "broker-1", "producer-1", "brokers", "controllers",
/// "clients", "nodes", "controller" (the active one), "zookeepers", "zookeeper leader",
/// "zookeeper followers", "leader(orders-0)", "followers(orders-0)",
/// "isr(orders-0)", "follower(orders-0, 1)" (the nth by id, from 0), "coordinator(billing)" (of a
/// group or a transactional id), "member(billing, 0)" (the nth consumer of the group), "rack(a)"
/// (its nodes and clients), "client(my-id)" (those with that client.id), "app" (the copies
/// of the application), "app-1". A role is resolved when
/// the fault begins. Scenarios can also have
/// "random broker", "random rack", "random follower of orders-0" etc.; plans cannot.
using Target = std::string;

/// Returns one target that selects all these: the value of `crash = ["broker-1", "rack(b)"]`.
/// Only keys of the type as::Target and RandomFaults::targets can have it. Requires: not empty.
Target list_of(const std::vector<Target>& targets);
/// The inverse of list_of(). A target that is no list is its own only part.
std::vector<Target> parts_of(const Target& target);

namespace fault {

using model::FaultArea;
using model::Lasting;

/// Types of keys. The type determines how a value is read, written and checked, and what it refers
/// to: random targets are drawn, and the shrinker drops references to what it removed.
namespace as {

struct Target {};
struct Targets {};
struct TargetGroups {};  // At least two lists of targets.
struct Broker {};        // An id.
struct Brokers {};       // At least one id.
struct Topic {};
struct Partition {};  // "orders-0"
struct Group {};
struct TransactionalId {};

/// The base of the types that refer to nothing in a plan.
struct Plain {};
struct Flag : Plain {};
struct Api : Plain {};  // Kafka's name for a request.
struct Text : Plain {};
struct Chance : Plain {};
struct PartitionCount : Plain {};
struct User : Plain {};
struct ScramUser : Plain {};
/// `limits`: the minimum, and optionally the maximum; for durations in nanoseconds.
template <class Integer, std::int64_t... limits>
struct Number : Plain {};
template <std::int64_t... limits>
struct Duration : Plain {};
/// `words`: an array with the name of each enumerator, in order.
template <class Enum, const auto& words>
struct Word : Plain {};
template <class Config>
struct Settings : Plain {};

}  // namespace as

inline constexpr std::int64_t kHour = 3'600'000'000'000;
inline constexpr bool kRequired = true;

/// A key of an action in a file, and the member that holds its value. The first key of an action
/// can be given without a table if no other is required: crash = "broker-1".
template <auto member, class Type>
struct Key {
    std::string_view name;
    std::string_view documentation;
    bool is_required = false;
};

/// A conflict between the values of an action, from its optional member function errors().
struct KeyError {
    std::string_view key;  // Empty: the error is reported at the table.
    std::string message;
};
using KeyErrors = std::vector<KeyError>;

}  // namespace fault

}  // namespace assize::scenarios
