#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "model/types.h"
#include "scenarios/faults/down_counts.h"
#include "scenarios/faults/response_watch.h"
#include "scenarios/plan/plan.h"
#include "scenarios/target/fault_targets.h"
#include "scenarios/target/operator.h"
#include "scenarios/target/world.h"
#include "sim/result.h"

namespace assize::scenarios {

/// Objects that faults use.
struct FaultTools {
    World& world;
    DownCounts& lives;
    Operator& by_operator;
    const ResponseWatch* answers;  // Null if no fault of the plan needs it.
};

/// A fault with known targets, ready to begin.
struct Effect {
    Names targets;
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
};

/// Fails: with a description, if there is no target at this time.
using EffectResult = sim::Result<Effect, std::string>;

// One function for each action, grouped by type of target.

EffectResult effect_of(const fault::Crash& crash, const FaultTools& tools);
EffectResult effect_of(const fault::PowerLoss& loss, const FaultTools& tools);
EffectResult effect_of(const fault::Wipe& wipe, const FaultTools& tools);
EffectResult effect_of(const fault::Pause& pause, const FaultTools& tools);
EffectResult effect_of(const fault::ShutDown& shut_down, const FaultTools& tools);
EffectResult effect_of(const fault::ClockJump& jump, const FaultTools& tools);
EffectResult effect_of(const fault::ClockDrift& drift, const FaultTools& tools);

EffectResult effect_of(const fault::Cut& cut, const FaultTools& tools);
EffectResult effect_of(const fault::Partition& partition, const FaultTools& tools);
EffectResult effect_of(const fault::Ring& ring, const FaultTools& tools);
EffectResult effect_of(const fault::SlowLink& slow, const FaultTools& tools);
EffectResult effect_of(const fault::Stall& stall, const FaultTools& tools);
EffectResult effect_of(const fault::Refuse& refuse, const FaultTools& tools);
EffectResult effect_of(const fault::Reset& reset, const FaultTools& tools);
EffectResult effect_of(const fault::Corrupt& corrupt, const FaultTools& tools);
EffectResult effect_of(const fault::Message& message, const FaultTools& tools);

EffectResult effect_of(const fault::Disk& disk, const FaultTools& tools);
EffectResult effect_of(const fault::DiskFull& full, const FaultTools& tools);
EffectResult effect_of(const fault::RotLog& rot, const FaultTools& tools);

EffectResult effect_of(const fault::Reassign& reassign, const FaultTools& tools);
EffectResult effect_of(const fault::ElectLeader& elect, const FaultTools& tools);
EffectResult effect_of(const fault::CreateTopic& create, const FaultTools& tools);
EffectResult effect_of(const fault::DeleteTopic& del, const FaultTools& tools);
EffectResult effect_of(const fault::AddPartitions& add, const FaultTools& tools);
EffectResult effect_of(const fault::AlterTopic& alter, const FaultTools& tools);
EffectResult effect_of(const fault::AlterBrokers& alter, const FaultTools& tools);
EffectResult effect_of(const fault::DeleteRecords& del, const FaultTools& tools);

EffectResult effect_of(const fault::SlowProcessing& slow, const FaultTools& tools);
EffectResult effect_of(const fault::ReadOffsets& read, const FaultTools& tools);

EffectResult effect_of(const FaultAction& action, const FaultTools& tools);

}  // namespace assize::scenarios
