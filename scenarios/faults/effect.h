#pragma once

#include <algorithm>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "model/types.h"
#include "scenarios/faults/triggers/down_counts.h"
#include "scenarios/faults/triggers/response_watch.h"
#include "scenarios/target/fault_targets.h"
#include "scenarios/target/operator.h"
#include "scenarios/target/world.h"
#include "sim/result.h"

namespace assize::scenarios {

/// Objects that faults use.
struct FaultTools {
    World& world;
    DownCounts& down_counts;
    Operator& by_operator;
    const ResponseWatch* answers;  // Null if no fault of the plan needs it.
    bool sees_nodes = true;        // See RunOptions.
};

/// A fault with known targets, ready to begin.
struct Effect {
    Names targets = {};
    std::string what;  // Description for the user.
    std::function<void()> act = {};
    /// Empty if the fault has no duration.
    std::function<void()> revert = {};
    /// Returns the number of times it had an effect. Empty if it always has one.
    std::function<std::uint64_t()> hits = {};
    /// The result of an operator's request, which takes time. Faults with `ask` have no `act`.
    struct Answer {
        std::string error;  // Empty on success.
        std::string message;
    };
    std::function<Answer(sim::Fiber&, model::client::Admin&)> ask = {};
    /// The operator's request at the end. If empty, the fault ends with the first response.
    std::function<Answer(sim::Fiber&, model::client::Admin&)> ask_back = {};
    /// The targets on each side. Empty if the fault has no sides.
    std::vector<Names> sides = {};
    /// Takes the function that ends the fault, and calls it outside of all fibers once the fault
    /// can have no more effect. Empty if that never happens.
    std::function<void(std::function<void()>)> when_used_up = {};
};

/// Returns an `act` or a `revert` that calls `apply` with each of the names.
template <class Apply>
std::function<void()> for_each_of(const Names& names, Apply apply) {
    return [names, apply] { std::ranges::for_each(names, apply); };
}

template <class T>
Effect::Answer answer_of(const model::client::AdminResult<T>& result) {
    if (result) return {};
    return {std::string(to_string(result.error().code)), result.error().message};
}

/// Fails: with a description, if there is no target at this time.
using EffectResult = sim::Result<Effect, std::string>;

// Each is defined in the file of its family, such as network_faults.cpp.
EffectResult effect_in_family(const fault::ProcessFault& action, const FaultTools& tools);
EffectResult effect_in_family(const fault::NetworkFault& action, const FaultTools& tools);
EffectResult effect_in_family(const fault::MessageFault& action, const FaultTools& tools);
EffectResult effect_in_family(const fault::DiskFault& action, const FaultTools& tools);
EffectResult effect_in_family(const fault::ClockFault& action, const FaultTools& tools);
EffectResult effect_in_family(const fault::DelayFault& action, const FaultTools& tools);
EffectResult effect_in_family(const fault::OperatorFault& action, const FaultTools& tools);
EffectResult effect_in_family(const fault::GroupFault& action, const FaultTools& tools);
EffectResult effect_in_family(const fault::SecurityFault& action, const FaultTools& tools);

EffectResult effect_of(const FaultAction& action, const FaultTools& tools);

}  // namespace assize::scenarios
