#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/enum_names.h"
#include "sim/trace.h"

namespace assize::checkers {

/// The kinds of impact that a run can have on its users, the worst first.
enum class Impact : std::uint8_t {
    kLost,       // Acknowledged to a producer, and in no log.
    kTorn,       // A transaction that took effect in part, or aborted records read as committed.
    kSkipped,    // Records that a consumer passed, or that retention deleted before it read them.
    kRepeated,   // Records that took effect more than once.
    kWrong,      // Results of a pipeline that do not follow from its inputs.
    kReordered,  // Records that were read in another order than they were sent or written.
    kStuck,      // Sends, consumers or partitions that made no progress to the end of the run.
    kRefused,    // Sends or producers that failed although nothing was wrong with the cluster.
    kUnstable,   // Elections of leaders although nothing was wrong with the cluster.
    kStale,      // Requests or logins that a node accepted after their right was revoked.
};
ENUM_NAMES(Impact);

/// The records that one kind of impact affected. There may be several of one kind: records that are
/// in the log twice, and records that a group processed twice.
struct ImpactTotal {
    Impact impact;
    std::int64_t records;       // At least 1.
    std::int64_t of;            // All that it could have befallen: 60 068 acknowledged records.
    std::string what;           // What is counted, in the plural: "acknowledged records".
    std::string property = {};  // Whose verdict explains it; empty if none does.
    std::string sentence = {};  // The explanation if no property has one.
    std::string group = {};     // The group or pipeline whose records are counted, or empty.
};

/// The sends that failed with one error.
struct FailedSends {
    std::string error;  // Kafka's name.
    std::int64_t records = 0;
    std::int64_t in_log = 0;  // Of these: records that are in the log all the same.
};

/// The logins or requests that were refused for one reason.
struct AccessRefusal {
    std::string principal = {};  // "User:alice", or a certificate's subject; empty if unknown.
    std::string operation = {};  // That of an ACL, "login" or "handshake".
    std::string resource = {};   // "Topic:orders"; empty for a login or a handshake.
    std::string reason = {};     // A sentence with all three.
    std::string remedy = {};     // The ACL or setting that would let the client in.
    std::int64_t times = 1;
    sim::EventId first{0};
};

/// A key of Kafka, with its value at the start of the run.
struct KeySetting {
    std::string where;  // As in Advice.
    std::string key;
    std::string value;  // Empty if it has none.

    bool operator==(const KeySetting&) const = default;
};

/// The causes of errors whose fix depends on the application, so that no value can be proposed.
enum class ClientErrorKind : std::uint8_t {
    kOther,
    kLatePoll,         // The member had exceeded max.poll.interval.ms.
    kNoRetries,        // The producer has retries=0.
    kDeliveryTimeout,  // An outage of the partition lasted longer than delivery.timeout.ms.
    kAborted,          // The application had aborted the transaction of the records.
    kReplaced,         // A newer producer with the same transactional.id had started.
};
ENUM_NAMES(ClientErrorKind);

/// An error that a client returned to its application: Kafka's clients throw it, or pass it to a
/// callback. Errors after which a client retries by itself are not among them.
struct ClientError {
    std::string client;      // The name of its process.
    std::string call;        // "send", "poll", "commit", "transaction" or as in model::CallFailed.
    std::string error;       // Kafka's name.
    std::string topic = {};  // Empty if it is about none.
    std::string cause = {};  // A sentence; empty if the error has no single cause.
    std::vector<KeySetting> settings = {};  // Those that decide whether the error occurs.
    std::int64_t times = 0;
    sim::EventId first{0};
    /// True if the configuration causes it in a cluster without faults, too.
    bool is_refusal = false;
    ClientErrorKind kind = ClientErrorKind::kOther;
};

/// Records that were deleted before a consumer had read them.
struct DeletedUnread {
    std::string limit;  // "retention.ms", "retention.bytes", "DeleteRecords" or "topic deletion".
    std::int64_t records = 0;
};

/// Units: virtual time, [from, to).
struct TimeSpan {
    sim::Instant from;
    sim::Instant to;

    sim::Duration length() const { return to - from; }
    bool operator==(const TimeSpan&) const = default;
};

/// The times at which a partition could not be used. Times that lasted to the end of the run
/// count up to there.
struct PartitionOutage {
    std::string partition;  // "orders-0"
    sim::Duration longest_without_leader = sim::Duration::zero();
    std::optional<sim::Instant> leaderless_since = std::nullopt;  // When that began.
    /// With fewer replicas in sync than min.insync.replicas: acks=all is refused.
    sim::Duration longest_below_min_isr = sim::Duration::zero();
    std::optional<sim::Instant> below_min_isr_since = std::nullopt;
    std::vector<TimeSpan> without_leader = {};  // All such times, in order.
    std::vector<TimeSpan> below_min_isr = {};
    std::int64_t elections = 0;  // Changes of its leader, the first one not counted.
    std::int64_t unclean_elections = 0;
};

/// The states of a cluster in which clients wait.
enum class OutageKind : std::uint8_t {
    kNoController,              // None is active.
    kNoLeader,                  // Of a partition.
    kBelowMinIsr,               // acks=all is refused, and the high watermark stands still.
    kStalledIsr,                // A follower does not fetch: acks=all waits until the ISR shrinks.
    kNoGroupCoordinator,        // The group's partition of __consumer_offsets has no leader.
    kDeadMember,                // It keeps its partitions until its session ends.
    kRebalance,                 // Of a group.
    kNoTransactionCoordinator,  // The same for __transaction_state.
    kOpenTransaction,           // read_committed consumers cannot pass its first record.
};
ENUM_NAMES(OutageKind);

/// The longest time in which one thing was in one such state. A time that lasted to the end of the
/// run counts up to there.
struct Outage {
    OutageKind kind = OutageKind::kNoLeader;
    std::string subject;  // A partition, a group.id or a producer's name; empty for the cluster.
    TimeSpan longest = {sim::Instant::origin(), sim::Instant::origin()};
    std::string what;          // Followed by the length: "group g had no coordinator".
    std::string cause;         // "broker-1 was down, and __consumer_offsets-3 has no other replica"
    std::string setting = {};  // The key that made it possible or that long; empty if none did.
    std::int64_t times = 1;    // All such times.

    sim::Duration length() const { return longest.length(); }
};

/// A time in which a client made no progress with a partition, though it had work there.
struct ClientOutage {
    TimeSpan span = {sim::Instant::origin(), sim::Instant::origin()};
    std::string client;     // "producer-1", "consumer-1" or "group g".
    std::string topic;      // "orders"
    std::string partition;  // "orders-0"; the topic if the producer had chosen none.
    std::string cause;      // A sentence, never empty.
    /// The state of the cluster that accounts for most of the time; none if the cause is another.
    std::optional<OutageKind> kind = std::nullopt;

    sim::Duration length() const { return span.length(); }
};

/// The records of one topic that were harmed. A record counts once for each group or consumer that
/// processed it twice or skipped it.
struct TopicImpact {
    std::string topic;
    std::int64_t lost = 0;
    std::int64_t repeated_in_log = 0;
    std::int64_t processed_twice = 0;  // By a group or pipeline, from one place in the log.
    std::int64_t reordered = 0;
    std::int64_t skipped = 0;
};

/// The part of a run by its faults: from the first that began until all was healed is "during".
enum class FaultPeriod : std::uint8_t { kBefore, kDuring, kAfter };
ENUM_NAMES(FaultPeriod);

/// The time from a send to its acknowledgement or processing, over all sends that began in one
/// period. The percentiles are exact up to 4 096 sends, and then at most 0.4 % off.
struct LatencySummary {
    FaultPeriod period;
    std::int64_t sends = 0;  // At least 1.
    sim::Duration median = sim::Duration::zero();
    sim::Duration p99 = sim::Duration::zero();
    sim::Duration worst = sim::Duration::zero();
};

/// The rates of a run, and the records that its readers were behind. A reader is a group, which
/// processes records, or a consumer without a group, which is given them. Repeats do not count.
struct Throughput {
    double acknowledged_per_second = 0;  // From the first send to the last acknowledgement.
    /// By the slowest reader that got any record, from the first send to its last record.
    double processed_per_second = 0;
    /// The largest lag of a reader when the producers stopped: the offsets between its last
    /// records and the last acknowledged ones, in all partitions.
    std::int64_t lag = 0;
};

/// A client that had to wait because of one quota.
struct ThrottledClient {
    std::string user;
    std::string client_id;
    std::string quota;  // "producer_byte_rate=10000 of user alice"
    std::int64_t requests = 0;
    sim::Duration total = sim::Duration::zero();  // During which any node throttled it.
    sim::Duration longest = sim::Duration::zero();
};

/// The results of a run for its users, in numbers that add up.
/// Invariant: sent = acknowledged + the records of `failed` + unanswered.
struct RunImpact {
    std::int64_t sent = 0;
    std::int64_t acknowledged = 0;
    std::int64_t unanswered = 0;  // Sends that had no end when the run ended.
    std::int64_t lost = 0;        // Acknowledged, and in no log, though nothing deleted them.
    std::int64_t repeated = 0;    // Records that are in the log more than once.
    std::int64_t reordered = 0;   // Records that a reader was given out of order.
    std::int64_t skipped = 0;     // Records that a consumer passed without being given them.
    std::vector<DeletedUnread> deleted_unread = {};  // By limit; empty if there were none.
    std::vector<FailedSends> failed = {};            // By error, the one of most records first.
    std::vector<PartitionOutage> outages =
        {};                      // The longest first; partitions without any are not here.
    std::int64_t elections = 0;  // In all partitions.
    /// The longest first. Short waits that are part of ordinary operation are not here.
    std::vector<Outage> cluster_outages = {};
    /// The longest time in which a producer had sends for a partition, and none was acknowledged.
    /// None if that was never longer than a second.
    std::optional<ClientOutage> longest_write_outage = std::nullopt;
    /// The same for acknowledged records that waited for a group or consumer, which was given none
    /// of that partition. The wait of a new group for its first assignment does not count.
    std::optional<ClientOutage> longest_read_outage = std::nullopt;
    std::vector<TopicImpact> topics = {};  // By name; topics without harm are not here.
    std::vector<LatencySummary> latency =
        {};  // By period; those without an acknowledged send are not here.
    /// The same from the send until a reader processed the record. Of a producer with more than
    /// 65 536 sends, an even sample is measured: then `sends` and `worst` are estimates.
    std::vector<LatencySummary> end_to_end = {};
    /// By group: its generations that had members, or its group epochs with KIP-848. The first
    /// assignment counts. Empty if nodes are not seen.
    std::map<std::string, std::int64_t> rebalances = {};
    Throughput throughput = {};
    std::vector<ThrottledClient> throttled = {};  // The one that waited longest first.
    std::vector<ImpactTotal> impacts = {};     // The worst first; empty if nothing befell anybody.
    std::vector<AccessRefusal> refusals = {};  // In the order of time.
    /// One for each client, call, error, topic and cause: refusals first, then in the order of
    /// time.
    std::vector<ClientError> client_errors = {};
};

}  // namespace assize::checkers
