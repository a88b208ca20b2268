#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "checkers/core/advice.h"
#include "checkers/core/impact.h"
#include "sim/enum_names.h"
#include "sim/sentence.h"
#include "sim/trace.h"

namespace assize::checkers {

/// The things that an ImpactTotal counts, as far as the headline depends on them.
enum class ImpactUnit : std::uint8_t { kOther, kAbortedTransactions, kConsumers };
ENUM_NAMES(ImpactUnit);

/// The number of records that one kind of impact affected. A run can have several totals of the
/// same kind. For example, one total counts the records that are in the log twice, and another
/// counts the records that a group processed twice.
struct ImpactTotal {
    Impact impact;
    std::int64_t records;  // At least 1.
    /// The number of records that could have been affected, such as all acknowledged records.
    std::int64_t of;
    /// A plural noun for the things that are counted, such as "acknowledged records".
    sim::Sentence what;
    /// The guarantee whose verdict explains the impact. Empty if there is no such guarantee.
    std::string property = {};
    sim::Sentence sentence = {};  // The explanation of the impact, if no guarantee explains it.
    /// The group or pipeline whose records are counted. An empty string if the total is not about
    /// one group or pipeline.
    std::string group = {};
    ImpactUnit unit = ImpactUnit::kOther;
};

/// The sends that failed with one particular error.
struct FailedSends {
    std::string error;  // Kafka's name for the error.
    std::int64_t records = 0;
    /// The number of records that are in the log although their send failed.
    std::int64_t in_log = 0;
};

/// The logins or requests that were rejected for one particular reason.
struct AccessRejection {
    /// A name such as "User:alice", or the subject of a certificate. Empty if unknown.
    std::string principal = {};
    std::string operation = {};  // An ACL operation, "login" or "handshake".
    std::string resource = {};   // For example, "Topic:orders". Empty for a login or a handshake.
    /// A clause that names the principal, the operation and the resource.
    sim::Sentence what = {};
    sim::Sentence reason = {};  // The same clause, followed by its cause if that is known.
    sim::Sentence fix = {};     // The ACL or setting that would give the client access.
    std::int64_t times = 1;
    sim::EventId first{0};
    bool has_command = false;  // True if `fix` ends with a command.
};

/// A Kafka setting and its value at the start of the run.
struct KeySetting {
    std::string where;  // See Advice::where.
    std::string key;
    std::string value;  // Empty if the setting has no value.

    bool operator==(const KeySetting&) const = default;
};

/// The recorded causes of errors.
enum class ClientErrorKind : std::uint8_t {
    kOther,
    kLatePoll,            // The member had exceeded max.poll.interval.ms.
    kNoRetries,           // The producer has retries=0.
    kDeliveryTimeout,     // delivery.timeout.ms had passed.
    kAborted,             // The application had aborted the transaction of the records.
    kReplaced,            // A newer producer with the same transactional.id had started.
    kBlocked,             // A call had waited for max.block.ms.
    kTransactionTimeout,  // The coordinator had aborted the transaction at its timeout.
};
ENUM_NAMES(ClientErrorKind);

/// An error that a client returned to its application. Kafka's clients throw such an error or pass
/// it to a callback. Errors that the client handles by retrying are not included.
struct ClientError {
    std::string client;  // The name of the client's process.
    /// "send", "poll", "commit", "transaction", or the name of a call in model::CallFailed.
    std::string call;
    std::string error;       // Kafka's name for the error.
    std::string topic = {};  // Empty if the error is not about a topic.
    /// A sentence that explains the error. Empty if the error has no single cause.
    sim::Sentence cause = {};
    std::vector<KeySetting> settings = {};  // The settings that determine whether the error occurs.
    std::int64_t times = 0;
    sim::EventId first{0};
    /// True if the configuration causes this error even in a cluster without faults.
    bool is_rejection = false;
    ClientErrorKind kind = ClientErrorKind::kOther;
};

/// Records that were deleted before a consumer had read them.
struct DeletedUnread {
    std::string limit;  // "retention.ms", "retention.bytes", "DeleteRecords" or "topic deletion".
    std::int64_t records = 0;
};

/// The half-open interval [from, to) in virtual time.
struct TimeSpan {
    sim::Instant from;
    sim::Instant to;

    sim::Duration length() const { return to - from; }
    bool operator==(const TimeSpan&) const = default;
};

/// Returns the length of the overlap of two spans. The result is negative if the spans are apart.
inline sim::Duration overlap(TimeSpan a, TimeSpan b) {
    return std::min(a.to, b.to) - std::max(a.from, b.from);
}

/// The records of one client and one partition that had the same impact.
struct HarmKey {
    Impact impact;
    std::string partition;  // For failed sends, the topic.
    std::string client;     // A producer, or ReaderAccount::reader.

    auto operator<=>(const HarmKey&) const = default;
};
struct Harm {
    TimeSpan sent;  // The period in which these records were sent.
    std::int64_t records = 0;
};
using Harms = std::map<HarmKey, Harm>;

inline void add_harm(Harms& harms, HarmKey key, sim::Instant sent) {
    Harm& harm = harms.try_emplace(std::move(key), Harm{{sent, sent}}).first->second;
    harm = {{std::min(harm.sent.from, sent), std::max(harm.sent.to, sent)}, harm.records + 1};
}

/// The periods in which a partition was unavailable. If an outage never ended, it is measured up to
/// the end of the run.
struct PartitionOutage {
    std::string partition;  // "orders-0"
    sim::Duration longest_without_leader = sim::Duration::zero();
    /// The start of the longest period without a leader.
    std::optional<sim::Instant> leaderless_since = std::nullopt;
    /// The longest period in which the ISR was smaller than min.insync.replicas. The leader rejects
    /// writes with acks=all in such a period.
    sim::Duration longest_below_min_isr = sim::Duration::zero();
    std::optional<sim::Instant> below_min_isr_since = std::nullopt;
    /// All periods without a leader, in chronological order.
    std::vector<TimeSpan> without_leader = {};
    std::vector<TimeSpan> below_min_isr = {};
    std::int64_t elections = 0;  // The number of leader changes, excluding the first election.
    std::int64_t unclean_elections = 0;
};

/// The states of a cluster that make clients wait.
enum class OutageKind : std::uint8_t {
    kNoController,  // No controller is active.
    kNoLeader,      // A partition has no leader.
    /// The ISR is too small, so writes with acks=all are rejected and the high watermark does not
    /// advance.
    kBelowMinIsr,
    kStalledIsr,  // A follower does not fetch, so writes with acks=all wait until the ISR shrinks.
    kNoGroupCoordinator,  // The group's partition of __consumer_offsets has no leader.
    kDeadMember,          // A dead group member keeps its partitions until its session expires.
    kRebalance,           // A group is rebalancing.
    kNoTransactionCoordinator,  // The producer's partition of __transaction_state has no leader.
    /// read_committed consumers cannot read past the first record of an open transaction.
    kOpenTransaction,
};
ENUM_NAMES(OutageKind);

/// The longest single outage of one kind for one subject. If an outage never ended, it is measured
/// up to the end of the run.
struct Outage {
    OutageKind kind = OutageKind::kNoLeader;
    /// A partition, a group.id or a producer's name. Empty for the whole cluster.
    std::string subject;
    TimeSpan longest = {sim::Instant::origin(), sim::Instant::origin()};
    /// A description, such as "group g had no coordinator". Reports append the duration.
    sim::Sentence what;
    /// Other facts of the same period, such as "broker-1 was down (crashed)". May be empty.
    sim::Sentence cause;
    std::string setting = {};  // The minimum that the ISR did not reach, if any.
    std::int64_t times = 1;    // The number of outages of this kind for this subject.
    /// The processes that were down, paused, cut off or out of the ISR.
    std::vector<std::string> processes = {};

    sim::Duration length() const { return longest.length(); }
};

enum class Activity : std::uint8_t { kWrite, kRead, kCommit };
ENUM_NAMES(Activity);

/// The state that covers most of a client's wait.
enum class WaitReason : std::uint8_t {
    kUnknown,
    kCluster,  // The cluster was in a state that OutageKind lists.
    kShutOut,  // The client had a wrong address, or its logins or requests were rejected.
    kClientDown,
    kNoTopic,
    kNoResponse,       // The client waited for a connection or a response.
    kObstacle,         // See ObstacleKind.
    kProcessing,       // The application processed the records of one poll().
    kOtherPartitions,  // The application processed the records of other partitions.
    kSilence,          // A real client sent no request, and may not have wanted anything.
    // Only saved verdicts have these.
    kRequestTimeout,
    kRetriedError,
    kCommit,
    kOldMetadata,
};
ENUM_NAMES(WaitReason);

/// A period in which a client had work to do for a partition, but made no progress.
struct ClientOutage {
    TimeSpan span = {sim::Instant::origin(), sim::Instant::origin()};
    std::string client;  // "producer-1", "consumer-1" or "group g".
    std::string topic;   // "orders"
    /// For example, "orders-0". The topic name if the producer had not chosen a partition yet.
    std::string partition;
    sim::Sentence cause;  // Other facts of the same period. May be empty.
    /// The state of the cluster that covers most of the outage, if any.
    std::optional<OutageKind> kind = std::nullopt;
    bool resumes = true;  // False if the client made no progress afterwards.
    Activity activity = Activity::kWrite;
    WaitReason reason = WaitReason::kUnknown;
    std::vector<std::string> processes = {};  // See Outage::processes.
    /// The process whose request had no response for a good part of the outage, if any. It is not
    /// stored.
    std::string requester = {};

    sim::Duration length() const { return span.length(); }
};

/// The ways in which a deployment or an application, rather than Kafka, can hold up a process.
enum class ObstacleKind : std::uint8_t {
    kLookup,
    kOldAddress,
    kIdleConnection,
    kWrongId,
    kGracePeriod,
    kProbe,
    kLogRecovery,
    kEarlyRestart,
    kPoisonRecord,
    kRejectedReset,
    kSaturatedNetwork,
    kSaturatedDisk,
    kExceededQuota,
};
ENUM_NAMES(ObstacleKind);

/// A period in which one obstacle held up one process.
struct Obstacle {
    ObstacleKind kind = ObstacleKind::kLookup;
    std::string process = {};
    std::string subject = {};  // The node that the process tried to reach, or a partition.
    sim::Sentence cause = {};  // A clause in the past tense that names the responsible setting.
    sim::Sentence fix = {};    // Complete sentences.
    TimeSpan span = {sim::Instant::origin(), sim::Instant::origin()};
    sim::EventId first{0};
    std::int64_t times = 1;
    /// The rate, timeout or count that advice can change, or 0 if only `fix` helps. For a poison
    /// record, it is 1. Not written to files.
    std::int64_t limit = 0;
    /// For a quota, the user and the client id of the process. Not written to files.
    std::pair<std::string, std::string> identity = {};

    bool is_saturation() const { return kind >= ObstacleKind::kSaturatedNetwork; }
};

/// The numbers of affected records in one topic. A record counts once for each group or consumer
/// that processed it twice or skipped it.
struct TopicImpact {
    std::string topic;
    std::int64_t lost = 0;
    std::int64_t repeated_in_log = 0;
    /// Records that a group or pipeline processed twice from the same offset.
    std::int64_t processed_twice = 0;
    std::int64_t reordered = 0;
    std::int64_t skipped = 0;
};

/// A period of a run, relative to its faults. kDuring lasts from the start of the first fault until
/// all faults are healed.
enum class FaultPeriod : std::uint8_t { kBefore, kDuring, kAfter };
ENUM_NAMES(FaultPeriod);

/// The latency from a send to its acknowledgement or processing, for all sends that started in one
/// period. The percentiles are exact for up to 4,096 sends. With more sends, the error is at most
/// 0.4%.
struct LatencySummary {
    FaultPeriod period;
    std::int64_t sends = 0;  // At least 1.
    sim::Duration median = sim::Duration::zero();
    sim::Duration p99 = sim::Duration::zero();
    sim::Duration worst = sim::Duration::zero();
};

/// The throughput of a run and the lag of its readers. A reader is a group, or a consumer without a
/// group. For a group, processed records are counted. For a consumer without a group, received
/// records are counted. A repeated record counts only once.
struct Throughput {
    /// Measured from the first send to the last acknowledgement.
    double acknowledged_per_second = 0;
    /// The rate of the slowest reader that received any record. It is measured from the first send
    /// to that reader's last record.
    double processed_per_second = 0;
    /// The largest lag of any reader when the producers stopped. The lag is the distance from the
    /// reader's last record to the last acknowledged record, summed over all partitions.
    std::int64_t lag = 0;
};

/// A client that was throttled because of one particular quota.
struct ThrottledClient {
    std::string user;
    std::string client_id;
    std::string quota;  // "producer_byte_rate=10000 of user alice"
    std::int64_t requests = 0;
    /// The total time during which at least one node throttled the client.
    sim::Duration total = sim::Duration::zero();
    sim::Duration longest = sim::Duration::zero();
};

/// The keys whose records are in several partitions of one topic, and therefore have no order.
struct SplitKeys {
    std::int64_t keys = 0;
    std::string example = {};
    std::vector<std::string> partitions = {};  // Two partitions of the example.
};

/// The effect of a run on its users, in numbers.
/// Invariant: sent = acknowledged + the records in `failed` + unanswered.
struct RunImpact {
    std::int64_t sent = 0;
    std::int64_t acknowledged = 0;
    std::int64_t unanswered = 0;  // Sends that were still pending when the run ended.
    std::int64_t lost = 0;  // Acknowledged records that are not in any log and were not deleted.
    std::int64_t repeated = 0;   // Records that are in the log more than once.
    std::int64_t reordered = 0;  // Records that a reader received out of order.
    std::int64_t skipped = 0;    // Records that a consumer moved past without receiving them.
    std::int64_t deleted = 0;    // Acknowledged records whose deletion was due.
    /// The records that were deleted before they were read, with one entry for each cause of
    /// deletion.
    std::vector<DeletedUnread> deleted_unread = {};
    /// One entry for each error, sorted by number of records, largest first.
    std::vector<FailedSends> failed = {};
    /// The longest outage comes first. Partitions without an outage are omitted.
    std::vector<PartitionOutage> outages = {};
    std::int64_t elections = 0;  // The number of leader changes in all partitions.
    /// The longest outage comes first. Short waits that are part of normal operation are omitted.
    std::vector<Outage> cluster_outages = {};
    /// The longest period in which a producer had pending sends for a partition, and no send was
    /// acknowledged. Empty if no such period was longer than a second.
    std::optional<ClientOutage> longest_write_outage = std::nullopt;
    /// The longest period in which a group or consumer received nothing from a partition, although
    /// acknowledged records were available. The time that a new group waits for its first
    /// assignment does not count. Empty if no such period was longer than a second.
    std::optional<ClientOutage> longest_read_outage = std::nullopt;
    /// The longest period in which a group kept trying to commit a new offset, without success.
    std::optional<ClientOutage> longest_commit_outage = std::nullopt;
    std::optional<SplitKeys> split_keys = std::nullopt;
    Harms harms = {};  // They identify an effect in another run. Not written to files.
    std::vector<TopicImpact> topics = {};  // Sorted by name. Topics without an impact are omitted.
    /// The latency from send to acknowledgement in each period. Periods without an acknowledged
    /// send are omitted.
    std::vector<LatencySummary> latency = {};
    /// The latency in each period from the send until a reader processed the record. If a producer
    /// has more than 65,536 sends, only an evenly spaced sample is measured. `sends` and `worst`
    /// are then estimates.
    std::vector<LatencySummary> end_to_end = {};
    /// The number of rebalances of each group, including the first assignment. For a classic group,
    /// we count the generations that had members. For a KIP-848 group, we count the group epochs.
    /// Empty if RunConfig::sees_nodes is false.
    std::map<std::string, std::int64_t> rebalances = {};
    Throughput throughput = {};
    std::vector<ThrottledClient> throttled = {};  // The client that waited longest comes first.
    /// The worst impact comes first. Empty if the run had no impact.
    std::vector<ImpactTotal> impacts = {};
    std::vector<AccessRejection> rejections = {};  // In chronological order.
    std::vector<Obstacle> obstacles = {};          // In chronological order.
    /// One entry for each combination of client, call, error, topic and cause. The entries with
    /// `is_rejection` come first, and the others follow in chronological order.
    std::vector<ClientError> client_errors = {};
    /// The processes that still failed again and again when the faults were over.
    std::vector<std::string> restarting_nodes = {};
    std::vector<std::string> restarting_consumers = {};
    /// The fatal error of each simulated client that did no more work after that error.
    std::map<std::string, std::string> stopped_clients = {};
};

}  // namespace assize::checkers
