#pragma once

// The values of fields in the events about a trial and its applications.

#include <cstdint>
#include <string_view>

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

/// The kinds of faults, split where their descriptions differ. reports/words/fault_forms.cpp shows
/// the arguments of each.
enum class FaultForm : std::uint8_t {
    kOther,
    kCrash,
    kShutDown,
    kPowerLoss,
    kWipe,
    kPause,
    kExpireSession,
    kReschedule,
    kRollingRestart,
    kUpgrade,
    kRestartWith,
    kReplaceCluster,
    kMigrate,
    kChangeQuorum,
    kSetFeature,
    kRemoteStore,
    kCut,
    kOneWayCut,
    kPartition,
    kSplit,
    kRing,
    kSlowLink,
    kStall,
    kRefuse,
    kReset,
    kCorrupt,
    kDns,
    kIdleTimeout,
    kSomeMessages,
    kEachMessage,
    kInjectedResponse,
    kDelay,
    kRotLog,
    kFullDisk,
    kRottingDisk,
    kLyingDisk,
    kSlowDisk,
    kStuckDisk,
    kMisdirectingDisk,
    kFailingDisk,
    kClockJump,
    kClockDrift,
    kSlowProcessing,
    kPoison,
    kResetOffsets,
    kReadOffsets,
    kReassign,
    kUncleanElection,
    kPreferredElection,
    kCreateTopic,
    kDeleteTopic,
    kAddPartitions,
    kAlter,
    kDeleteRecords,
    kDeleteAllRecords,
    kGrant,
    kRevoke,
    kSetQuota,
    kRemoveQuota,
    kRotatePassword,
    kRotateCertificate,
    kLogIn,
};
ENUM_NAMES(FaultForm);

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

}  // namespace assize::model
