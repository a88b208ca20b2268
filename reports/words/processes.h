#pragma once

#include "reports/words/table.h"

namespace assize::reports::words {

/// Processes and their hosts: starts, crashes, pauses and clocks.
inline constexpr EventWords kProcessWords[] = {
    {"process_started", "", "started", "up", Mark::kRestart, kMust, kAlways},
    {"process_died", "death=returned", "stopped", "stopped", Mark::kStop, kMust, kAlways},
    {"process_died", "death=crash", "crashed", "crash", Mark::kCrash, kMust, kAlways},
    {"process_died", "death=power_loss", "stopped: power loss", "power loss", Mark::kCrash, kMust,
     kAlways},
    {"process_died", "", "stopped: {death:words}", "{death:words}", Mark::kCrash, kMust, kAlways},
    {"process_paused", "", "is paused", "paused", Mark::kPause, kMust, kAlways},
    {"process_resumed", "", "is resumed", "resumed", Mark::kResume, kMust, kAlways},
    {"app_message", "side=request", "is about to send {api}", "", Mark::kSend},
    {"app_message", "", "is about to get the response to {api}", "", Mark::kDelivery},
    {"app_signalled", "", "gets SIGTERM", "SIGTERM", Mark::kStop, kHigh, kAlways},
    {"app_exited", "", "exits with code {status}", "exit {status}", Mark::kStop, kHigh, kAlways},
    {"app_ended", "", "the application has reached its end: {reason:words}",
     "application: {reason:words}", Mark::kPhase, kHigh, kAlways},
    {"work_delayed", "", "{work} waits for {by_ns:time}", "delayed: {point:words}", Mark::kPause,
     kLow, kAlways, "{work} waits"},
    {"work_resumed", "", "{work} continues", "continues", Mark::kResume},
    {"host_lost_power", "", "lost power", "power loss", Mark::kCrash, kLow, kAlways},
    {"host_booted", "", "has power again", "power is back", Mark::kRestart, kLow, kAlways},
    {"host_wiped", "", "was replaced by an empty host", "wiped", Mark::kCrash, kMust, kAlways},
    {"wall_clock_jumped", "", "its clock was set by {by_ns:time}", "clock jumps", Mark::kClockFault,
     kMust, kAlways, "by {by_ns:time}"},
    {"wall_drift_changed", "", "its clock drifts by {parts_per_billion} parts per billion",
     "clock drifts", Mark::kClockFault, kMust, kAlways, "{parts_per_billion} ppb"},

    {"broker_state_changed", "to=running", "state {from:words} -> {to:words}", "running",
     Mark::kRestart, kLow, kCluster},
    {"broker_state_changed", "to=pending_controlled_shutdown", "starts a controlled shutdown",
     "shutting down", Mark::kOther, kHigh, kCluster},
    {"broker_state_changed", "", "state {from:words} -> {to:words}", "{to:words}", Mark::kOther},
    {"node_failed", "", "failed: {why}", "failed", Mark::kCrash, kMust, kAlways, "{why}"},
    {"kraft_failed", "", "failed in the metadata quorum: {why}", "failed", Mark::kCrash, kMust,
     kAlways, "{why}"},
    {"controller_failed", "", "failed as a controller: {why}", "failed", Mark::kCrash, kMust,
     kAlways, "{why}"},
    {"metadata_refused", "", "failed: it cannot apply a record of the metadata log: {why}",
     "failed", Mark::kCrash, kMust, kAlways, "{why}"},
};

}  // namespace assize::reports::words
