#pragma once

// Each fault declares its name and its keys with the types in this file. See
// docs/internals/architecture.md#adding-a-fault.

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "model/events/trial.h"

namespace assize::scenarios {

/// A member without a default value. The compiler rejects an initializer that omits it.
template <class Enum>
struct RequiredMember {
    constexpr RequiredMember(Enum given) : value(given) {}
    constexpr operator Enum() const { return value; }
    Enum value;
};

/// A type of fault or operator action. Scenario files, reports, `assize list faults`, the JSON
/// Schema and docs/reference/fault-actions.md use this description. All members are required.
struct FaultKind {
    std::string_view name;     // The key that selects this action in a [[fault]] table.
    std::string_view meaning;  // One sentence, without an initial capital or a full stop.
    std::string_view example;  // An example line for a [[fault]] table.
    RequiredMember<model::FaultArea> area;
    RequiredMember<model::Lasting> lasting;
    /// The name of the fault in a sentence, in which "{}" stands for the targets, or
    /// fault::kQuoted.
    std::string_view noun;
    /// The stalls that the fault explains. Most faults need Recovery::kAllSteps, which requires
    /// that clients recover within their timeouts after the fault has ended.
    model::Recovery recovery;
    RequiredMember<model::Silences> silences;
    /// on_kafka::kSupported, or the reason why the fault cannot be given to real nodes.
    std::string_view on_kafka;
};

/// The processes or hosts that a fault affects. A target has one of these forms:
/// - A name, such as "broker-1", "producer-1" or "app-1".
/// - A set: "brokers", "controllers", "clients", "nodes", "zookeepers", or "app" for all instances
///   of the user's application.
/// - A role in the cluster: "controller" (the active controller), "zookeeper leader" or
///   "zookeeper followers".
/// - A role in a partition: "leader(orders-0)", "followers(orders-0)", "isr(orders-0)" or
///   "follower(orders-0, 1)". Followers are sorted by id and counted from 0.
/// - "coordinator(billing)" is the coordinator of a group or a transactional id.
/// - "member(billing, 0)" is the nth consumer of a group.
/// - "rack(a)" selects the nodes and clients in a rack.
/// - "client(my-id)" selects the clients with that client.id.
///
/// A role is resolved when the fault starts. A scenario may also use random targets, such as
/// "random broker", "random rack" or "random follower of orders-0". A plan may not.
using Target = std::string;

/// Combines several targets into one Target, as in `crash = ["broker-1", "rack(b)"]`. A combined
/// target is allowed only in keys of type as::Target and in RandomFaults::targets.
/// Requires: `targets` is not empty.
Target list_of(const std::vector<Target>& targets);
/// Splits a target that list_of() has combined. For any other target, returns just that target.
std::vector<Target> parts_of(const Target& target);

namespace fault {

using model::FaultArea;
using model::Lasting;
using model::Recovery;
using model::Silences;

/// With this noun, a report quotes the fault's line of the event log.
inline constexpr std::string_view kQuoted = "";

/// The usual values of FaultKind::on_kafka.
namespace on_kafka {
inline constexpr std::string_view kSupported = "";
inline constexpr std::string_view kOnlyInVirtualTime =
    "in real time, the nodes use the disk and the clock of this machine";
inline constexpr std::string_view kNoCorruption =
    "the content of a real node's files cannot be damaged";
inline constexpr std::string_view kNoLogins = "the nodes run without TLS, SASL and an authorizer";
inline constexpr std::string_view kNoNames =
    "real processes reach each other at fixed addresses, without a name server";
inline constexpr std::string_view kFixedIds = "the nodes keep the ids with which the run starts";
}  // namespace on_kafka

/// The types of keys. A key's type determines how its value is read, written and validated. The
/// type also says what the value refers to, such as a broker or a topic. Assize needs this to draw
/// random targets. The shrinker needs it to drop references to a broker or topic that it has
/// removed.
namespace as {

struct Target {};
struct Targets {};
struct TargetGroups {};  // At least two lists of targets.
struct Broker {};        // A broker id.
struct Brokers {};       // At least one broker id.
struct TopicName {};
struct PartitionName {};  // For example "orders-0".
struct Group {};
struct TransactionalId {};

/// The base class of the key types that do not refer to any other part of a plan.
struct Plain {};
struct Flag : Plain {};
struct Api : Plain {};  // Kafka's name for a request.
struct Text : Plain {};
struct Chance : Plain {};
struct PartitionCount : Plain {};
struct User : Plain {};
struct ScramUser : Plain {};
/// `limits` holds one or two numbers: the minimum and, optionally, the maximum. For Duration, the
/// limits are in nanoseconds.
template <class Integer, std::int64_t... limits>
struct Number : Plain {};
template <std::int64_t... limits>
struct Duration : Plain {};
/// An enum value. `words` is an array that contains the name of each enumerator, in order.
template <class Enum, const auto& words>
struct Word : Plain {};
template <class Config>
struct Settings : Plain {};
/// At least one table. The struct `Row` declares its keys as an action does.
template <class Row>
struct Tables {};

}  // namespace as

inline constexpr std::int64_t kHour = 3'600'000'000'000;
inline constexpr bool kRequired = true;

/// Connects a key of an action to the member that stores its value.
///
/// The first key of an action has a short form, which omits the table: `crash = "broker-1"`. The
/// short form is allowed if the action has no other required key.
template <auto member, class Type>
struct Key {
    std::string_view name;
    std::string_view documentation;
    bool is_required = false;
};

/// A conflict between the values of an action. An action reports such conflicts from its optional
/// member function errors().
struct KeyError {
    std::string_view key;  // If this is empty, the error is reported for the whole table.
    std::string message;
};
using KeyErrors = std::vector<KeyError>;

}  // namespace fault

}  // namespace assize::scenarios
