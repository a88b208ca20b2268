#pragma once

// The values of fields in the events about a trial and its applications.

#include <cstdint>

#include "sim/enum_names.h"

namespace assize::model {

/// Result of a send for the application: written, not written, or unknown.
enum class SendOutcome : std::uint8_t { kOk, kFail, kInfo };
ENUM_NAMES(SendOutcome);

/// Phases of a trial, in this order.
enum class Phase : std::uint8_t { kWarmUp, kFaults, kHealing, kFinalCheck };
ENUM_NAMES(Phase);

/// The part of the system that a fault affects.
enum class FaultArea : std::uint8_t { kDeath, kPause, kNetwork, kDisk, kClock, kOperator, kDelay };
ENUM_NAMES(FaultArea);

/// The waits that a fault may cause for clients. Source: docs/internals/invariants.md#stalls.
struct Recovery {
    /// The steps of a recovery. Each step may take as long as some timeouts.
    enum Step : unsigned {
        kNoSteps = 0,
        kReconnect = 1,
        kNewLeader = 2,  // Clients and followers find a new leader or coordinator.
        kFencing = 4,    // The session of a broker expires.
        kElection = 8,   // Another controller becomes active.
        kRebalance = 16,
        kEviction = 32,  // The session of a group member expires.
        kSilence = 64,   // Requests get no response. This may go on while the disturbance lasts.
        kAllSteps = 127,
        kEndless = 255,  // The damage may be permanent.
    };

    constexpr Recovery(unsigned any_steps) : steps(any_steps) {}
    unsigned steps;
};

/// Whether a fault stops all traffic of its targets, or all traffic between its sides. Such a fault
/// can remove a replica from the ISR.
enum class Silences : bool { kNo, kYes };

/// The duration of a fault: it is over at once, or lasts until it is ended.
enum class Lasting : std::uint8_t { kAtOnce, kUntilEnd };
ENUM_NAMES(Lasting);

/// The rule by which an orchestrator sends SIGKILL or SIGTERM to a node.
enum class KillReason : std::uint8_t { kGracePeriod, kLivenessProbe, kStartupProbe };
ENUM_NAMES(KillReason);

/// The reaction of an application to a record that it cannot process.
enum class PoisonPolicy : std::uint8_t { kCrash, kRetry, kSkip, kDeadLetter };
ENUM_NAMES(PoisonPolicy);

enum class AppEnd : std::uint8_t {
    kExited,       // All copies have exited by themselves, with the code 0.
    kCaughtUp,     // It has nothing more to do.
    kIdle,         // It has fetched all input, but not committed it within the timeout.
    kNoProgress,   // For the timeout, on a healthy cluster.
    kFailed,       // A copy could not start, or failed and is not restarted.
    kInterrupted,  // By the user, or by a limit.
};
ENUM_NAMES(AppEnd);

/// The commands of a scenario whose ends matter for the verdict. A listing prints the inputs or the
/// outputs of the application, one on each line.
enum class AppCommand : std::uint8_t { kLoad, kListing, kCheck };
ENUM_NAMES(AppCommand);

}  // namespace assize::model
