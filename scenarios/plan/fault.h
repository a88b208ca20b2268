#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "scenarios/plan/faults/clock_faults.h"
#include "scenarios/plan/faults/delay_faults.h"
#include "scenarios/plan/faults/deployment_faults.h"
#include "scenarios/plan/faults/disk_faults.h"
#include "scenarios/plan/faults/group_faults.h"
#include "scenarios/plan/faults/kafka_faults.h"
#include "scenarios/plan/faults/message_faults.h"
#include "scenarios/plan/faults/network_faults.h"
#include "scenarios/plan/faults/operator_faults.h"
#include "scenarios/plan/faults/process_faults.h"
#include "scenarios/plan/faults/security_faults.h"

namespace assize::scenarios {

/// Joins several variants. `type` is a single variant that has all of their alternatives.
template <class Variant, class... Others>
struct JoinedVariants {
    using type = Variant;
};
template <class... A, class... B, class... Others>
struct JoinedVariants<std::variant<A...>, std::variant<B...>, Others...>
    : JoinedVariants<std::variant<A..., B...>, Others...> {};

/// The types of all faults and operator actions.
using FaultVariant =
    JoinedVariants<fault::ProcessFault, fault::NetworkFault, fault::MessageFault, fault::DiskFault,
                   fault::ClockFault, fault::DelayFault, fault::OperatorFault, fault::GroupFault,
                   fault::SecurityFault, fault::DeploymentFault, fault::KafkaFault>::type;

/// Any fault or operator action, together with its parameters.
///
/// It is a FaultVariant whose copying and comparison are compiled only once. For so many
/// alternatives, they consist of thousands of functions.
struct FaultAction : FaultVariant {
    template <class Action>
        requires requires { Action::kKind; }
    FaultAction(Action action) : FaultVariant(std::in_place_type<Action>, std::move(action)) {}

    FaultAction();
    FaultAction(const FaultAction& other);
    FaultAction(FaultAction&& other) noexcept;
    FaultAction& operator=(const FaultAction& other);
    FaultAction& operator=(FaultAction&& other) noexcept;
    ~FaultAction();
    bool operator==(const FaultAction& other) const;
};

/// Returns all kinds of faults, in the order of the alternatives of FaultAction.
std::span<const FaultKind> fault_kinds();
const FaultKind& kind_of(const FaultAction& action);
/// Returns the name that scenario files use for the action, such as "crash" or "power_loss".
inline std::string_view name_of(const FaultAction& action) {
    return kind_of(action).name;
}

/// Returns the topic that an action creates, deletes or adds partitions to.
std::optional<std::string> topic_changed_by(const FaultAction& action);

/// Pointers to the members of an action that refer to other parts of a plan. Each list follows the
/// order of the action's keys. Optional members without a value are omitted.
struct FaultReferences {
    std::vector<Target*> targets;
    std::vector<std::vector<Target>*> target_lists;
    std::vector<std::vector<std::vector<Target>>*> target_groups;
    std::vector<std::int32_t*> brokers;
    std::vector<std::vector<std::int32_t>*> broker_lists;
    std::vector<std::string*> topics;
    std::vector<std::string*> partitions;
    std::vector<std::string*> groups;
    std::vector<std::string*> transactional_ids;

    /// Returns the lists in `target_lists`, followed by the lists in `target_groups`.
    std::vector<std::vector<Target>*> sides() const;
    /// Returns `targets`, followed by every target in sides().
    std::vector<Target*> all_targets() const;
};
/// Returns the references of an action. The result points into `action`.
FaultReferences references_of(FaultAction& action);

}  // namespace assize::scenarios
