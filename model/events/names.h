#pragma once

#include <concepts>
#include <cstdint>
#include <stdexcept>
#include <string_view>
#include <utility>

#include "model/wire/names.h"

// The types of the names in events.

namespace assize::model {

/// A name from the list `kNames`, or an empty name. The compiler rejects a comparison with a
/// literal that is not in the list. This is no enum, because a real client or a newer Kafka can
/// also use a name that Assize does not know.
template <const auto& kNames>
struct ListedName : std::string_view {
    struct Literal {
        consteval Literal(const char* literal) : name(literal) {
            for (const std::string_view each : kNames) {
                if (each == name) return;
            }
            throw std::invalid_argument("this field never has that name");
        }
        std::string_view name;
    };

    ListedName() = default;
    /// Requires: The text outlives this object.
    template <std::convertible_to<std::string_view> Text>
    constexpr ListedName(const Text& name) : std::string_view(name) {}

    constexpr bool operator==(Literal other) const { return std::string_view(*this) == other.name; }
};

inline constexpr std::string_view kTransactionStateNames[] = {
    "Empty",          "Ongoing",       "PrepareCommit", "PrepareAbort",
    "CompleteCommit", "CompleteAbort", "Dead",          "PrepareEpochFence"};
inline constexpr std::string_view kGroupStateNames[] = {
    "Empty", "PreparingRebalance", "CompletingRebalance", "Assigning", "Reconciling", "Stable",
    "Dead"};

using ApiName = ListedName<wire::kApiNames>;
using ErrorName = ListedName<wire::kErrorNames>;
using TransactionStateName = ListedName<kTransactionStateNames>;
using GroupStateName = ListedName<kGroupStateNames>;

enum class ProcessRole : std::uint8_t {
    kOther,   // The operator, a worker of a pipeline, or a real client.
    kBroker,  // It may be a controller too.
    kController,
    kZooKeeper,
    kProducer,
    kConsumer,
    kFinalReader,
    kApplication,
    kService,  // A program beside the application, such as its database.
};

/// Returns the role of a process. Assize names each process after its role, as in "broker-1".
constexpr ProcessRole role_of_process(std::string_view name) {
    using enum ProcessRole;
    constexpr std::pair<std::string_view, ProcessRole> kPrefixes[] = {
        {"broker-", kBroker},      {"controller-", kController}, {"zookeeper-", kZooKeeper},
        {"producer-", kProducer},  {"consumer-", kConsumer},     {"share-consumer-", kConsumer},
        {"reader-", kFinalReader}, {"app-", kApplication},       {"service-", kService}};
    for (const auto& [prefix, role] : kPrefixes) {
        if (name.starts_with(prefix)) return role;
    }
    return kOther;
}

/// The name of the process that repeats the final read with isolation.level=read_committed, if the
/// run has transactions.
inline constexpr std::string_view kCommittedReader = "reader-2";

constexpr bool is_node(ProcessRole role) {
    return ProcessRole::kBroker <= role && role <= ProcessRole::kZooKeeper;
}

}  // namespace assize::model
