#pragma once

#include "reports/words/table.h"

namespace assize::reports::words {

/// Faults of the plan, and the phases of a run.
inline constexpr EventWords kFaultWords[] = {
    {"phase_began", "", "phase: {phase:words}", "phase: {phase:words}", Mark::kPhase, kMust,
     kAlways},
    {"fault_began", "", "{what}", "{what}", Mark::kFault, kMust, kAlways},
    {"fault_ended", "action=message", "message fault ended[: {began}]", "ended[: {began}]",
     Mark::kRepair, kMust, kAlways},
    {"fault_ended", "", "{action:words}[ of {targets}] ended",
     "{action:words}[ of {targets}] ended", Mark::kRepair, kMust, kAlways},
    {"operator_answered", "action=reassign&error=", "the controller accepts the reassignment",
     "move accepted", Mark::kFault, kMust, kAlways},
    {"operator_answered", "error=", "{action:words} is done[, {message}]", "{action:words}: done",
     Mark::kFault, kMust, kAlways},
    {"operator_answered", "", "{action:words} failed: {error}[, {message}]",
     "{action:words}: {error}", Mark::kFault, kMust, kAlways},
    {"healing_ended", "whole=true", "all replicas on running brokers are in sync",
     "all replicas on running brokers are in sync", Mark::kPhase, kMust, kAlways},
    {"healing_ended", "", "the cluster did not recover[: {lacks}]", "not recovered: {lacks}",
     Mark::kPhase, kMust, kAlways},
    {"sends_awaited", "ended=true", "all sends have ended", "", Mark::kPhase},
    {"sends_awaited", "", "some sends have not ended", "", Mark::kPhase},
    {"consumers_awaited", "caught_up=true", "all consumers have caught up", "", Mark::kPhase},
    {"consumers_awaited", "", "some consumers have not caught up", "", Mark::kPhase},
};

}  // namespace assize::reports::words
