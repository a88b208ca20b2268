// Important code of Kafka that the other features seldom or never reach. We found it with
// `assize hunt --coverage`.

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "model/metadata/features.h"
#include "scenarios/plan/generate/swarm/episode.h"
#include "scenarios/plan/generate/swarm/features.h"

namespace assize::scenarios {

using namespace sim::literals;

namespace {

std::string first_partition_of(const Scenario& scenario) {
    return scenario.topics.front().name + "-0";
}

void delete_busy_topic(Episode& episode, Draws& draws) {
    Scenario& scenario = episode.scenario();
    // A run on real nodes is undecided if a topic is created again.
    scenario.cluster.config["auto.create.topics.enable"] = "false";
    scenario.topics.push_back({.name = "scratch", .partitions = 3});
    scenario.producers.push_back({.topic = "scratch",
                                  .rate = 5,
                                  .records = 5 * (episode.now() + 3_s) / 1_s,
                                  .config = {{"max.block.ms", "500"},
                                             {"linger.ms", "0"},
                                             {"request.timeout.ms", "1000"},
                                             {"delivery.timeout.ms", "2000"}}});
    if (draws.percent(50)) episode.add(draw_stop("random broker", draws), 1_s);
    episode.wait(draws.duration(0_s, 2_s));
    episode.add(fault::DeleteTopic{"scratch"});
}

void use_two_directories(Scenario& scenario) {
    scenario.cluster.config.insert(
        {{"log.dirs", "/data-a,/data-b"}, {"metadata.log.dir", "/metadata"}});
}

void move_logs(Episode& episode, Draws& draws) {
    use_two_directories(episode.scenario());
    episode.scenario().topics.front().config.emplace("segment.ms", "1000");
    for (int move = 0; move < 3; ++move) {
        episode.add(fault::MoveLog{first_partition_of(episode.scenario())});
        episode.wait(draws.duration(200_ms, 4_s));
    }
}

void fail_one_directory(Episode& episode, Draws& draws) {
    use_two_directories(episode.scenario());
    const sim::DiskFault failure{.path = draws.one_of({"/data-a/*", "/data-b/*"}),
                                 .operation = sim::DiskOperation::kWrite};
    episode.add(fault::Disk{"random broker", failure}, 6_s);
}

void convert_group(Episode& episode, Draws& draws) {
    draw_member_with_other_protocol(draws.split("member"), episode.scenario());
}

/// Adds a group of its own that starts now, and reads the first topic from its beginning.
ConsumerScenario& add_late_reader(Episode& episode) {
    return episode.scenario().consumers.emplace_back(ConsumerScenario{
        .group = "archive",
        .topics = {episode.scenario().topics.front().name},
        .joins = {episode.now()},
        .config = {{"auto.offset.reset", "earliest"}, {"isolation.level", "read_committed"}}});
}

void read_remote_segments(Episode& episode, Draws&) {
    episode.wait(episode.scenario().phases.faults / 3);
    add_late_reader(episode);
}

void subscribe_by_pattern(Episode& episode, Draws&) {
    ConsumerScenario& reader = add_late_reader(episode);
    reader.pattern = reader.topics.front();
    reader.topics.clear();
    reader.config["group.protocol"] = "consumer";
}

void raise_min_isr(Episode& episode, Draws& draws) {
    episode.add(draw_stop("random broker", draws), 5_s);
    episode.wait(draws.duration(0_s, 3_s));
    const TopicPlan& topic = episode.scenario().topics.front();
    episode.add(fault::AlterTopic{.topic = topic.name, .config = {{"min.insync.replicas", "3"}}},
                2_s);
}

void upgrade_transactions(Episode& episode, Draws&) {
    const std::string feature(model::metadata::kTransactionVersion);
    episode.scenario().cluster.features[feature] = 1;
    episode.add(fault::SetFeature{feature, 2});
}

struct RarePath {
    std::string_view words;
    void (*add)(Episode&, Draws&);
    bool Features::* needs = &Features::rare_paths;
};

constexpr auto kRarePaths = std::to_array<RarePath>({
    {"the deletion of a busy topic", delete_busy_topic},
    {"moves between log directories", move_logs},
    {"a failed log directory", fail_one_directory},
    {"a long absence", episodes::absence_is_long, &Features::groups},
    {"both group protocols", convert_group, &Features::groups},
    {"reads from the remote store", read_remote_segments, &Features::tiered_storage},
    {"a subscription by pattern", subscribe_by_pattern, &Features::groups},
    {"a change of min.insync.replicas", raise_min_isr},
    {"an upgrade of the transaction protocol", upgrade_transactions, &Features::transactions},
});

/// The candidates for one real run differ only in the high bits of their seeds. They get the same
/// path, because the model cannot see its worth and would prefer a cheaper plan.
const RarePath* rare_path_of(std::uint64_t seed) {
    const std::size_t number = static_cast<std::uint32_t>(seed) % (2 * kRarePaths.size());
    return number % 2 == 0 ? &kRarePaths[number / 2] : nullptr;
}

}  // namespace

void prepare_rare_path(std::uint64_t seed, const FeatureChances& chosen, Features& features) {
    const RarePath* path = rare_path_of(seed);
    features.rare_paths = features.rare_paths && path && !features.has_zookeeper() &&
                          !features.rolling_restart && !features.default_timeouts &&
                          !is_turned_off(path->needs, chosen);
    if (!features.rare_paths) return;
    features.*path->needs = true;
    features.early_end = false;
}

void draw_rare_path(Draws draws, Scenario& scenario) {
    const RarePath& path = *rare_path_of(scenario.seed);
    Episode episode(scenario, draws.duration(0_s, scenario.phases.faults / 2));
    path.add(episode, draws);
    scenario.phases.faults = std::max(scenario.phases.faults, episode.now() + 10_ms);
    scenario.title += fmt::format(" ({})", path.words);
}

}  // namespace assize::scenarios
