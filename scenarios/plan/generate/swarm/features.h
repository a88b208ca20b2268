#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/plan/generate/swarm/draws.h"
#include "scenarios/plan/scenario.h"

namespace assize::scenarios {

/// The features that one random scenario uses. Each run has only some of them.
struct Features {
    bool groups = false;
    bool transactions = false;
    bool pipeline = false;
    bool compaction = false;
    bool retention = false;
    bool recreation = false;  // A topic is deleted and created again.
    bool small_limits = false;
    /// Clients may run without acks=all, idempotence or retries. Consumers may also commit offsets
    /// without a leader epoch.
    bool unsafe_clients = false;
    /// The cluster may use unsafe settings, such as only two replicas, min.insync.replicas=1 or
    /// unclean elections.
    bool unsafe_cluster = false;
    bool old_protocols = false;  // The cluster uses the defaults and features of older releases.
    /// Disks may fail, claim to have synced data that is not durable, or corrupt stored data.
    bool bad_disks = false;
    /// Faults may exceed what Kafka tolerates. See keep_faults_tolerable().
    bool excessive_faults = false;
    bool bad_clocks = false;
    bool security = false;
    bool delays = false;     // Work inside nodes is delayed.
    bool races = false;      // The run has races (see races.h) instead of an episode.
    bool early_end = false;  // The faults phase is shorter, and ends with its last race or episode.
    bool slow_applications = false;
    bool rare_settings = false;
    bool rare_faults = false;
    bool lasting_faults = false;
    bool operations = false;
    // The next six need real nodes, so only a hunt in Kafka turns them on.
    bool share_groups = false;
    bool quorum_changes = false;
    bool upgrade = false;
    bool tiered_storage = false;
    bool migration = false;
    bool rare_paths = false;
    bool defaults = false;  // Topics and clients leave some settings at their defaults.
    /// The run uses Kafka's default timeouts, and has a few long faults.
    bool default_timeouts = false;
    /// The run uses Kafka's default timeouts, and its only faults are orderly shutdowns of brokers.
    bool rolling_restart = false;
    /// The run lasts for minutes, and has its faults in bursts. It has no other features than its
    /// subject (see draw_long_run()).
    bool long_run = false;
    std::int32_t zookeepers = 0;  // The number of ZooKeeper servers, or 0 for KRaft.

    bool has_transactions() const { return transactions || pipeline; }
    bool has_groups() const { return groups || pipeline; }
    bool has_zookeeper() const { return zookeepers > 0; }
};

/// Maps the name of a feature, such as "bad_disks", to the share of runs that use the feature.
/// Features that are not listed keep their default share.
using FeatureChances = std::map<std::string, sim::Chance, std::less<>>;

std::vector<std::string_view> feature_names();
/// Draws the features of one run. Each feature has its own random stream.
Features draw_features(const FeatureChances& chances, Draws draws);
/// Returns the share that the user has given the feature, or null.
const sim::Chance* chance_of(bool Features::* feature, const FeatureChances& chances);
/// Returns true if the user has given the feature a share of 0%.
bool is_turned_off(bool Features::* feature, const FeatureChances& chances);
/// Turns off the features that the cluster or another feature excludes, so that a plan has each
/// feature that its title names.
Features without_conflicts(Features features);
/// Returns the enabled features as text, such as "groups, compaction".
std::string to_words(const Features& features);

// The following functions draw the parts of a random scenario. Each function uses the parts that
// have been drawn before it.

void draw_cluster(const Features& features, Draws draws, ClusterScenario& cluster);
/// Draws topics, producers, consumers and pipelines.
void draw_workload(const Features& features, const Draws& source, Scenario& scenario);
/// Draws the lengths of the phases, and either an Episode (a sequence of related faults) or
/// independent random faults. Also draws the times at which group members are slow.
void draw_faults(const Features& features, sim::Duration length, const Draws& source,
                 Scenario& scenario);
/// Adds as many races (see races.h) as fit into the faults phase. Returns a time just after the
/// change of the last race. At that time, the race's step may still be open.
sim::Duration draw_races(const Features& features, Draws draws, Scenario& scenario);
/// Adds delays inside nodes. Most delays start close to an existing fault of the scenario.
void draw_delays(const Features& features, Draws draws, Scenario& scenario);
/// Draws values for settings that the other draw_ functions do not set. May also add a second topic
/// for the consumer group, and a member whose group.protocol differs from that of the other
/// members.
void draw_rare_settings(const Features& features, const Draws& source, Scenario& scenario);
/// Draws up to four faults of rare kinds, such as configuration changes or corrupted frames. The
/// random fault streams and the episodes (see Episode) do not include these kinds.
void draw_rare_faults(const Features& features, Draws draws, Scenario& scenario);
/// Draws mild faults that last until healing: lost messages, slow fetches or syncs, and restarts of
/// clients.
void draw_lasting_faults(Draws draws, Scenario& scenario);
/// Draws the incidents of docs/guides/faults.md#faults-of-the-deployment: names, ids, the
/// orchestrator, resets and poison records.
void draw_operations(const Features& features, Draws draws, Scenario& scenario);
/// Draws the features that only real Kafka has.
void draw_kafka_features(const Features& features, Draws draws, Scenario& scenario);
/// Keeps Features::rare_paths for every second seed, and turns on the feature that its path needs.
void prepare_rare_path(std::uint64_t seed, const FeatureChances& chosen, Features& features);
/// Adds faults or clients that reach one rarely executed part of Kafka. The seeds take turns.
/// Requires: prepare_rare_path() has kept Features::rare_paths for the scenario's seed.
void draw_rare_path(Draws draws, Scenario& scenario);
/// Adds a member that uses the other group protocol (classic or KIP-848). When this member joins or
/// leaves, the coordinator converts the group if the migration policy allows it.
/// Requires: The scenario has a group.
void draw_member_with_other_protocol(Draws draws, Scenario& scenario);
/// Draws the phases, and orderly shutdowns of one broker after another. No such shutdown may make a
/// client wait for a long timeout, so these runs reveal stalls that other faults would explain.
void draw_rolling_restart(const Features& features, sim::Duration length, Draws draws,
                          Scenario& scenario);
/// Makes the first topic inherit settings from the brokers, and gives clients Kafka's long default
/// timeouts. Long timeouts reveal a client that is stuck. With the usual short timeouts, such a
/// client would soon time out and continue.
void draw_defaults(Draws draws, Scenario& scenario);
/// Draws the phases, and one to three faults that are common in production. Most of these faults
/// last until healing.
void draw_ordinary_faults(const Features& features, sim::Duration length, Draws draws,
                          Scenario& scenario);
/// Removes the timeouts that the other functions have set, so that Kafka's defaults apply.
void use_default_timeouts(Scenario& scenario);
/// Draws protocols, users and ACLs, and the changes that an operator makes to them.
void draw_security(const Features& features, const Draws& source, Scenario& scenario);
/// Lowers the limits of nodes and clients so that the run reaches them.
void draw_limits(const Features& features, const Draws& source, Scenario& scenario);
/// Makes the simulated administrator delete and recreate the first topic, once or twice.
/// Requires: The topic's settings will not change any more.
void draw_recreation(Draws draws, Scenario& scenario);

/// Makes nodes write metadata snapshots often, and delete the part of the log before each snapshot.
void keep_little_metadata(ClusterScenario& cluster);

/// These functions return one unusual setting that an operator can change at any time.
model::config::Settings draw_topic_change(Draws& draws);
model::config::Settings draw_broker_change(Draws& draws);

}  // namespace assize::scenarios
