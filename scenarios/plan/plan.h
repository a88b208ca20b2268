#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "checkers/verdict.h"
#include "model/cluster.h"
#include "scenarios/plan/app_plan.h"
#include "scenarios/plan/fault.h"
#include "scenarios/plan/records/record_template.h"
#include "scenarios/plan/security_plan.h"
#include "scenarios/plan/topic_plan.h"
#include "sim/clock.h"
#include "sim/kernel/ready_queue.h"
#include "sim/network/profile.h"
#include "sim/random.h"
#include "sim/time.h"

namespace assize::scenarios {

/// The size of a null value, as in Kafka's records.
inline constexpr std::int32_t kTombstone = -1;

/// One record that a producer sends. Without a RecordTemplate its value begins with
/// "<producer>/<number> "; sends are numbered in the order of the send calls.
struct SendPlan {
    sim::Duration at;  // Since the start of the warm-up.
    std::string topic;
    std::optional<std::int32_t> partition = std::nullopt;  // None: the partitioner chooses.
    std::optional<std::string> key = std::nullopt;
    std::int32_t value_bytes = 100;  // kTombstone: a header has "<producer>/<number>".
    bool operator==(const SendPlan&) const = default;
};

/// Sends as a rule, from which they are drawn while the plan runs: see SendStream.
/// Invariant: exactly one of `rate` and `every` is set.
struct SendRule {
    std::string topic = {};
    std::optional<std::int32_t> partition = std::nullopt;  // None: the partitioner chooses.
    std::optional<std::int64_t> rate = std::nullopt;       // Records a second, at random times.
    std::optional<sim::Duration> every = std::nullopt;
    /// The sends are in [from, until), since the start of the warm-up.
    sim::Duration from = sim::Duration::zero();
    sim::Duration until = sim::Duration::zero();
    std::optional<std::int64_t> records = std::nullopt;  // The maximum.
    std::int32_t keys = 0;                               // Different keys; 0: none.
    std::int32_t value_bytes = 100;
    sim::Chance tombstones = sim::Chance::never();
    std::uint64_t seed = 1;  // Decides times and keys, together with the name of the producer.
    bool operator==(const SendRule&) const = default;
};

/// Retries of an application: if its producer reports that a send failed, it sends the same record
/// again, as a new send.
struct ResendPlan {
    sim::Duration after = sim::Duration::seconds(1);  // Backoff before each retry.
    std::int32_t times = 3;                           // Maximum for each record.
    bool operator==(const ResendPlan&) const = default;
};

/// The host that a client runs on.
struct ClientHost {
    sim::ClockOptions clock = {};
    /// The bandwidth of its network interface in bytes per second, in each direction. None: only
    /// links have limits.
    std::optional<std::int64_t> bandwidth = std::nullopt;
    /// None: a consumer is in its `client.rack`, any other client in no rack.
    std::optional<std::string> rack = std::nullopt;
    bool operator==(const ClientHost&) const = default;
};

/// The network between hosts in different racks, where it differs from Plan::link.
/// Departs: each pair of hosts has the bandwidth; a real line between two sites is shared.
struct RackLink {
    std::vector<std::string> racks = {};  // It connects any two of these. Empty: of all racks.
    std::optional<sim::LatencyDistribution> latency = std::nullopt;  // One way.
    std::optional<std::int64_t> bytes_per_second = std::nullopt;
    bool operator==(const RackLink&) const = default;
};

/// The timestamp that an application gives to a record.
struct RecordTimestamp {
    enum class Origin : std::uint8_t { kWallClock, kUnixEpoch };
    Origin origin = Origin::kWallClock;  // kWallClock: of the producer's host.
    sim::Duration distance = sim::Duration::zero();
    bool operator==(const RecordTimestamp&) const = default;
};

/// The transactions in which an application writes its records.
struct TransactionsPlan {
    std::string transactional_id;
    std::int32_t records = 10;                       // Maximum for each transaction.
    sim::Chance abort_ratio = sim::Chance::never();  // Of those that could be committed.
    bool operator==(const TransactionsPlan&) const = default;
};

struct ProducerPlan {
    std::string name;  // Also of its host and process: "producer-1".
    model::config::Settings config = {};
    ClientHost host = {};
    /// Since the start of the faults phase. None: its process starts with the warm-up.
    std::optional<sim::Duration> starts = std::nullopt;
    std::optional<TransactionsPlan> transactions = std::nullopt;
    /// Timestamps of the records, used in turn. Empty: the producer's clock.
    std::vector<RecordTimestamp> timestamps = {};
    std::vector<SendPlan> sends = {};                 // In order of time.
    std::optional<SendRule> rule = std::nullopt;      // Instead of `sends`.
    std::optional<ResendPlan> resend = std::nullopt;  // None: no retries.
    std::string user = {};                            // Empty: kDefaultUser.
    std::optional<RecordTemplate> content = std::nullopt;
    bool operator==(const ProducerPlan&) const = default;
};

/// When the application of a group member commits the offsets of its records.
enum class Commits : std::uint8_t {
    kBefore,  // Waits for the commit, then processes the records.
    kAfter,   // Processes the records, then waits for the commit.
    kAsync,   // Processes the records, then commits without waiting.
    kAuto,    // enable.auto.commit: the consumer commits what poll() returned before.
    kNone,
};

/// The membership of a consumer in a group, and the behaviour of its application.
struct MembershipPlan {
    std::string group;                                  // group.id
    std::optional<std::string> pattern = std::nullopt;  // Subscribes to matching topics.
    Commits commits = Commits::kAuto;
    bool commit_leader_epoch = true;  // False: the application's commits have none (KIP-320).
    sim::Duration processing = sim::Duration::zero();  // Processing time of each record.
    /// True if a worker processes the records while the application continues to poll. Otherwise it
    /// processes all records of a poll() before the next one.
    bool concurrent = false;
    /// Since the start of the faults phase. None: joins with the warm-up, and never leaves.
    std::optional<sim::Duration> joins = std::nullopt;
    std::optional<sim::Duration> leaves = std::nullopt;
    bool operator==(const MembershipPlan&) const = default;
};

/// A consumer. Without a group it reads all partitions of its topics.
struct ConsumerPlan {
    std::string name;  // "consumer-1"
    model::config::Settings config = {};
    ClientHost host = {};
    std::vector<std::string> topics = {};  // Empty if the membership has a pattern.
    std::optional<MembershipPlan> membership = std::nullopt;
    std::string user = {};  // Empty: kDefaultUser.
    bool operator==(const ConsumerPlan&) const = default;
};

/// When a pipeline commits the offsets of its inputs.
enum class PipelineOffsets : std::uint8_t {
    kInTransaction,  // In the transaction with the outputs.
    kByConsumer,     // After that transaction, by its consumer.
};

/// An application that reads topics as a consumer group, creates one output record for each input
/// record, and writes the outputs in transactions. It keeps a state for each key, which its outputs
/// contain.
struct PipelinePlan {
    std::string name;                    // Its processes are `name`-1, `name`-2 ...
    std::string group = {};              // group.id
    std::vector<std::string> from = {};  // Input topics.
    std::string to = {};                 // Output topic.
    std::int32_t workers = 1;            // Number of processes.
    std::string transactional_id = {};   // The number of the worker is appended.
    std::int32_t records_per_transaction = 100;
    sim::Chance abort_ratio = sim::Chance::never();
    PipelineOffsets offsets = PipelineOffsets::kInTransaction;
    /// False: transactions do not include the group membership of the consumer (KIP-447).
    bool group_metadata = true;
    /// False: commits have no leader epochs, neither of the inputs nor of the outputs.
    bool commit_leader_epoch = true;
    sim::Duration processing = sim::Duration::zero();  // Processing time of each record.
    /// Since the start of the faults phase: none, one time for all workers, or one for each.
    std::vector<sim::Duration> joins = {};
    std::vector<sim::Duration> leaves = {};
    model::config::Settings consumer_config = {};
    model::config::Settings producer_config = {};
    ClientHost host = {};
    std::string user = {};  // Empty: kDefaultUser.
    bool operator==(const PipelinePlan&) const = default;
};

/// Returns Kafka's keys of a client: its `config`, and those that the rest of the plan determines.
model::config::Settings settings_of(const ConsumerPlan& consumer);
model::config::Settings settings_of(const ProducerPlan& producer);

/// Returns the time of one client, counted from 0. `times` is empty, has one time for all clients,
/// or has one for each.
std::optional<sim::Duration> time_of_client(const std::vector<sim::Duration>& times,
                                            std::size_t client);

/// One process of a pipeline.
struct WorkerPlan {
    std::string name;              // "accounting-1"
    std::string transactional_id;  // "accounting-1"
    std::optional<sim::Duration> joins;
    std::optional<sim::Duration> leaves;
    model::config::Settings consumer;  // All of Kafka's keys, from settings_of().
    model::config::Settings producer;
};
std::vector<WorkerPlan> workers_of(const PipelinePlan& pipeline);

/// A pattern that matches facts of the trace, or the messages of the application.
/// Invariant: exactly one of `event`, `request` and `response` is not empty.
struct EventPattern {
    std::string event = {};                               // Name of the fact: "batch_appended".
    std::optional<Target> by = std::nullopt;              // The process of the fact.
    std::optional<std::string> partition = std::nullopt;  // Name of a subject ...
    std::optional<std::int64_t> offset = std::nullopt;    // ... and an offset in its interval.
    std::map<std::string, std::string> fields = {};       // Values as in the trace file.
    std::uint64_t nth = 1;                                // The nth match, from 1.
    // Kafka's names of APIs. A fault without a delay begins before the message is passed on.
    std::string request = {};
    std::string response = {};
    std::string after = {};  // The copy has sent this request since its last match.

    bool is_of_app() const { return event.empty(); }
    bool operator==(const EventPattern&) const = default;
};

/// Time of a fault.
struct AtTime {
    sim::Duration at;  // Since the start of the faults phase.
    bool operator==(const AtTime&) const = default;
};
/// The fault begins at a fact, unless another fact occurs before. Matched from the end of the
/// warm-up.
struct AtEvent {
    EventPattern when;
    std::optional<EventPattern> before = std::nullopt;
    sim::Duration then = sim::Duration::zero();  // Delay after the fact.
    /// Earlier facts do not count. Since the start of the faults phase.
    sim::Duration since = sim::Duration::zero();
    bool operator==(const AtEvent&) const = default;
};

struct FaultPlan {
    FaultAction action;
    std::variant<AtTime, AtEvent> begins;
    /// None: until the healing phase.
    std::optional<sim::Duration> lasts = std::nullopt;
    /// Drawn by [[random_faults]]: then it is not an error if the fault has no
    /// effect.
    bool drawn = false;
    bool optional = false;  // The same for a fault that other faults can prevent.
    std::string note = {};  // A comment for the report.
    int line = 0;           // Line in the file; 0: none.
    bool operator==(const FaultPlan&) const = default;
};

/// Order of the fibers of the simulation that are ready at the same instant.
struct SchedulePlan {
    sim::kernel::ReadyOrder order = sim::kernel::ReadyOrder::kFifo;
    /// For kPriority: the steps at which a fiber gets the lowest priority, ascending. See
    /// sim::kernel::ReadyQueue::Options::changes.
    std::vector<std::uint64_t> changes = {};
    bool operator==(const SchedulePlan&) const = default;
};

/// The nodes that are healed before the final check: all, or as few as the guarantees need.
struct HealingPlan {
    enum class What : std::uint8_t { kEverything, kCore };
    What what = What::kEverything;
    std::vector<Target> core = {};  // For kCore: the nodes to heal.
    sim::Duration within = sim::Duration::seconds(120);
    bool operator==(const HealingPlan&) const = default;
};

struct PhasePlan {
    sim::Duration warm_up = sim::Duration::seconds(2);
    sim::Duration faults = sim::Duration::seconds(20);
    HealingPlan healing = {};
    bool operator==(const PhasePlan&) const = default;
};

/// Returns all topics that exist at some time of a run, without duplicates and with their largest
/// number of partitions: those created before the clients start (`made`), and those that an
/// operator creates.
std::vector<TopicPlan> topics_ever(const std::vector<TopicPlan>& made,
                                   const std::vector<FaultPlan>& faults);

/// Other random numbers from a time on: another future of the same past.
struct ReseedPlan {
    sim::Duration at = sim::Duration::zero();  // Since the start of the run, as in the trace.
    std::uint64_t seed = 1;
    bool operator==(const ReseedPlan&) const = default;
};

/// The place of the real clients of `assize serve`: instead of those of the plan, or beside them.
enum class RealClientsRole : std::uint8_t { kInstead, kBeside };

/// A scenario without random parts, except those of the simulation (latencies, torn pages), which
/// follow from the seed. A value type: stored in files, and later reduced by the shrinker.
struct Plan {
    std::string scenario;
    std::string title = {};
    std::uint64_t seed = 1;
    std::optional<ReseedPlan> reseed = std::nullopt;
    model::ClusterConfig cluster = {};
    sim::LinkProfile link = {};
    std::vector<RackLink> rack_links = {};  // A later one overrides an earlier one.
    std::vector<TopicPlan> topics = {};     // Created before the clients start.
    std::vector<ProducerPlan> producers = {};
    std::vector<ConsumerPlan> consumers = {};
    std::vector<PipelinePlan> pipelines = {};
    std::vector<FaultPlan> faults = {};
    PhasePlan phases = {};
    SchedulePlan schedule = {};
    std::map<std::string, checkers::Status> expect = {};  // By property.
    std::vector<std::string> expected_caveats = {};       // Each must cause a violation.
    std::vector<checkers::ServiceLimit> limits = {};      // In the order of their measures.
    SecurityPlan security = {};
    /// If set, faults may name topics, groups and transactional ids that only real clients make.
    std::optional<RealClientsRole> real_clients = std::nullopt;
    std::optional<AppPlan> app = std::nullopt;
    bool operator==(const Plan&) const = default;
};

/// Returns the members of a group by name: consumers, then workers, in the order of the plan.
std::vector<std::string> names_of_members(const Plan& plan, std::string_view group);
/// Returns true if the clients of the plan also run when it is served.
inline bool has_traffic(const Plan& plan) {
    return plan.real_clients == RealClientsRole::kBeside || plan.app;
}
/// Requires: the plan has an application.
inline bool ends_when_caught_up(const Plan& plan) {
    return !plan.producers.empty() && plan.app->until != AppUntil::kExit;
}
/// Returns true if any application writes in transactions.
bool has_transactions(const Plan& plan);

/// Returns the topics that a consumer reads, or its group subscribes to, at some time of the run.
std::vector<std::string> subscribed_topics(const Plan& plan, const ConsumerPlan& consumer);

}  // namespace assize::scenarios
