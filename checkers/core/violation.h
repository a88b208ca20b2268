#pragma once

#include <cstdint>
#include <functional>
#include <initializer_list>
#include <limits>
#include <optional>
#include <string>
#include <utility>

#include "checkers/verdict.h"
#include "sim/sentence.h"
#include "sim/trace.h"

namespace assize::checkers {

/// The kinds of violations. The kinds that are about records use Jepsen's names.
enum class Anomaly : std::uint8_t {
    kLostWrite,            // An acknowledged record is not in the log.
    kDuplicateWrite,       // A record is stored at two offsets.
    kReorderedWrite,       // A record is stored after a record that was sent later.
    kMisplacedWrite,       // Records with the same key are in two partitions.
    kInconsistentOffsets,  // Two clients saw different records at the same offset.
    kUnexpectedRead,       // A consumer read a key or a value that was never sent.
    kDeniedWrite,          // A record exists although its send definitely failed.
    kWrongPartition,       // A record was read from a partition that it was not sent to.
    kPollSkip,             // A consumer skipped a record.
    kNonmonotonicPoll,     // A consumer went back to an earlier offset.
    /// A transaction took effect only in part, or its outcome differs from what its producer was
    /// told.
    kTornTransaction,
    kAbortedRead,         // A consumer read a record of an aborted transaction.
    kUncommittedRead,     // A consumer read a record of an open transaction.
    kUnstableRead,        // A consumer read past the start of another producer's open transaction.
    kRepeatedProcessing,  // A group or pipeline processed a record twice.
    kSkippedProcessing,   // A group or pipeline never processed a record.
    kWrongResult,         // A result of a pipeline does not match the preceding inputs.
    kCommitRegression,    // A lower offset was committed after a higher one.
    /// A coordinator returned an offset that is older than the last acknowledged commit.
    kStaleOffsetFetch,
    kTwoOwners,             // Two members of a group owned the same partition.
    kLateSend,              // A send did not complete within its timeouts.
    kNoRecovery,            // A broker or partition has not recovered after healing.
    kConsumerBehind,        // A consumer or group does not catch up after healing.
    kUnstableGroup,         // A group does not become stable after healing.
    kOpenTransaction,       // A transaction does not end after healing.
    kBrokenQuota,           // A client was throttled too little or too much.
    kWrongAccess,           // A node violated a rule about logins or ACLs.
    kStaleAccess,           // A node accepted a permission or password after it was revoked.
    kLostMetadata,          // The controllers lost committed metadata.
    kLocalInvariant,        // An invariant that compares a log with its own disk is violated.
    kRoleInvariant,         // An invariant about roles, epochs or timeouts is violated.
    kReplicaInvariant,      // An invariant about the records in replicas is violated.
    kTransactionInvariant,  // An invariant about transactions is violated.
    /// A leader wrote a transactional batch, although the partition had not been added to the
    /// transaction.
    kUnverifiedWrite,
    kClientError,  // A real application or its client library did not do its work correctly.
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

/// The half-open range of numbers [begin, end).
struct Range {
    std::int64_t begin = std::numeric_limits<std::int64_t>::min();
    std::int64_t end = std::numeric_limits<std::int64_t>::max();

    static Range of(std::int64_t number) { return {number, number + 1}; }
    bool operator==(const Range&) const = default;
};

/// A part of a run, such as a range of offsets in one partition. A scope describes where a
/// violation happened, or what a known cause has affected. An empty name or an unlimited range
/// matches everything.
struct Scope {
    std::string partition = {};  // "orders-0"
    Range offsets = {};
    /// The leader epochs in which the records were written, or -1 if the epoch is unknown.
    Range leader_epochs = {};
    std::string client = {};  // The name of the client's process.
    /// A second client that is involved in the violation. A known cause can match the violation
    /// through either `client` or `peer`.
    std::string peer = {};
    std::string group = {};
    std::string transactional_id = {};
    Range transactions = {};  // Indexes into the ledger's list of transactions.
    std::string node = {};    // The name of the node's process.

    bool operator==(const Scope&) const = default;
};

/// States whether Kafka's documentation gives a guarantee, and explains why in one sentence.
struct Guarantee {
    Guaranteed guaranteed;
    sim::Sentence reason;

    bool is_guaranteed() const { return guaranteed == Guaranteed::kYes; }
};

inline Guarantee guaranteed(std::string reason) {
    return {.guaranteed = Guaranteed::kYes, .reason = std::move(reason)};
}
inline Guarantee not_guaranteed(std::string reason) {
    return {.guaranteed = Guaranteed::kNo, .reason = std::move(reason)};
}

/// One case in which a guarantee does not hold. Checkers report the case even if Kafka does not
/// give that guarantee with the run's configuration.
struct Violation {
    Anomaly anomaly;
    Scope scope;
    /// The event that made the violation certain. For a lost record, this is the event that removed
    /// the record.
    sim::EventId at;
    /// Fills in the fields `summary`, `expected`, `observed`, `witness` and `subjects` of a
    /// verdict.
    /// Requires: The checker that found the violation must still exist.
    std::function<void(PropertyVerdict&)> describe;
    std::int64_t cases = 1;  // The number of records or events that this violation represents.
    /// The producer of the affected record, if the violation is about a record.
    std::string producer = {};
    /// The acks setting, if the violation depends on an acknowledgement.
    std::optional<std::int8_t> acks = std::nullopt;
    /// An explanation for the verdict, or empty. For a guarantee that Kafka does not give, the
    /// verdict normally explains why Kafka does not give it. If the violation happened for a
    /// different reason, the verdict shows this text instead.
    sim::Sentence own_cause = {};
    /// Set if the guarantee does not follow from RunConfig. For example, the scenario itself states
    /// what a real application guarantees.
    std::optional<Guarantee> guarantee = std::nullopt;

    /// Makes `describe` add `text` to the end of the summary.
    void append_to_summary(const std::string& text) {
        describe = [before = describe, text](PropertyVerdict& verdict) {
            before(verdict);
            verdict.summary += text;
        };
    }
};

}  // namespace assize::checkers
