#include "scenarios/plan/generate/swarm/features.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>

namespace assize::scenarios {

namespace {

struct Feature {
    bool Features::* is_used;
    std::string_view name;
    std::string_view words;
    std::uint32_t percent;  // The default percentage of runs that use the feature.
    std::uint32_t percent_with_transactions = percent;
    /// The least percentage in runs with races. Many steps and changes need the feature.
    std::uint32_t percent_with_races = 0;
};

/// Races, transactions and the pipeline must come first, because the probabilities of the other
/// features depend on them.
constexpr auto kFeatures = std::to_array<Feature>({
    {&Features::races, "races", "races", 35},
    {&Features::transactions, "transactions", "transactions", 25, 25, 35},
    {&Features::pipeline, "pipeline", "a pipeline", 12, 12, 15},
    {&Features::groups, "groups", "groups", 30, 45, 55},
    {&Features::compaction, "compaction", "compaction", 10, 20, 15},
    {&Features::retention, "retention", "retention", 10, 15, 15},
    {&Features::recreation, "recreation", "a topic that is created again", 6, 6, 15},
    {&Features::slow_applications, "slow_applications", "slow applications", 15},
    {&Features::early_end, "early_end", "an early end", 25, 25, 35},
    {&Features::small_limits, "small_limits", "small limits", 20},
    {&Features::unsafe_clients, "unsafe_clients", "unsafe clients", 15},
    {&Features::unsafe_cluster, "unsafe_cluster", "an unsafe cluster", 15},
    {&Features::old_protocols, "old_protocols", "old protocols", 15, 40},
    {&Features::bad_disks, "bad_disks", "bad disks", 8},
    {&Features::excessive_faults, "excessive_faults", "excessive faults", 12},
    {&Features::bad_clocks, "bad_clocks", "bad clocks", 5},
    {&Features::security, "security", "security", 10},
    {&Features::delays, "delays", "delays", 25},
    {&Features::rare_settings, "rare_settings", "rare settings", 40},
    {&Features::rare_faults, "rare_faults", "rare faults", 20},
    {&Features::lasting_faults, "lasting_faults", "lasting faults", 25},
    {&Features::operations, "operations", "operational incidents", 6},
    {&Features::share_groups, "share_groups", "a share group", 0},
    {&Features::quorum_changes, "quorum_changes", "changes of the quorum", 0},
    {&Features::upgrade, "upgrade", "an upgrade", 0},
    {&Features::tiered_storage, "tiered_storage", "tiered storage", 0},
    {&Features::migration, "migration", "a migration to KRaft", 0},
    {&Features::rare_paths, "rare_paths", "a rare path", 0},
    {&Features::defaults, "defaults", "default settings", 30},
    {&Features::default_timeouts, "default_timeouts", "default timeouts", 5},
    {&Features::rolling_restart, "rolling_restart", "a rolling restart", 3},
    {&Features::long_run, "long_run", "bursts of faults", 0},
});

}  // namespace

std::vector<std::string_view> feature_names() {
    return sim::collect<std::string_view>(kFeatures, &Feature::name);
}

Features draw_features(const FeatureChances& chances, Draws draws) {
    Features features;
    for (const Feature& each : kFeatures) {
        const auto* given = sim::lookup(chances, each.name);
        const sim::Chance usual = sim::Chance::percent(
            std::max(features.has_transactions() ? each.percent_with_transactions : each.percent,
                     features.races ? each.percent_with_races : 0));
        features.*each.is_used = draws.split(each.name).happens(given ? *given : usual);
    }
    if (features.default_timeouts || features.rolling_restart)
        features.races = features.early_end = false;
    if (!features.rolling_restart) return features;
    // Leave out the features that add faults, unless the user has asked for them.
    for (const std::string_view name :
         {"recreation", "bad_disks", "bad_clocks", "delays", "rare_faults", "lasting_faults",
          "operations", "security"}) {
        if (!chances.contains(name))
            features.*std::ranges::find(kFeatures, name, &Feature::name)->is_used = false;
    }
    return features;
}

const sim::Chance* chance_of(bool Features::* feature, const FeatureChances& chances) {
    return sim::lookup(chances, std::ranges::find(kFeatures, feature, &Feature::is_used)->name);
}

bool is_turned_off(bool Features::* feature, const FeatureChances& chances) {
    const sim::Chance* chance = chance_of(feature, chances);
    return chance && *chance == sim::Chance::never();
}

Features without_conflicts(Features features) {
    if (features.has_zookeeper()) {
        features.share_groups = features.quorum_changes = false;
        features.upgrade = features.tiered_storage = false;
    } else {
        features.migration = false;
    }
    // Kafka rejects remote storage for a compacted topic (KIP-405).
    if (features.tiered_storage) features.compaction = false;
    return features;
}

std::string to_words(const Features& features) {
    std::vector<std::string_view> words;
    if (features.has_zookeeper()) words.emplace_back("ZooKeeper");
    for (const Feature& each : kFeatures) {
        if (features.*each.is_used) words.push_back(each.words);
    }
    return fmt::format("{}", fmt::join(words, ", "));
}

}  // namespace assize::scenarios
