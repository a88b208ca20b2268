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

/// Settings of a single node.
struct NodeScenario {
    std::optional<model::config::ProcessRoles> roles = std::nullopt;  // Only in plans.
    std::optional<std::string> rack = std::nullopt;
    model::config::Settings config = {};
    sim::ClockOptions clock = {};
    sim::DiskProfile disk = {};
    model::broker::CpuProfile cpu = {};
    std::optional<std::int64_t> bandwidth = std::nullopt;
    sim::Duration start_up = sim::Duration::zero();

    bool operator==(const NodeScenario&) const = default;
};

/// Layout of the controllers: on their own nodes, or on the brokers.
enum class Layout : std::uint8_t { kSeparate, kCombined };

using model::config::Release;

struct ClusterScenario {
    Release defaults = Release::k4_4;  // Its default values are used for Kafka's keys.
    std::string cluster_id = model::ClusterConfig{}.cluster_id;
    std::int32_t brokers = 3;
    std::int32_t first_broker_id = 1;                        // 0 or 1.
    std::optional<std::int32_t> controllers = std::nullopt;  // Default: 3, or the brokers.
    Layout roles = Layout::kSeparate;
    std::int32_t zookeepers = 0;          // Not 0: `controllers` and `roles` have no effect.
    model::EnsembleConfig ensemble = {};  // Without its nodes, which are in `nodes`.
    /// Assigned in turn to the brokers, and likewise to the controllers or ZooKeeper servers.
    std::vector<std::string> racks = {};
    model::config::Settings config = {};
    model::metadata::FeatureLevels features = {};  // Only those in the file.
    sim::LinkProfile link = {};
    std::vector<RackLink> rack_links = {};
    sim::DiskProfile disk = {};
    model::broker::CpuProfile cpu = {};
    std::optional<std::int64_t> bandwidth = std::nullopt;  // Default for all nodes.
    sim::Duration start_up = sim::Duration::zero();        // Default for all nodes.
    /// By name. In a scenario: nodes with different settings. In a plan: all brokers and
    /// controllers, and the ZooKeeper servers with different settings.
    std::map<std::string, NodeScenario> nodes = {};
    std::int16_t first_producer_epoch = 0;  // See model::ClusterConfig.
    bool refuses_early_fetches = false;     // The same.
    bool places_in_order = false;           // The same.

    bool has_zookeeper() const { return zookeepers > 0; }
    bool operator==(const ClusterScenario&) const = default;
};

/// Producers with the same settings: they send at random times, regularly, or as listed.
struct ProducerScenario {
    std::optional<std::string> name = std::nullopt;  // None: "producer-1" ..., in order.
    std::int32_t count = 1;
    std::string topic = {};
    std::optional<std::int64_t> rate = std::nullopt;  // Average records per second of each.
    std::optional<sim::Duration> every = std::nullopt;
    std::optional<std::int64_t> records = std::nullopt;  // Maximum for each producer.
    std::int32_t keys = 0;                               // Number of different keys; 0: none.
    std::int32_t value_bytes = 100;
    sim::Chance tombstones = sim::Chance::never();         // The share of null values.
    std::optional<std::int32_t> partition = std::nullopt;  // None: the partitioner chooses.
    model::config::Settings config = {};
    ClientHost host = {};
    std::optional<sim::Duration> starts = std::nullopt;
    /// If there is a `count`, the number of each is appended. For the next two see
    /// TransactionsPlan.
    std::optional<std::string> transactional_id = std::nullopt;
    std::optional<std::int32_t> records_per_transaction = std::nullopt;
    std::optional<sim::Chance> abort_ratio = std::nullopt;
    std::vector<RecordTimestamp> timestamps = {};
    std::vector<SendPlan> sends = {};
    std::optional<SendRule> rule = std::nullopt;  // Only in plans.
    std::optional<ResendPlan> resend = std::nullopt;
    std::string user = {};
    /// See RecordTemplate.
    std::optional<std::string> key = std::nullopt;
    std::optional<std::string> value = std::nullopt;
    std::map<std::string, std::string> headers = {};
    std::vector<std::string> lines = {};

    bool operator==(const ProducerScenario&) const = default;
};

/// Consumers with the same settings. See MembershipPlan for the members of groups and for defaults.
struct ConsumerScenario {
    std::optional<std::string> name = std::nullopt;  // None: "consumer-1" ..., in order.
    std::int32_t count = 1;
    std::optional<std::string> group = std::nullopt;  // None: each reads all partitions.
    std::vector<std::string> topics = {};
    std::optional<std::string> pattern = std::nullopt;
    std::optional<Commits> commits = std::nullopt;
    std::optional<bool> commit_leader_epoch = std::nullopt;
    std::optional<sim::Duration> processing = std::nullopt;
    std::optional<bool> concurrent = std::nullopt;
    /// One time for all, or one for each.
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
    sim::Duration every = sim::Duration::seconds(5);  // Mean interval.
    std::vector<std::string> kinds = {};              // Names as in name_of().
    std::vector<Target> targets = {"random broker"};  // One is drawn for each fault.
    DurationRange lasts{sim::Duration::seconds(1), sim::Duration::seconds(4)};
    std::int32_t at_once = 1;  // Maximum number of simultaneous faults.
    /// Each fault waits for one of these, and begins shortly after it. Names as in RandomMoment.
    /// Empty: faults begin at random times.
    std::vector<std::string> moments = {};

    bool operator==(const RandomFaults&) const = default;
};

/// The nodes that are healed at the end. kRandomCore draws them.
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

    bool operator==(const PhaseScenario&) const = default;
};

/// The random plans that a hunt draws from a scenario: see docs/scenarios.md.
struct HuntScenario {
    /// Types of random faults, as in RandomFaults::kinds. Each run has some of them. Empty: only
    /// the faults of the scenario.
    std::vector<std::string> faults = {};
    /// Settings with their possible values, as for `--set`: "cluster.brokers" and 3, 4, 5. Each run
    /// has one value of each.
    std::map<std::string, std::vector<std::string>> vary = {};
    /// True if the order of ready fibers is also drawn.
    bool schedule = true;
    /// True if a single run (`assize run`) also draws all this, and not only a hunt.
    bool in_runs = false;

    bool operator==(const HuntScenario&) const = default;
};

/// The content of a scenario file (docs/scenarios.md). plan_of() turns it into a Plan with a seed.
/// Faults can have targets such as "random broker". The file of a plan is also read as a scenario,
/// but without random parts.
struct Scenario {
    std::string name;  // Name of the file without folder and extension; plans contain it.
    std::string title = {};
    std::uint64_t seed = 1;                               // Default; the user can override it.
    std::optional<ReseedPlan> reseed = std::nullopt;      // Only in plans.
    std::optional<model::PlantedBug> bug = std::nullopt;  // Default; the user can override it.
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
    std::vector<checkers::ServiceLimit> limits = {};
    SecurityPlan security = {};
    std::optional<RealClientsRole> real_clients = std::nullopt;  // See Plan.
    std::optional<AppPlan> app = std::nullopt;

    bool operator==(const Scenario&) const = default;
};

}  // namespace assize::scenarios
