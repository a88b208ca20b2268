#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "checkers/verdict.h"
#include "model/broker/cpu.h"
#include "model/config/values.h"
#include "model/metadata/features.h"
#include "model/planted_bug.h"
#include "scenarios/plan/plan.h"
#include "sim/clock.h"
#include "sim/disk/profile.h"
#include "sim/network/profile.h"
#include "sim/time.h"

namespace assize::scenarios {

/// The settings of a single node.
struct NodeScenario {
    /// The node's process.roles. Only a plan file can set this, not a scenario file.
    std::optional<model::config::ProcessRoles> roles = std::nullopt;
    std::optional<std::string> rack = std::nullopt;
    model::config::Settings config = {};
    sim::ClockOptions clock = {};
    sim::DiskProfile disk = {};
    model::broker::CpuProfile cpu = {};
    std::optional<std::int64_t> bandwidth = std::nullopt;
    sim::Duration start_up = sim::Duration::zero();

    bool operator==(const NodeScenario&) const = default;
};

/// Whether the controllers run on their own nodes or on the brokers.
enum class Layout : std::uint8_t { kSeparate, kCombined };

using model::config::Release;

struct ClusterScenario {
    /// The release whose default values are used for Kafka's settings.
    Release defaults = Release::k4_4;
    std::string cluster_id = model::ClusterConfig{}.cluster_id;
    std::int32_t brokers = 3;
    std::int32_t first_broker_id = 1;  // 0 or 1.
    /// The number of KRaft controllers. The default is 3. If the controllers run on the brokers
    /// (Layout::kCombined), the default is the number of brokers.
    std::optional<std::int32_t> controllers = std::nullopt;
    Layout roles = Layout::kSeparate;
    std::int32_t zookeepers = 0;  // If this is not 0, `controllers` and `roles` have no effect.
    /// The ZooKeeper settings. The settings of individual servers are stored in `nodes` instead.
    model::EnsembleConfig ensemble = {};
    /// The racks are assigned round-robin to the brokers, and separately to the controllers or
    /// ZooKeeper servers.
    std::vector<std::string> racks = {};
    model::config::Settings config = {};
    model::metadata::FeatureLevels features = {};  // Contains only the features that the file sets.
    sim::LinkProfile link = {};
    std::vector<RackLink> rack_links = {};
    sim::DiskProfile disk = {};
    model::broker::CpuProfile cpu = {};
    std::optional<std::int64_t> bandwidth = std::nullopt;  // The default for all nodes.
    sim::Duration start_up = sim::Duration::zero();        // The default for all nodes.
    /// The settings of individual nodes, by name. A scenario lists only the nodes that differ from
    /// the cluster-wide settings. A plan lists all brokers and controllers, and the ZooKeeper
    /// servers that differ.
    std::map<std::string, NodeScenario> nodes = {};
    std::int16_t first_producer_epoch = 0;  // The first epoch of a new transactional id.
    /// If true, a broker rejects a fetch that arrives while the broker is becoming the leader.
    bool refuses_early_fetches = false;
    /// If true, replicas are placed without shuffling the brokers (see model::ClusterConfig).
    bool places_in_order = false;
    std::optional<model::broker::LogProfile> logs = std::nullopt;
    std::optional<OrchestratorPlan> orchestrator = std::nullopt;
    std::optional<sim::Duration> dns_ttl = std::nullopt;

    bool has_zookeeper() const { return zookeepers > 0; }
    bool operator==(const ClusterScenario&) const = default;
};

/// One or more producers with the same settings. They send at random times (`rate`), at regular
/// intervals (`every`), or at listed times (`sends`).
struct ProducerScenario {
    /// By default, the producers are named "producer-1", "producer-2" and so on.
    std::optional<std::string> name = std::nullopt;
    std::int32_t count = 1;
    std::string topic = {};
    /// The average number of records that each producer sends per second.
    std::optional<std::int64_t> rate = std::nullopt;
    std::optional<sim::Duration> every = std::nullopt;
    /// The maximum number of records that each producer sends.
    std::optional<std::int64_t> records = std::nullopt;
    std::int32_t keys = 0;  // The number of distinct keys. With 0, records have no key.
    std::int32_t value_bytes = 100;
    sim::Chance tombstones = sim::Chance::never();         // The share of null values.
    std::optional<std::int32_t> partition = std::nullopt;  // If empty, the partitioner chooses.
    model::config::Settings config = {};
    ClientHost host = {};
    std::optional<sim::Duration> starts = std::nullopt;
    /// If the table defines several producers, each producer appends its number to this id.
    /// TransactionsPlan describes the four fields after this one.
    std::optional<std::string> transactional_id = std::nullopt;
    std::optional<std::int32_t> records_per_transaction = std::nullopt;
    std::optional<sim::Chance> abort_ratio = std::nullopt;
    std::optional<bool> flush_before_abort = std::nullopt;
    std::optional<bool> restart_when_fenced = std::nullopt;
    std::vector<RecordTimestamp> timestamps = {};
    std::vector<SendPlan> sends = {};
    /// An alternative to listing the `sends`. Only a plan file can set this, not a scenario file.
    std::optional<SendRule> rule = std::nullopt;
    std::optional<ResendPlan> resend = std::nullopt;
    std::string user = {};
    /// RecordTemplate describes the next five fields.
    std::optional<std::string> key = std::nullopt;
    std::optional<std::string> value = std::nullopt;
    std::map<std::string, std::string> headers = {};
    std::vector<std::string> lines = {};
    std::vector<BinaryRecord> binary_records = {};

    bool operator==(const ProducerScenario&) const = default;
};

/// One or more consumers with the same settings. MembershipPlan describes the fields for group
/// members, and their defaults.
struct ConsumerScenario {
    /// By default, the consumers are named "consumer-1", "consumer-2" and so on.
    std::optional<std::string> name = std::nullopt;
    std::int32_t count = 1;
    /// Without a group, each consumer reads all partitions.
    std::optional<std::string> group = std::nullopt;
    std::vector<std::string> topics = {};
    std::optional<std::string> pattern = std::nullopt;
    std::optional<Commits> commits = std::nullopt;
    std::optional<bool> commit_leader_epoch = std::nullopt;
    std::optional<sim::Duration> processing = std::nullopt;
    std::optional<bool> concurrent = std::nullopt;
    /// Each of these lists has either a single time for all consumers, or one time for each
    /// consumer.
    std::vector<sim::Duration> joins = {};
    std::vector<sim::Duration> leaves = {};
    model::config::Settings config = {};
    ClientHost host = {};
    std::string user = {};

    bool operator==(const ConsumerScenario&) const = default;
};

/// A range [least, most] of durations.
struct DurationRange {
    sim::Duration least;
    sim::Duration most;
    bool operator==(const DurationRange&) const = default;
};

/// Random faults during the faults phase.
struct RandomFaults {
    sim::Duration every = sim::Duration::seconds(5);  // The mean interval between faults.
    std::vector<std::string> kinds = {};  // The kinds of faults to draw, from random_fault_kinds().
    /// Each fault affects one randomly chosen entry of this list.
    std::vector<Target> targets = {"random broker"};
    DurationRange lasts{sim::Duration::seconds(1), sim::Duration::seconds(4)};
    std::int32_t at_once = 1;  // The maximum number of simultaneous faults.
    /// Names of protocol steps from random_moment_names(), such as "election". Each fault waits for
    /// one of these steps, and starts shortly after it. If the list is empty, faults start at
    /// random times.
    std::vector<std::string> moments = {};

    bool operator==(const RandomFaults&) const = default;
};

/// The nodes that run after the faults have ended: all nodes, or only a subset (the "core"). With
/// kRandomCore, the seed selects the subset.
struct HealingScenario {
    enum class What : std::uint8_t { kEverything, kCore, kRandomCore };
    What what = What::kEverything;
    std::vector<Target> core = {};

    bool operator==(const HealingScenario&) const = default;
};

struct PhaseScenario {
    sim::Duration warm_up = PhasePlan{}.warm_up;
    sim::Duration faults = PhasePlan{}.faults;
    HealingScenario heal = {};
    sim::Duration within = HealingPlan{}.within;
    std::optional<bool> heal_all_if_needed = std::nullopt;
    std::optional<sim::Duration> after_recovery = std::nullopt;
    std::vector<sim::Duration> checks = {};

    bool operator==(const PhaseScenario&) const = default;
};

/// The table [hunt], which defines how a hunt varies the scenario. See docs/guides/hunt.md.
struct HuntScenario {
    /// The kinds of random faults to add, as in RandomFaults::kinds. Each run uses some of these
    /// kinds. If the list is empty, a run has only the scenario's own faults.
    std::vector<std::string> faults = {};
    /// Maps a `--set` key to its possible values, for example "cluster.brokers" to 3, 4 and 5. Each
    /// run chooses one value for each key.
    std::map<std::string, std::vector<std::string>> vary = {};
    /// If true, each run also chooses the order in which ready fibers run.
    bool schedule = true;
    /// If true, this table also applies to a single run (`assize run`), and not only to a hunt.
    bool in_runs = false;

    bool operator==(const HuntScenario&) const = default;
};

/// The contents of a scenario file (see docs/guides/scenarios.md). plan_of() combines a scenario
/// with a seed to produce a Plan. Faults can have random targets, such as "random broker". A plan
/// file is also read into this struct first, but it has no random parts.
struct Scenario {
    /// The file name without its folder and extension. A plan file stores the name explicitly.
    std::string name;
    std::string title = {};
    std::optional<std::string> on = std::nullopt;  // See Plan::on. Only a plan file can set this.
    std::optional<std::string> clients = std::nullopt;  // Likewise.
    std::uint64_t seed = 1;  // The default seed, which the user can override.
    /// A switch to another seed during the run. Only a plan file can set this, not a scenario file.
    std::optional<ReseedPlan> reseed = std::nullopt;
    /// The default planted bug, which the user can override.
    std::optional<model::PlantedBug> bug = std::nullopt;
    ClusterScenario cluster = {};
    std::vector<TopicPlan> topics = {};
    std::vector<ProducerScenario> producers = {};
    std::vector<ConsumerScenario> consumers = {};
    std::vector<PipelinePlan> pipelines = {};
    PhaseScenario phases = {};
    std::optional<SchedulePlan> schedule = std::nullopt;
    std::optional<HuntScenario> hunt = std::nullopt;
    std::vector<FaultPlan> faults = {};
    std::vector<RandomFaults> random_faults = {};
    std::map<std::string, checkers::Status> expect = {};
    std::vector<std::string> expected_caveats = {};
    checkers::CaveatPolicy policy = {};  // The keys `allow` and `deny` of [expect].
    std::vector<checkers::ServiceLimit> limits = {};
    SecurityPlan security = {};
    std::optional<RealClientsRole> real_clients = std::nullopt;  // See Plan.
    std::optional<AppPlan> app = std::nullopt;
    KafkaPlan kafka = {};
    std::vector<ShareConsumerPlan> share_consumers = {};

    bool operator==(const Scenario&) const = default;
};

}  // namespace assize::scenarios
