// The tables [kafka] and [[share_consumer]].

#include <fmt/ranges.h>

#include <array>

#include "scenarios/plan/format/settings_codec.h"
#include "scenarios/plan/format/tables.h"
#include "scenarios/plan/topology.h"

namespace assize::scenarios::format {

namespace {

constexpr std::array kDefectWords{"none", "drops_acknowledgement", "repeats_acknowledgement"};
constexpr std::array kJvmsWords{"warm", "cold"};

void validate_node_of_release(ParseContext& context, const Entry& entry) {
    context.validate_later(entry.location, [name = entry.key](const Scenario& scenario) {
        const std::vector<std::string> nodes = names_of_nodes(scenario);
        return name == "nodes" || sim::contains(nodes, name)
                   ? ""
                   : fmt::format("expected 'nodes' or one of {}, found '{}'",
                                 fmt::join(nodes, ", "), name);
    });
}

void validate_key_of_group(ParseContext& context, const Entry& entry) {
    if (model::config::find_key(model::config::Scope::kGroup, entry.key)) return;
    context.reject(
        entry.location,
        fmt::format(
            R"(expected a key of groups in quotes, such as "share.auto.offset.reset", found '{}')",
            entry.key));
}

std::string validate_voters(std::int32_t voters, const Scenario& scenario) {
    const auto controllers =
        scenario.cluster.has_zookeeper() ? 0 : std::ssize(names_of_voters(scenario));
    return voters <= controllers
               ? ""
               : fmt::format("expected at most {}, the number of KRaft controllers", controllers);
}

std::string validate_migration(std::int32_t, const Scenario& scenario) {
    if (!scenario.cluster.has_zookeeper())
        return "a migration starts with ZooKeeper: set cluster.zookeepers";
    const auto is_taken = [](const model::NodeConfig& node) {
        return node.id.value() >= 101 && node.id.value() <= 105;
    };
    return std::ranges::any_of(cluster_of(scenario.cluster).nodes, is_taken)
               ? "the controllers need the ids 101 to 105, but a broker has one of them"
               : "";
}

}  // namespace

Fields<KafkaPlan> fields_of(TableOf<KafkaPlan>) {
    using K = KafkaPlan;
    return {
        field<&K::voters, KnownNameCodec<validate_voters, NumberCodec<std::int32_t, 1>>>(
            "voters", "the number of controllers that start as voters of a dynamic quorum"),
        field<&K::tiered_storage, FlagCodec>("tiered_storage", "gives the brokers a remote store"),
        field<&K::releases, MapCodec<TextCodec, validate_node_of_release>>(
            "releases",
            "the first release of a named node, or of all 'nodes'; default: that of --on"),
        field<&K::migration_controllers,
              KnownNameCodec<validate_migration, NumberCodec<std::int32_t, 1, 5>>>(
            "migration_controllers", "the number of KRaft controllers to which 'migrate' moves"),
        field<&K::jvms, WordCodec<Jvms, kJvmsWords>>(
            "jvms", "whether real nodes and clients are copies of a warm JVM, or new processes"),
        field<&K::jars, WordCodec<Jars, kJarsWords>>(
            "jars", "whether Kafka's jars are rewritten; default: only if a fault stalls a thread"),
    };
}

Fields<ShareConsumerPlan> fields_of(TableOf<ShareConsumerPlan>) {
    using C = ShareConsumerPlan;
    return {
        field<&C::group, GroupNameCodec>("group", "Kafka's group.id", Presence::kRequired),
        field<&C::topics, ListCodec<TopicCodec, 1>>("topics", "the topics to which it subscribes",
                                                    Presence::kRequired),
        field<&C::count, NumberCodec<std::int32_t, 1, 20>>("count",
                                                           "the number of members; default: 1"),
        field<&C::release, ChanceCodec>("release", "the share of deliveries that it releases"),
        field<&C::reject, ChanceCodec>("reject",
                                       "the share of the other deliveries that it rejects"),
        field<&C::processing, DurationCodec<0, kHour>>(
            "processing", "the processing time of each record; default: 0s"),
        field<&C::config, SettingsCodec<model::config::ConsumerConfig>>(
            "config", "Kafka's keys of consumers"),
        field<&C::group_config, MapCodec<ScalarCodec, validate_key_of_group>>(
            "group_config", "Kafka's keys of groups, such as share.auto.offset.reset"),
        hidden_field(field<&C::defect, WordCodec<C::Defect, kDefectWords>>(
            "defect", "a planted defect of the driver, to test the checks")),
    };
}

}  // namespace assize::scenarios::format
