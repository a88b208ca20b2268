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
#include "scenarios/plan/kafka_plan.h"
#include "scenarios/plan/records/record_template.h"
#include "scenarios/plan/security_plan.h"
#include "scenarios/plan/topic_plan.h"
#include "sim/clock.h"
#include "sim/kernel/ready_queue.h"
#include "sim/network/profile.h"
#include "sim/random.h"
#include "sim/time.h"

namespace assize::scenarios {

/// The size that denotes a null value, as in Kafka's record format.
inline constexpr std::int32_t kTombstone = -1;

/// One record that a producer sends. Unless the producer has a RecordTemplate, the value starts
/// with "<producer>/<number> ". Records are numbered in the order of the send calls.
struct SendPlan {
    sim::Duration at;  // Measured from the start of the warm-up.
    std::string topic;
    std::optional<std::int32_t> partition = std::nullopt;  // If empty, the partitioner chooses.
    std::optional<std::string> key = std::nullopt;
    /// The size of the value, or kTombstone for a null value. A null value cannot hold the record's
    /// identifier, "<producer>/<number>", so a tombstone stores the identifier in a header.
    std::int32_t value_bytes = 100;
    bool operator==(const SendPlan&) const = default;
};

/// Describes a producer's sends by their rate or interval, instead of listing each send. SendStream
/// generates the individual sends from this description during the run.
/// Invariant: Exactly one of `rate` and `every` is set.
struct SendRule {
    std::string topic = {};
    std::optional<std::int32_t> partition = std::nullopt;  // If empty, the partitioner chooses.
    /// The average number of records per second. The records are sent at random times.
    std::optional<std::int64_t> rate = std::nullopt;
    std::optional<sim::Duration> every = std::nullopt;
    /// Records are sent from the time `from` until just before the time `until`. Both times are
    /// measured from the start of the warm-up.
    sim::Duration from = sim::Duration::zero();
    sim::Duration until = sim::Duration::zero();
    std::optional<std::int64_t> records = std::nullopt;  // The maximum number of records.
    std::int32_t keys = 0;  // The number of distinct keys. With 0, records have no key.
    std::int32_t value_bytes = 100;
    sim::Chance tombstones = sim::Chance::never();
    std::uint64_t seed = 1;  // This seed and the producer's name determine the times and the keys.
    bool operator==(const SendRule&) const = default;
};

/// Retries by the application. If the producer reports that a send failed, the application sends
/// the same record again with a new send call.
struct ResendPlan {
    sim::Duration after = sim::Duration::seconds(1);  // The backoff before each retry.
    std::int32_t times = 3;  // The maximum number of retries for each record.
    bool operator==(const ResendPlan&) const = default;
};

/// The default of networkaddress.cache.ttl, the time for which a JVM caches an address.
inline constexpr sim::Duration kDnsTtlOfJvm = sim::Duration::seconds(30);

/// The host that a client runs on.
struct ClientHost {
    sim::ClockOptions clock = {};
    /// The bandwidth of the host's network interface, in bytes per second in each direction. If
    /// this is empty, only the links limit the bandwidth.
    std::optional<std::int64_t> bandwidth = std::nullopt;
    /// The rack of the host. If this is not set, a consumer is in the rack that its `client.rack`
    /// setting names, and any other client has no rack.
    std::optional<std::string> rack = std::nullopt;
    std::optional<sim::Duration> dns_ttl = std::nullopt;  // If empty, kDnsTtlOfJvm applies.
    /// The name of the brokers' listener. If this is empty, the client uses the listener for users
    /// in a secure cluster, and the inter-broker listener otherwise.
    std::optional<std::string> listener = std::nullopt;
    std::vector<std::int32_t> bootstrap = {};  // Broker ids. An empty list means all brokers.
    bool operator==(const ClientHost&) const = default;
};

/// A check that an orchestrator repeats on each broker. The defaults come from Kubernetes.
struct ProbePlan {
    sim::Duration initial_delay = sim::Duration::zero();
    sim::Duration period = sim::Duration::seconds(10);
    std::int32_t failure_threshold = 3;
    /// If false, the probe only connects to the port, which also succeeds for a paused process.
    bool sends_request = false;
    bool operator==(const ProbePlan&) const = default;
};

/// The system that stops and restarts the nodes. The defaults come from Kubernetes.
struct OrchestratorPlan {
    sim::Duration grace_period = sim::Duration::seconds(30);
    std::optional<ProbePlan> liveness_probe = std::nullopt;
    std::optional<ProbePlan> startup_probe = std::nullopt;
    sim::Duration restart_backoff = sim::Duration::seconds(10);
    sim::Duration restart_backoff_max = sim::Duration::seconds(300);
    bool operator==(const OrchestratorPlan&) const = default;
};

/// The network between hosts in different racks. Values that are not set come from Plan::link.
/// Departs: Each pair of hosts gets the full bandwidth. In a real network, all hosts share the line
/// between two sites.
struct RackLink {
    /// The link applies between any two of these racks. An empty list means all racks.
    std::vector<std::string> racks = {};
    std::optional<sim::LatencyDistribution> latency = std::nullopt;  // The one-way latency.
    std::optional<std::int64_t> bytes_per_second = std::nullopt;
    bool operator==(const RackLink&) const = default;
};

/// The timestamp that an application gives to a record.
struct RecordTimestamp {
    enum class Origin : std::uint8_t { kWallClock, kUnixEpoch };
    /// The time to which `distance` is added. kWallClock is the clock of the producer's host.
    Origin origin = Origin::kWallClock;
    sim::Duration distance = sim::Duration::zero();
    bool operator==(const RecordTimestamp&) const = default;
};

/// The transactions in which an application writes its records.
struct TransactionsPlan {
    std::string transactional_id;
    std::int32_t records = 10;  // The maximum number of records in one transaction.
    /// The share of transactions that the application aborts on purpose, without any error.
    sim::Chance abort_ratio = sim::Chance::never();
    bool flush_before_abort = false;
    bool restart_when_fenced = false;
    bool operator==(const TransactionsPlan&) const = default;
};

struct ProducerPlan {
    std::string name;  // The name of the producer, its host and its process, such as "producer-1".
    model::config::Settings config = {};
    ClientHost host = {};
    /// When the producer starts, measured from the start of the faults phase. If this is empty, the
    /// producer starts at the beginning of the warm-up.
    std::optional<sim::Duration> starts = std::nullopt;
    std::optional<TransactionsPlan> transactions = std::nullopt;
    /// The timestamps of the records, used in rotation. If the list is empty, the producer's clock
    /// is used.
    std::vector<RecordTimestamp> timestamps = {};
    std::vector<SendPlan> sends = {};             // Sorted by time.
    std::optional<SendRule> rule = std::nullopt;  // An alternative to listing the `sends`.
    /// If this is empty, the application does not retry failed sends.
    std::optional<ResendPlan> resend = std::nullopt;
    std::string user = {};  // An empty name means kDefaultUser.
    std::optional<RecordTemplate> content = std::nullopt;
    bool operator==(const ProducerPlan&) const = default;
};

/// When the application of a group member commits the offsets of its records.
enum class Commits : std::uint8_t {
    kBefore,  // Waits for the commit, then processes the records.
    kAfter,   // Processes the records, then waits for the commit.
    kAsync,   // Processes the records, then commits without waiting.
    kAuto,    // The consumer commits what earlier polls returned (enable.auto.commit).
    kNone,
};

/// The membership of a consumer in a group, and the behaviour of its application.
struct MembershipPlan {
    std::string group;  // The group.id.
    /// If this is set, the consumer subscribes to all topics that match the pattern.
    std::optional<std::string> pattern = std::nullopt;
    Commits commits = Commits::kAuto;
    /// If false, the consumer commits offsets without a leader epoch (KIP-320).
    bool commit_leader_epoch = true;
    sim::Duration processing = sim::Duration::zero();  // The time to process one record.
    /// If true, the records are processed in the background while the consumer continues to poll.
    /// If false, all records from one poll() are processed before the next poll().
    bool concurrent = false;
    /// When the consumer joins and leaves, measured from the start of the faults phase. By default,
    /// the consumer joins at the beginning of the warm-up, and never leaves.
    std::optional<sim::Duration> joins = std::nullopt;
    std::optional<sim::Duration> leaves = std::nullopt;
    bool operator==(const MembershipPlan&) const = default;
};

/// A consumer. Without a group it reads all partitions of its topics.
struct ConsumerPlan {
    std::string name;  // For example "consumer-1".
    model::config::Settings config = {};
    ClientHost host = {};
    /// The topics to read. The list is empty if the consumer subscribes by `membership->pattern`.
    std::vector<std::string> topics = {};
    std::optional<MembershipPlan> membership = std::nullopt;
    std::string user = {};  // An empty name means kDefaultUser.
    bool operator==(const ConsumerPlan&) const = default;
};

/// When a pipeline commits the offsets of its inputs.
enum class PipelineOffsets : std::uint8_t {
    kInTransaction,  // The offsets are part of the transaction that writes the outputs.
    kByConsumer,     // The consumer commits the offsets after that transaction.
};

/// A simulated application that reads topics as a consumer group, creates one output record for
/// each input record, and writes the outputs in transactions. The application keeps a state for
/// each key, and includes that state in its output records.
struct PipelinePlan {
    std::string name;                    // The workers are named "<name>-1", "<name>-2" and so on.
    std::string group = {};              // The group.id.
    std::vector<std::string> from = {};  // The input topics.
    std::string to = {};                 // The output topic.
    std::int32_t workers = 1;            // The number of processes.
    std::string transactional_id = {};   // Each worker appends its number to this id.
    std::int32_t records_per_transaction = 100;
    sim::Chance abort_ratio = sim::Chance::never();
    /// The share of the keys whose records produce no output. A hash of the key decides. If all
    /// inputs of a transaction are dropped, the transaction contains only offsets.
    sim::Chance dropped_keys = sim::Chance::never();
    PipelineOffsets offsets = PipelineOffsets::kInTransaction;
    /// If false, the workers do not pass the consumer's group metadata to their transactions
    /// (KIP-447).
    bool group_metadata = true;
    /// If true, each offset commit contains the leader epoch of the input partition. Its metadata
    /// field also contains the leader epochs of the output partitions. If false, both are omitted.
    bool commit_leader_epoch = true;
    sim::Duration processing = sim::Duration::zero();  // The time to process one record.
    /// When the workers join and leave, measured from the start of the faults phase. Each list is
    /// empty, has a single time for all workers, or has one time for each worker.
    std::vector<sim::Duration> joins = {};
    std::vector<sim::Duration> leaves = {};
    model::config::Settings consumer_config = {};
    model::config::Settings producer_config = {};
    ClientHost host = {};
    std::string user = {};  // An empty name means kDefaultUser.
    bool operator==(const PipelinePlan&) const = default;
};

/// Returns all Kafka settings of a client. These are its `config`, plus the settings that follow
/// from its other fields.
model::config::Settings settings_of(const ConsumerPlan& consumer);
model::config::Settings settings_of(const ProducerPlan& producer);

/// Returns the entry of `times` that applies to a client. Clients are counted from 0. `times` is
/// empty, has a single time for all clients, or has one time for each client.
std::optional<sim::Duration> time_of_client(const std::vector<sim::Duration>& times,
                                            std::size_t client);

/// One process of a pipeline.
struct WorkerPlan {
    std::string name;  // The pipeline's name plus the worker's number, such as "accounting-1".
    std::string transactional_id;  // The pipeline's transactional id plus the worker's number.
    std::optional<sim::Duration> joins;
    std::optional<sim::Duration> leaves;
    model::config::Settings consumer;  // The complete Kafka settings, as from settings_of().
    model::config::Settings producer;
};
std::vector<WorkerPlan> workers_of(const PipelinePlan& pipeline);

/// A pattern that matches either events in the trace, or the Kafka requests and responses of the
/// user's application.
/// Invariant: Exactly one of `event`, `request` and `response` is not empty. With `service`, all
/// three may be empty.
struct EventPattern {
    std::string event = {};                   // The name of the event, such as "batch_appended".
    std::optional<Target> by = std::nullopt;  // The process that emits the event.
    /// If this is set, only events about this partition match. The name of any other subject of an
    /// event (see sim::Subject) is also allowed.
    std::optional<std::string> partition = std::nullopt;
    /// An offset that must be within the event's range of offsets.
    std::optional<std::int64_t> offset = std::nullopt;
    /// Values that the event's fields must have, written as in the trace file.
    std::map<std::string, std::string> fields = {};
    std::uint64_t nth = 1;  // Selects the nth match, counted from 1.
    // The next three fields hold names of Kafka APIs, and match requests and responses of the
    // user's application. If the fault has no delay, it starts before the matching message is
    // forwarded.
    std::string request = {};
    std::string response = {};
    /// If this is set, a message matches only if the same instance of the user's application has
    /// first sent a request of this API. After each match, the instance must send such a request
    /// again.
    std::string after = {};
    /// If this is set, the messages between the application and this service match. `request` and
    /// `response` are then commands (see is_wanted_command()). Without them, each message matches.
    std::string service = {};

    bool concerns_app() const { return event.empty(); }
    bool operator==(const EventPattern&) const = default;
};

/// Starts a fault at a fixed time.
struct AtTime {
    sim::Duration at;  // Measured from the start of the faults phase.
    bool operator==(const AtTime&) const = default;
};
/// Starts a fault when the event `when` occurs, unless the event `before` occurs first. Events
/// during the warm-up are ignored.
struct AtEvent {
    EventPattern when;
    std::optional<EventPattern> before = std::nullopt;
    /// The delay between the event and the start of the fault.
    sim::Duration then = sim::Duration::zero();
    /// Events before this time are ignored. The time is measured from the start of the faults
    /// phase.
    sim::Duration since = sim::Duration::zero();
    bool operator==(const AtEvent&) const = default;
};

struct FaultPlan {
    FaultAction action;
    std::variant<AtTime, AtEvent> begins;
    /// The duration of the fault. If this is empty, the fault lasts until the healing phase.
    std::optional<sim::Duration> lasts = std::nullopt;
    /// True if [[random_faults]] generated this fault. It is not an error if such a fault has no
    /// effect.
    bool drawn = false;
    /// True if it is not an error when the fault has no effect. Set this if other faults can
    /// prevent the fault.
    bool optional = false;
    /// True if the fault had an effect in the run of a saved failure. A run in which it has none
    /// does not test that failure, and is undecided, unless the fault is `optional`.
    bool saved = false;
    bool is_off = false;    // True if the fault never starts. It keeps its number.
    std::string note = {};  // A comment for the report.
    int line = 0;           // The line of the fault in its file, or 0 if the fault has no line.
    bool operator==(const FaultPlan&) const = default;
};

/// The order in which the simulation runs fibers that are ready at the same instant.
struct SchedulePlan {
    sim::kernel::ReadyOrder order = sim::kernel::ReadyOrder::kFifo;
    /// Numbers of scheduler steps, in ascending order. At each of these steps, the fiber that would
    /// run next gets the lowest priority. Only ReadyOrder::kPriority uses this list.
    std::vector<std::uint64_t> changes = {};
    bool operator==(const SchedulePlan&) const = default;
};

/// The nodes that run after the faults have ended. These are either all nodes, or only a "core". A
/// core has just enough nodes for the guarantees to hold.
struct HealingPlan {
    enum class What : std::uint8_t { kEverything, kCore };
    What what = What::kEverything;
    std::vector<Target> core = {};  // The nodes to heal if `what` is kCore.
    sim::Duration within = sim::Duration::seconds(120);
    /// If true, all nodes are started if the core cannot serve a partition to its end.
    bool heal_all_if_needed = false;
    bool operator==(const HealingPlan&) const = default;
};

/// The time for which a check of PhasePlan::checks waits for the cluster and its clients.
inline constexpr sim::Duration kTimeOfQuietCheck = sim::Duration::seconds(20);

struct PhasePlan {
    sim::Duration warm_up = sim::Duration::seconds(2);
    sim::Duration faults = sim::Duration::seconds(20);
    HealingPlan healing = {};
    /// If this is set, the faults phase may end early. It ends this long after all faults have
    /// ended, all clients have started or left as planned, and the cluster has recovered.
    std::optional<sim::Duration> after_recovery = std::nullopt;
    /// The times in the faults phase at which the run is checked, in ascending order (see
    /// QuietChecks). The faults between two of these times are called a burst.
    std::vector<sim::Duration> checks = {};
    bool operator==(const PhasePlan&) const = default;
};

/// Returns every topic that exists at any time during a run. The result includes the initial topics
/// in `made`, and the topics that the actions in `faults` create. Each topic is listed once, with
/// its largest number of partitions.
std::vector<TopicPlan> topics_ever(const std::vector<TopicPlan>& made,
                                   const std::vector<FaultPlan>& faults);

/// Switches to a new seed during the run. The run is unchanged until the time `at`, and then
/// continues with different random numbers.
struct ReseedPlan {
    /// Measured from the start of the run, like the times in the trace.
    sim::Duration at = sim::Duration::zero();
    std::uint64_t seed = 1;
    bool operator==(const ReseedPlan&) const = default;
};

/// Whether the real clients of `assize serve` replace the plan's simulated clients, or run in
/// addition to them.
enum class RealClientsRole : std::uint8_t { kInstead, kBeside };

/// A scenario whose random parts have all been drawn. Only the simulation's own random choices
/// remain, such as latencies and torn pages, and the seed determines them. A plan is a plain value
/// that can be saved to a file and reduced by the shrinker.
struct Plan {
    std::string scenario;
    std::string title = {};
    /// The real Kafka on which the plan runs, such as "kafka:4.4.0". If empty, it runs on the
    /// model.
    std::optional<std::string> on = std::nullopt;
    /// The real clients that the applications use, such as "java:4.4.0". If empty, they use the
    /// model's clients.
    std::optional<std::string> clients = std::nullopt;
    std::uint64_t seed = 1;
    std::optional<ReseedPlan> reseed = std::nullopt;
    model::ClusterConfig cluster = {};
    sim::LinkProfile link = {};
    std::vector<RackLink> rack_links = {};  // Later entries override earlier entries.
    std::vector<TopicPlan> topics = {};     // These topics are created before the clients start.
    std::vector<ProducerPlan> producers = {};
    std::vector<ConsumerPlan> consumers = {};
    std::vector<PipelinePlan> pipelines = {};
    std::vector<FaultPlan> faults = {};
    PhasePlan phases = {};
    SchedulePlan schedule = {};
    std::map<std::string, checkers::Status> expect = {};  // The expected result for each guarantee.
    /// The ids of caveats (known causes of violations, such as Kafka bugs). Each listed caveat is
    /// expected to cause a violation in this run.
    std::vector<std::string> expected_caveats = {};
    checkers::CaveatPolicy policy = {};               // The keys `allow` and `deny` of [expect].
    std::vector<checkers::ServiceLimit> limits = {};  // Sorted in the order of checkers::Measure.
    SecurityPlan security = {};
    /// If this is set, faults may name topics, groups and transactional ids that only real clients
    /// create.
    std::optional<RealClientsRole> real_clients = std::nullopt;
    std::optional<AppPlan> app = std::nullopt;
    std::optional<OrchestratorPlan> orchestrator = std::nullopt;
    std::optional<sim::Duration> dns_ttl = std::nullopt;  // For the nodes. See ClientHost.
    KafkaPlan kafka = {};
    std::vector<ShareConsumerPlan> share_consumers = {};
    bool operator==(const Plan&) const = default;
};

/// Returns true if the nodes or the clients of the plan are real processes.
inline bool has_real_processes(const Plan& plan) {
    return plan.on || plan.clients;
}

/// Returns the host of each simulated client, by the client's name.
std::map<std::string, ClientHost> hosts_of_clients(const Plan& plan);
/// Returns the names of a group's members in the order of the plan. Consumers come first, followed
/// by the workers of pipelines.
std::vector<std::string> names_of_members(const Plan& plan, std::string_view group);
/// Returns true if `assize serve` runs the plan's simulated clients in addition to the real
/// clients.
inline bool has_traffic(const Plan& plan) {
    return plan.real_clients == RealClientsRole::kBeside || plan.app;
}
/// Returns true if `assize serve` stops once the user's application has caught up with its input.
/// Requires: The plan has an application.
inline bool ends_when_caught_up(const Plan& plan) {
    const bool has_input = !plan.producers.empty() || plan.app->load;
    return plan.app->copies == 0 || (has_input && plan.app->until != AppUntil::kExit);
}
/// Returns true if any simulated producer or pipeline writes in transactions.
bool has_transactions(const Plan& plan);

/// Keeps a fault from starting. The other faults become optional, because they may depend on it.
void switch_off(Plan& plan, std::size_t fault);

/// Returns the topics that exist from the start, and those that faults create.
std::vector<TopicPlan*> topics_of(Plan& plan);
/// Returns the topics that a consumer reads at any time during the run. For a group member, these
/// are the topics that it subscribes to.
std::vector<std::string> subscribed_topics(const Plan& plan, const ConsumerPlan& consumer);

}  // namespace assize::scenarios
