#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/generate/swarm/draws.h"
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
    bool unsafe_clients = false;  // No acks=all, idempotence, retries, or epoch in commits.
    bool unsafe_cluster = false;  // Two replicas, min.insync.replicas=1, unclean elections ...
    bool old_protocols = false;   // Defaults and features of older releases.
    bool bad_disks = false;       // Disks that fail, lie or rot.
    bool bad_clocks = false;
    bool security = false;
    bool delays = false;  // Inside nodes.
    bool rare_settings = false;
    bool rare_faults = false;
    bool lasting_faults = false;
    bool defaults = false;          // Topics and clients leave keys unset.
    bool default_timeouts = false;  // Those of Kafka, with a few faults that last long.
    std::int32_t zookeepers = 0;    // 0: KRaft.

    bool has_transactions() const { return transactions || pipeline; }
    bool has_groups() const { return groups || pipeline; }
    bool has_zookeeper() const { return zookeepers > 0; }
};

/// The shares of the runs that use features, by their names: "bad_disks". Others have their
/// defaults.
using FeatureChances = std::map<std::string, sim::Chance, std::less<>>;

std::vector<std::string_view> feature_names();
/// Each feature has its own random stream.
Features draw_features(const FeatureChances& chances, Draws draws);
/// Returns the names of the features: "groups, compaction".
std::string to_words(const Features& features);

// The parts of a random scenario, in this order: each uses the earlier ones.

void draw_cluster(const Features& features, Draws draws, ClusterScenario& cluster);
/// Draws topics, producers, consumers and pipelines.
void draw_workload(const Features& features, const Draws& source, Scenario& scenario);
/// Draws the phases, an episode or random faults, and the times at which members are slow.
void draw_faults(const Features& features, sim::Duration length, const Draws& source,
                 Scenario& scenario);
/// Adds delays inside nodes, most of them near the faults that the scenario has.
void draw_delays(const Features& features, Draws draws, Scenario& scenario);
/// Draws values for keys that the other parts leave alone, a second topic for the group, and a
/// member with the other group protocol.
void draw_rare_settings(const Features& features, const Draws& source, Scenario& scenario);
/// Draws up to four faults of the kinds that no stream or episode has.
void draw_rare_faults(const Features& features, Draws draws, Scenario& scenario);
/// Draws mild faults that last until healing: lost messages, slow fetches or syncs, and restarts of
/// clients.
void draw_lasting_faults(Draws draws, Scenario& scenario);
/// Lets the first topic inherit keys from the brokers, and gives clients Kafka's long timeouts: the
/// short ones of the swarm would soon end the wait of a client that is stuck.
void draw_defaults(Draws draws, Scenario& scenario);
/// Draws the phases, and one to three faults of everyday operation. Most last until the healing.
void draw_ordinary_faults(const Features& features, sim::Duration length, Draws draws,
                          Scenario& scenario);
/// Removes the timeouts that the other parts have set, so that those of Kafka apply.
void use_default_timeouts(Scenario& scenario);
/// Draws protocols, users and ACLs, and the changes that an operator makes to them.
void draw_security(const Features& features, const Draws& source, Scenario& scenario);
/// Lowers limits of nodes and clients so far that the run reaches them.
void draw_limits(const Features& features, const Draws& source, Scenario& scenario);
/// Lets the operator delete the first topic and create it again, once or twice. Requires: its
/// settings are final.
void draw_recreation(Draws draws, Scenario& scenario);

/// Makes nodes write snapshots of the metadata often, and delete the log before them.
void keep_little_metadata(ClusterScenario& cluster);

/// Return one of the rare settings that an operator can change at any time.
model::config::Settings draw_topic_change(Draws& draws);
model::config::Settings draw_broker_change(Draws& draws);

}  // namespace assize::scenarios
