#pragma once

// The values of fields in the events about clients, groups and transactions.

#include <cstdint>

#include "sim/enum_names.h"

namespace assize::model {

/// Reason why the position of a consumer changed, except by consuming records.
enum class PositionReason : std::uint8_t {
    kSeek,        // The application called seek.
    kCommitted,   // The committed offset of its group.
    kReset,       // No position, or one out of range: set by auto.offset.reset.
    kTruncation,  // Records before it were truncated: set to the end of the common log (KIP-320).
};
ENUM_NAMES(PositionReason);

/// The reason of a consumer that exceeded max.poll.interval.ms. Reasons are strings in the protocol
/// (KIP-800), so checkers compare with this constant.
inline constexpr char kPollTimeoutReason[] = "poll() was not called in time";
inline constexpr char kNewPartitionsReason[] = "the partitions of the group's topics have changed";

/// The things that a client can wait for.
enum class Awaited : std::uint8_t {
    kConnection,
    kResponse,
    kMetadata,
    kBufferMemory,
    kDelivery,     // The acknowledgement of a batch.
    kTransaction,  // The end of a transactional call, such as commitTransaction().
};
ENUM_NAMES(Awaited);

/// The cause of an offset commit.
enum class CommitTrigger : std::uint8_t {
    kSync,   // commitSync()
    kAsync,  // commitAsync()
    kAuto,   // enable.auto.commit
};
ENUM_NAMES(CommitTrigger);

/// The result of an offset commit, as far as the consumer knows.
enum class CommitOutcome : std::uint8_t {
    kOk,
    kFail,     // Definitely not committed.
    kUnknown,  // No response: may be committed, now or later.
};
ENUM_NAMES(CommitOutcome);

/// Reason why a coordinator removed a member from its group.
enum class MemberRemoval : std::uint8_t {
    kLeft,              // It asked to leave.
    kSessionExpired,    // No heartbeat came in time.
    kRebalanceTimeout,  // It did not join, sync or revoke partitions in time.
    kReplaced,          // Another process joined with its group.instance.id.
    kGroupFull,         // Other members took the last places in a rebalance.
};
ENUM_NAMES(MemberRemoval);

/// Reason why a committed offset was removed.
enum class OffsetRemoval : std::uint8_t { kExpired, kDeleted, kTopicDeleted };
ENUM_NAMES(OffsetRemoval);

/// The values of TransactionStateChanged::reason that checkers and probes compare with.
inline constexpr char kEndedByProducerReason[] = "its producer ended it";
inline constexpr char kTransactionTimeoutReason[] = "it timed out";
inline constexpr char kProducerStartedReason[] = "its producer started";
inline constexpr char kProducerRestartedReason[] = "its producer started again";
/// The same for GroupStateChanged::reason.
inline constexpr char kSubscriptionReason[] = "subscriptions or topics changed";

/// The result of ending a transaction, as reported to the application.
enum class TransactionOutcome : std::uint8_t {
    kDone,     // Committed or aborted, as requested.
    kRefused,  // Definitely not committed.
    kUnknown,  // Timed out: may be committed or not.
};
ENUM_NAMES(TransactionOutcome);

}  // namespace assize::model
