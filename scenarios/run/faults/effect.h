#pragma once

#include <fmt/format.h>

#include <algorithm>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "model/events/trial.h"
#include "model/events/trial_values.h"
#include "model/types.h"
#include "scenarios/run/faults/triggers/down_counts.h"
#include "scenarios/run/faults/triggers/response_watch.h"
#include "scenarios/run/target/fault_targets.h"
#include "scenarios/run/target/operator.h"
#include "scenarios/run/target/thread_traps.h"
#include "scenarios/run/target/world.h"
#include "sim/result.h"

namespace assize::scenarios {

/// Objects that faults use.
struct FaultTools {
    World& world;
    DownCounts& down_counts;
    Operator& by_operator;
    /// Tells which request a response belongs to. Null if no fault in the plan needs to know that.
    const ResponseWatch* responses;
    /// False if the checkers may use only the events that can be observed on real Kafka nodes.
    bool sees_nodes = true;
    ThreadTraps* traps = nullptr;  // Null unless the run has rewritten jars.
};

/// The words for a fault. In the templates, $1, $2 and so on are the arguments of described().
struct FaultWords {
    consteval FaultWords(const char* for_log, const char* for_picture, const char* for_story)
        : line(for_log), label(for_picture), sentence(for_story) {}

    std::string_view line;   // The template for the event log.
    std::string_view label;  // The name of the fault's lane in a picture.
    /// The template for "What happened". In a verb such as "lose(s)", the ending is kept only if
    /// the fault has a single target. "(for)" is replaced by the fault's duration.
    std::string_view sentence;
};

/// The data from which reports describe a fault.
struct FaultDescription {
    FaultWords words;
    std::vector<std::string> arguments;

    /// Returns the description for the event log, such as "crash broker-1".
    std::string line() const;
};

template <class... Arguments>
FaultDescription described(const FaultWords& words, const Arguments&... arguments) {
    return {words, {fmt::format("{}", arguments)...}};
}

/// A fault whose targets have been resolved, and which is ready to start.
struct Effect {
    Names targets = {};
    FaultDescription what;
    std::function<void()> act = {};
    /// Ends the fault. This function is not set if the fault has no duration.
    std::function<void()> revert = {};
    /// Returns how often the fault has had an effect. This function is not set if the fault always
    /// has an effect.
    std::function<std::uint64_t()> hits = {};
    /// The result of an admin request, which `ask` or `ask_back` sends. A request takes time, so a
    /// fault that sends one sets `ask` instead of `act`.
    struct Response {
        std::string error;  // Empty on success.
        std::string message;
    };
    std::function<Response(sim::Fiber&, model::client::Admin&)> ask = {};
    /// Sends the admin request that undoes the fault. If this function is not set, the fault ends
    /// as soon as `ask` has received its response.
    std::function<Response(sim::Fiber&, model::client::Admin&)> ask_back = {};
    /// If this function is set, the fault does not end with the response to `ask`, but when the
    /// function returns true.
    std::function<bool()> is_done = {};
    /// Sentences about the result of an admin request that has succeeded.
    std::vector<std::string> remarks = {};
    /// The groups of hosts that the fault separates, for example in a network partition. The list
    /// is empty if the fault does not separate hosts.
    std::vector<Names> sides = {};
    /// Registers a callback that ends the fault early. The callback is called, outside of all
    /// fibers, once the fault can have no further effect, for example after the last message that
    /// it affects. This function is not set for a fault that cannot end early in this way.
    std::function<void(std::function<void()>)> when_used_up = {};
    /// For an action with several steps, says which steps are missing. The text is empty if none
    /// is.
    std::function<std::string()> left_undone = {};
    /// For an operation that has ended before its last step, returns the nodes for which it
    /// was waiting, each with a clause such as "t-1 has a replica on broker-3 that is not in sync".
    std::function<std::map<std::string, std::string>()> held_up_by = {};
    Names keys = {};  // The Kafka settings that the fault changes.
    /// If this function is set, the other members are not, and the fault has not begun. It returns
    /// the fault's effect once that occurs, and until then the reason why it has not.
    std::function<sim::Result<Effect, std::string>()> awaited = {};
};

/// Returns the event for the start of the fault that has this index in the plan.
model::FaultBegan start_event_of(std::int64_t fault, const FaultKind& kind, const Effect& effect);

/// Returns a function that calls `apply` with each of the names. The result is suitable for
/// Effect::act or Effect::revert.
template <class Apply>
std::function<void()> for_each_of(const Names& names, Apply apply) {
    return [names, apply] { std::ranges::for_each(names, apply); };
}

template <class T>
Effect::Response response_of(const model::client::AdminResult<T>& result) {
    if (result) return {};
    return {std::string(to_string(result.error().code)), result.error().message};
}

/// The effect of a fault, or an error message if the fault currently has no target.
using EffectResult = sim::Result<Effect, std::string>;

// Each overload is defined in the file for its family of faults, such as network_faults.cpp.
EffectResult effect_in_family(const fault::ProcessFault& action, const FaultTools& tools);
EffectResult effect_in_family(const fault::NetworkFault& action, const FaultTools& tools);
EffectResult effect_in_family(const fault::MessageFault& action, const FaultTools& tools);
EffectResult effect_in_family(const fault::DiskFault& action, const FaultTools& tools);
EffectResult effect_in_family(const fault::ClockFault& action, const FaultTools& tools);
EffectResult effect_in_family(const fault::DelayFault& action, const FaultTools& tools);
EffectResult effect_in_family(const fault::OperatorFault& action, const FaultTools& tools);
EffectResult effect_in_family(const fault::GroupFault& action, const FaultTools& tools);
EffectResult effect_in_family(const fault::SecurityFault& action, const FaultTools& tools);
EffectResult effect_in_family(const fault::DeploymentFault& action, const FaultTools& tools);
EffectResult effect_in_family(const fault::KafkaFault& action, const FaultTools& tools);

EffectResult effect_of(const FaultAction& action, const FaultTools& tools);

EffectResult effect_of_reassignment(const fault::Reassign& plan, const FaultTools& tools);

/// Returns the effect of a migration, which is a series of rolling restarts.
Effect effect_of_migration(const fault::Migrate& plan, const FaultTools& tools);

}  // namespace assize::scenarios
