#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "scenarios/plan/faults/clock_faults.h"
#include "scenarios/plan/faults/delay_faults.h"
#include "scenarios/plan/faults/disk_faults.h"
#include "scenarios/plan/faults/group_faults.h"
#include "scenarios/plan/faults/message_faults.h"
#include "scenarios/plan/faults/network_faults.h"
#include "scenarios/plan/faults/operator_faults.h"
#include "scenarios/plan/faults/process_faults.h"
#include "scenarios/plan/faults/security_faults.h"

namespace assize::scenarios {

/// `type` is the variant of all alternatives of some variants.
template <class Variant, class... Others>
struct JoinedVariants {
    using type = Variant;
};
template <class... A, class... B, class... Others>
struct JoinedVariants<std::variant<A...>, std::variant<B...>, Others...>
    : JoinedVariants<std::variant<A..., B...>, Others...> {};

/// A fault or operator action of any family, with its parameters.
using FaultAction =
    JoinedVariants<fault::ProcessFault, fault::NetworkFault, fault::MessageFault, fault::DiskFault,
                   fault::ClockFault, fault::DelayFault, fault::OperatorFault, fault::GroupFault,
                   fault::SecurityFault>::type;

/// Returns the kinds in the order of the variant.
std::span<const FaultKind> fault_kinds();
const FaultKind& kind_of(const FaultAction& action);
/// Returns the name in scenario files: "crash", "power_loss" ...
inline std::string_view name_of(const FaultAction& action) {
    return kind_of(action).name;
}

/// Returns the topic that an action creates, deletes or adds partitions to.
std::optional<std::string> topic_changed_by(const FaultAction& action);

/// The members of an action that refer to parts of a plan, each list in the order of the keys.
/// Optional members without a value are left out.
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

    /// Returns the target lists, followed by the lists of the target groups.
    std::vector<std::vector<Target>*> sides() const;
    /// Returns the targets, followed by those of all sides.
    std::vector<Target*> all_targets() const;
};
/// The result points into `action`.
FaultReferences references_of(FaultAction& action);

}  // namespace assize::scenarios
