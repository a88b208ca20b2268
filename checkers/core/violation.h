#pragma once

#include <cstdint>
#include <functional>
#include <initializer_list>
#include <limits>
#include <optional>
#include <string>

#include "checkers/verdict.h"
#include "sim/trace.h"

namespace assize::checkers {

/// The kinds of violations. Those of records have Jepsen's names.
enum class Anomaly : std::uint8_t {
    kLostWrite,             // An acknowledged record is not in the log.
    kDuplicateWrite,        // A record is at two offsets.
    kReorderedWrite,        // A record is behind one that was sent after it.
    kMisplacedWrite,        // Records with one key are in two partitions.
    kInconsistentOffsets,   // Two clients saw different records at one offset.
    kUnexpectedRead,        // A record exists that was not sent, or that failed for certain.
    kPollSkip,              // A consumer passed a record.
    kNonmonotonicPoll,      // A consumer went back.
    kTornTransaction,       // A transaction took effect in part, or not as its producer was told.
    kAbortedRead,           // A consumer read a record of an aborted transaction ...
    kUncommittedRead,       // ... of an open one ...
    kUnstableRead,          // ... or one behind the begin of another producer's open transaction.
    kRepeatedProcessing,    // A group or pipeline processed a record twice ...
    kSkippedProcessing,     // ... or not at all.
    kWrongResult,           // A result of a pipeline does not follow from the inputs before it.
    kCommitRegression,      // A lower offset was committed after a higher one.
    kStaleOffsetFetch,      // A coordinator returned an older offset than the acknowledged one.
    kTwoOwners,             // Two members of a group had one partition.
    kLateSend,              // A send did not end within its timeouts.
    kNoRecovery,            // After healing, a broker or partition is still impaired ...
    kConsumerBehind,        // ... a consumer or group does not catch up ...
    kUnstableGroup,         // ... a group does not become stable ...
    kOpenTransaction,       // ... or a transaction does not end.
    kBrokenQuota,           // A client was throttled too little or too much.
    kWrongAccess,           // A node broke a rule of logins or ACLs ...
    kStaleAccess,           // ... or used a right or a password after it was revoked.
    kLostMetadata,          // The controllers lost committed metadata.
    kLocalInvariant,        // An invariant that compares a log with its own disk is violated ...
    kRoleInvariant,         // ... one about roles, epochs and timeouts ...
    kReplicaInvariant,      // ... one about the records of replicas ...
    kTransactionInvariant,  // ... or one about transactions.
    kUnverifiedWrite,       // A leader wrote a batch of a transaction that lacks its partition.
};

/// A set of anomalies.
class Anomalies {
public:
    constexpr Anomalies() = default;
    constexpr Anomalies(std::initializer_list<Anomaly> anomalies) {
        for (const Anomaly each : anomalies) bits_ |= 1ULL << static_cast<unsigned>(each);
    }
    static constexpr Anomalies all() { return Anomalies().with_bits(~0ULL); }

    constexpr Anomalies operator|(Anomalies other) const { return with_bits(bits_ | other.bits_); }
    constexpr Anomalies operator&(Anomalies other) const { return with_bits(bits_ & other.bits_); }
    constexpr Anomalies without(Anomalies other) const { return with_bits(bits_ & ~other.bits_); }
    constexpr bool empty() const { return bits_ == 0; }
    constexpr bool contains(Anomaly anomaly) const { return !(*this & Anomalies{anomaly}).empty(); }

private:
    static constexpr Anomalies with_bits(std::uint64_t bits) {
        Anomalies anomalies;
        anomalies.bits_ = bits;
        return anomalies;
    }

    std::uint64_t bits_ = 0;
};

/// The numbers [begin, end).
struct Range {
    std::int64_t begin = std::numeric_limits<std::int64_t>::min();
    std::int64_t end = std::numeric_limits<std::int64_t>::max();

    static Range of(std::int64_t number) { return {number, number + 1}; }
    bool operator==(const Range&) const = default;
};

/// The part of a run that a violation is about, or that a cause has touched. An empty name and an
/// unlimited range stand for any.
struct Scope {
    std::string partition = {};  // "orders-0"
    Range offsets = {};
    Range leader_epochs = {};  // In which the records were written; -1 if that is unknown.
    std::string client = {};   // The name of its process.
    std::string peer = {};     // A second client of a violation. A cause may have touched either.
    std::string group = {};
    std::string transactional_id = {};
    Range transactions = {};  // Indexes in the ledger's transactions.
    std::string node = {};    // The name of its process.

    bool operator==(const Scope&) const = default;
};

/// One case in which a property does not hold, whether or not it was promised.
struct Violation {
    Anomaly anomaly;
    Scope scope;
    /// The event that made it certain; for a loss, the one that removed the record.
    sim::EventId at;
    /// Fills in the summary, expected, observed, witness and subjects. Requires: its checker lives.
    std::function<void(PropertyVerdict&)> describe;
    std::int64_t cases = 1;                          // The records or events that it stands for.
    std::string producer = {};                       // Of its record, if there is one.
    std::optional<std::int8_t> acks = std::nullopt;  // If it rests on an acknowledgement.
    /// Replaces the reason why its property is not promised, if that reason is not its cause.
    std::string own_cause = {};
};

}  // namespace assize::checkers
