#pragma once

#include "reports/words/table.h"

namespace assize::reports::words {

/// Descriptions of the plan's faults, and of the phases of a run.
inline constexpr EventWords kFaultWords[] = {
    {PhaseBegan::kName, "", "phase: {phase:words}", "phase: {phase:words}", Mark::kPhase, kMust,
     kAlways},
    {FaultBegan::kName, "", "{what}", "{what}", Mark::kFault, kMust, kAlways},
    {FaultEnded::kName, "action=message", "message fault ended[: {began}]", "ended[: {began}]",
     Mark::kRepair, kMust, kAlways},
    {FaultEnded::kName, "", "{action:words}[ of {targets}] ended",
     "{action:words}[ of {targets}] ended", Mark::kRepair, kMust, kAlways},
    {OperatorRequestEnded::kName, "action=reassign&error=",
     "the controller accepts the reassignment", "move accepted", Mark::kFault, kMust, kAlways},
    {OperatorRequestEnded::kName, "error=", "{action:words} is done[, {message}]",
     "{action:words}: done", Mark::kFault, kMust, kAlways},
    {OperatorRequestEnded::kName, "", "{action:words} failed: {error}[, {message}]",
     "{action:words}: {error}", Mark::kFault, kMust, kAlways},
    {OffsetReset::kName, "", "sets the offset of {group} in {partition}[ from {from}] to {to}",
     "offset reset", Mark::kFault, kMust, kAlways},
    {ProcessingFailed::kName, "", "cannot process offset {offset} of {partition}: {reaction:words}",
     "poison record", Mark::kFault, kMiddle, kAlways},
    {QuietCheckEnded::kName, "problem=", "a check accounts for {records} acknowledged records",
     "check passed", Mark::kPhase, kMust, kAlways},
    {QuietCheckEnded::kName, "", "a check finds that {problem}", "check failed", Mark::kPhase,
     kMust, kAlways},
    {HealingEnded::kName, "whole=true", "all replicas on running brokers are in sync",
     "all replicas on running brokers are in sync", Mark::kPhase, kMust, kAlways},
    {HealingEnded::kName, "", "the cluster did not recover[: {lacks}]", "not recovered: {lacks}",
     Mark::kPhase, kMust, kAlways},
    {SendsAwaited::kName, "ended=true", "all sends have ended", "", Mark::kPhase},
    {SendsAwaited::kName, "", "some sends have not ended", "", Mark::kPhase},
    {ConsumersAwaited::kName, "caught_up=true", "all consumers have caught up", "", Mark::kPhase},
    {ConsumersAwaited::kName, "", "some consumers have not caught up", "", Mark::kPhase},
};

}  // namespace assize::reports::words
