#include "scenarios/audit/cluster/small_cluster.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>
#include <tuple>

#include "model/metadata/topic_name.h"
#include "scenarios/audit/cluster/assumptions.h"
#include "scenarios/audit/cluster/topic_traits.h"
#include "scenarios/plan/format/read_scenario.h"
#include "scenarios/plan/format/settings_codec.h"
#include "scenarios/plan/format/toml_text.h"
#include "sim/stable_sort.h"

namespace assize::scenarios::audit {

namespace {

// Limits on the size of the simulated cluster. With these limits, a run costs at most a few times
// as much as a run with three brokers and one topic.
constexpr std::size_t kMaxSimulatedGroups = 6;
constexpr std::size_t kMaxGroupsByCleanup = 4;
constexpr std::size_t kMaxSimulatedRacks = 4;
constexpr std::size_t kMaxSimulatedVoters = 5;
/// At most this many of the user's producers are simulated, and at most this many consumers.
constexpr std::size_t kMaxSimulatedClients = 3;

/// Describes when a node loses its files. The index is an ErasedBy value.
constexpr const char* kWhenDiskIsErased[] = {
    ("when its container is removed, as by docker compose down. That happens in rolling-restart "
     "and restart-all, but not in a crash"),
    "when its pod is replaced. That happens in a planned restart and after a power loss, but not "
    "after a crash",
    "at each restart, because they are in memory or in a container that Kubernetes replaces",
};

int kind_of_weakness(const AlikeTopics& group) {
    const TopicTraits& topic = *group.front();
    if (topic.replicas() == 1) return 1;
    if (topic.config.at("unclean.leader.election.enable") == "true") return 2;
    if (topic.is_badly_spread) return 3;
    if (topic.replicas() == 2) return 4;
    return topic.min_isr() == 1 ? 5 : 6;
}

/// Returns a sort key that is smaller for a client with less safe settings.
auto weakness_of_client(const Client* client) {
    const auto value = [&](const char* key) {
        return value_in(client->config, client->scope, key);
    };
    const std::string acks = value("acks");
    return std::tuple(
        acks != "0", acks != "1", value("enable.idempotence") != "false", value("retries") != "0",
        !value("transactional.id").empty(), value(Client::kAutoOffsetStore) != "true",
        value("auto.offset.reset") != "latest", value("enable.auto.commit") != "true");
}

/// Reduces `items` to at most `most` items, and returns the removed items. First keeps the earliest
/// item of each kind. If there is still room, keeps more items from the start of the list. The kept
/// items and the removed items both stay in their original order.
template <class Item, class KindOf>
std::vector<Item> keep_each_kind(std::vector<Item>& items, std::size_t most, KindOf kind_of) {
    std::set<decltype(kind_of(items.front()))> kinds;
    std::set<std::size_t> places;
    for (std::size_t i = 0; i < items.size() && places.size() < most; ++i) {
        if (kinds.insert(kind_of(items[i])).second) places.insert(i);
    }
    for (std::size_t i = 0; places.size() < most; ++i) places.insert(i);
    std::vector<Item> kept, rest;
    for (std::size_t i = 0; i < items.size(); ++i) {
        (places.contains(i) ? kept : rest).push_back(items[i]);
    }
    items = std::move(kept);
    return rest;
}

/// Writes the scenario file for the reduced cluster that the audit simulates. The audit then parses
/// this file. Parsing validates the file, and ensures that --emit-scenario outputs exactly the
/// scenario that the audit runs.
class SmallClusterWriter {
public:
    /// `given` is `deployment` without the assumptions. Both have the same topics in the same
    /// order.
    SmallClusterWriter(const Deployment& deployment, const Deployment& given)
        : deployment_(deployment),
          given_(given),
          topics_(traits_of_topics(deployment)),
          groups_(group_topics(topics_, kMaxGroupsByCleanup)),
          racks_(brokers_by_rack(deployment)),
          defaults_(brokers_in(deployment).front()->config) {
        cluster_.assumed = deployment.assumed;
        cluster_.ignored = deployment.ignored;
    }

    SmallCluster write() && {
        bound_groups();
        choose_brokers();
        line("# Written by assize audit. Add a [[fault]]: see docs/guides/scenarios.md.");
        line("title = \"The audited cluster\"");
        write_cluster();
        for (const AlikeTopics& group : groups_) write_topic(group);
        for (const TopicTraits& topic : topics_) {
            if (topic.is_internal()) add_group({&topic}, topic.name);
        }
        write_clients(model::config::Scope::kProducer);
        write_clients(model::config::Scope::kConsumer);
        line("\n# The groups form in the warm-up, so that they miss no record.\n[phases]");
        line(fmt::format("warm_up = \"{}ms\"",
                         3000 + whole_number_in(of_brokers("group.initial.rebalance.delay.ms"))));
        return std::move(cluster_);
    }

private:
    void bound_groups();
    void choose_brokers();
    void write_cluster();
    void write_common_settings();
    void write_node(const std::string& name, const Node& node);
    void write_topic(const AlikeTopics& group);
    std::string describe(const AlikeTopics& group) const;
    void add_group(const AlikeTopics& group, const std::string& simulated);
    void write_clients(model::config::Scope scope);
    void write_client(Client client, const std::string& topic, const std::string& id);

    std::string of_brokers(std::string_view key) const {
        return value_in(defaults_, model::config::Scope::kBroker, key);
    }
    /// Returns true if the client is a consumer of a Spring application.
    bool is_listener(const Client& client) const {
        return client.scope == model::config::Scope::kConsumer &&
               client.source < given_.sources.size() &&
               given_.sources[client.source].format == Format::kSpringBoot;
    }
    void say(Note::Weight weight, std::string text) {
        cluster_.assumed.push_back({weight, std::move(text)});
    }
    void line(std::string_view text) { cluster_.file += fmt::format("{}\n", text); }
    void line(std::string key, format::Value value) {
        line(format::write_line({std::move(key), {}, std::move(value)}));
    }
    void config_line(const model::config::Settings& settings) {
        if (!settings.empty()) line("config", format::write_settings(settings));
    }

    const Deployment& deployment_;
    const Deployment& given_;
    const std::vector<TopicTraits> topics_;
    std::vector<AlikeTopics> groups_;
    /// The brokers of each rack. Brokers that are not simulated are removed later.
    std::vector<std::vector<const Node*>> racks_;
    const model::config::Settings& defaults_;  // The settings of the first broker.
    SmallCluster cluster_;
};

void SmallClusterWriter::bound_groups() {
    if (!topics_.front().listed) {
        say(Note::Weight::kLoss,
            "No topic is given, so one with the broker defaults is used. To audit your topics, add "
            "a file with the output of kafka-topics --describe.");
    } else if (!deployment_.has_known_defaults) {
        cluster_.ignored.push_back({Note::Weight::kLoss,
                                    "New topics are not simulated, because no file has the "
                                    "defaults of the brokers."});
    }
    const std::string_view name = model::metadata::kTransactionsTopic;
    const auto listed = std::ranges::find(deployment_.topics, name, &Topic::name);
    const auto* key = sim::lookup(defaults_, broker_key_for(name, Change::kReplicationFactor));
    const bool is_listed = listed != deployment_.topics.end();
    if (topics_.back().name != name && (is_listed || key)) {
        cluster_.ignored.push_back(
            {Note::Weight::kOutage,
             fmt::format("{} (replication.factor={}) and the transaction.* settings are not "
                         "simulated, because no producer has a transactional.id.",
                         name, is_listed ? std::to_string(listed->replication_factor) : *key)});
    }
    const auto rest = keep_each_kind(groups_, kMaxSimulatedGroups, kind_of_weakness);
    if (rest.empty()) return;
    for (const AlikeTopics& group : rest) {
        for (const TopicTraits* topic : group) {
            cluster_.topics_left_out.push_back(topic->listed ? topic->name : "any new topic");
        }
    }
    say(Note::Weight::kLoss,
        fmt::format("Only {} of {} groups of topics are simulated, with the weakest of each kind. "
                    "The weakest other topic is {} ({}). Audit again after the changes.",
                    groups_.size(), groups_.size() + rest.size(), cluster_.topics_left_out.front(),
                    describe(rest.front())));
}

void SmallClusterWriter::choose_brokers() {
    std::vector<std::int64_t> needed(racks_.size());
    std::fill_n(needed.begin(), std::min(needed.size(), kMaxSimulatedRacks), 1);
    const auto make_room = [&](const TopicTraits& topic) {
        for (std::size_t i = 0; i < topic.spread.size(); ++i) {
            needed[i] = std::max(needed[i], topic.spread[i]);
        }
    };
    for (const AlikeTopics& group : groups_) make_room(*group.front());
    for (const TopicTraits& topic : topics_) {
        if (topic.is_internal()) make_room(topic);
    }
    const std::size_t brokers = brokers_in(deployment_).size();
    const auto combined =
        static_cast<std::size_t>(std::ranges::count_if(deployment_.nodes, &Node::is_combined));
    const std::size_t least =
        std::min(brokers, std::clamp<std::size_t>(combined, 3, kMaxSimulatedVoters));
    std::size_t chosen = 0;
    for (const std::int64_t each : needed) chosen += static_cast<std::size_t>(each);
    for (std::size_t turn = 0; chosen < least; turn = (turn + 1) % racks_.size()) {
        if (needed[turn] == std::ssize(racks_[turn])) continue;
        needed[turn] += 1;
        chosen += 1;
    }
    const std::size_t racks = racks_.size();
    for (std::size_t i = 0; i < racks; ++i) {
        sim::stable_sort(racks_[i], {}, [](const Node* node) {
            return std::tuple(node->has_volume, -static_cast<int>(node->erased_by),
                              !node->is_controller());
        });
        racks_[i].resize(static_cast<std::size_t>(needed[i]));
    }
    std::erase_if(racks_, [](const auto& rack) { return rack.empty(); });
    if (chosen == brokers) return;
    const auto durable =
        static_cast<std::size_t>(std::ranges::count_if(brokers_in(deployment_), &Node::has_volume));
    if (durable > 0 && durable < brokers) {
        say(Note::Weight::kLoss,
            fmt::format("{} of {} brokers have no volume. They are simulated first, because Kafka "
                        "places replicas without regard to volumes.",
                        brokers - durable, brokers));
    }
    say(Note::Weight::kNone,
        fmt::format(
            "{} brokers are simulated as {}{}, because a fault reaches a partition only through "
            "its replicas.",
            brokers, chosen,
            racks == 1 ? "" : fmt::format(", in {} of {} racks", racks_.size(), racks)));
}

void SmallClusterWriter::write_cluster() {
    std::vector<const Node*> brokers;
    for (const auto& rack : racks_) brokers.insert(brokers.end(), rack.begin(), rack.end());
    std::vector<const Node*> controllers = controllers_in(deployment_);
    const bool has_zookeeper = deployment_.zookeepers > 0;
    const std::size_t given =
        has_zookeeper ? static_cast<std::size_t>(deployment_.zookeepers) : controllers.size();
    std::size_t voters = std::min(given, kMaxSimulatedVoters);
    line(fmt::format("\n[cluster]\nbrokers = {}", brokers.size()));
    if (has_zookeeper) {
        // Round the number of voters down to an odd number. For example, three voters tolerate as
        // many failures as four voters.
        voters -= 1 - voters % 2;
        line(fmt::format("zookeepers = {}", voters));
        controllers.clear();
    } else if (std::ranges::all_of(controllers, &Node::is_combined) &&
               std::ranges::all_of(brokers, &Node::is_combined)) {
        line("roles = \"combined\"");
        voters = brokers.size();
        controllers.clear();
    } else {
        line(fmt::format("controllers = {}", voters));
        controllers.resize(voters);
        if (std::ranges::any_of(controllers, &Node::is_combined)) {
            say(Note::Weight::kOutage,
                "Only some nodes are both broker and controller. The two "
                "roles are simulated on separate hosts of the same rack.");
        }
    }
    if (voters != given) {
        say(Note::Weight::kNone, fmt::format("{} voters are simulated as {}.", given, voters));
    }
    if (*deployment_.version < KafkaVersion{4, 0}) {
        line("defaults = \"3.9\"");
    } else if (!deployment_.has_eligible_leaders()) {
        // Below metadata version 4.0, also set transaction.version to 0, because higher values
        // require metadata version 4.0. Source: TransactionVersion.
        const bool is_before_4 = deployment_.feature_version() < KafkaVersion{4, 0};
        line(fmt::format("features = {{ \"eligible.leader.replicas.version\" = 0{} }}",
                         is_before_4 ? ", \"transaction.version\" = 0" : ""));
    }
    if (!deployment_.zookeeper_config.empty()) line("\n[cluster.zookeeper]");
    for (const auto& [key, value] : deployment_.zookeeper_config)
        line(fmt::format(fmt::runtime(key == "tick_time" ? "{} = \"{}ms\"" : "{} = {}"), key,
                         value));
    write_common_settings();
    for (std::size_t i = 0; i < brokers.size(); ++i) {
        write_node(fmt::format("broker-{}", i + 1), *brokers[i]);
    }
    for (std::size_t i = 0; i < controllers.size(); ++i) {
        write_node(fmt::format("controller-{}", i + 101), *controllers[i]);
    }
    for (std::size_t i = 0; has_zookeeper && !deployment_.zookeepers_have_volumes && i < voters;) {
        cluster_.without_volume[fmt::format("zookeeper-{}", ++i)] =
            deployment_.zookeepers_erased_by;
    }
    std::map<ErasedBy, std::vector<std::string>> erased;
    for (const auto& [name, eraser] : cluster_.without_volume) erased[eraser].push_back(name);
    for (const auto& [eraser, nodes] : erased) {
        const std::string names = fmt::format("{}", fmt::join(nodes, ", "));
        say(Note::Weight::kLoss, fmt::format("A node without a volume{} loses its files {}.",
                                             erased.size() > 1 ? " (" + names + ")" : "",
                                             kWhenDiskIsErased[static_cast<std::size_t>(eraser)]));
        line("\n# Without a volume, so that a new container is a `wipe`: " + names + ".");
    }
}

void SmallClusterWriter::write_common_settings() {
    model::config::Settings common = defaults_;
    for (const TopicTraits& topic : topics_) {
        if (!topic.is_internal()) continue;
        // A scenario cannot create an internal topic, so the topic's settings become broker
        // settings.
        common[std::string(broker_key_for(topic.name, Change::kReplicationFactor))] =
            std::to_string(topic.replicas());
        const bool has_offsets = topic.name == model::metadata::kOffsetsTopic;
        common[has_offsets ? "offsets.topic.num.partitions"
                           : "transaction.state.log.num.partitions"] = "1";
        for (const auto& [key, value] : topic.config) {
            const std::string_view of_broker = broker_key_for(topic.name, key);
            if (key == "cleanup.policy" || value == of_brokers(of_broker)) continue;
            if (has_offsets || key == "min.insync.replicas") common[std::string(of_broker)] = value;
        }
    }
    line("\n# Each topic has one partition, which stands for all, and keeps runs cheap.");
    line("[cluster.config]");
    const format::Value table = format::write_settings(common);
    for (const format::Entry& entry : table.table()->entries) line(format::write_line(entry));
}

void SmallClusterWriter::write_node(const std::string& name, const Node& node) {
    if (!node.has_volume) cluster_.without_volume[name] = node.erased_by;
    model::config::Settings own = node.config;
    if (node.is_broker()) {
        for (const auto& setting : defaults_) {
            own.emplace(setting.first, value_in({}, model::config::Scope::kBroker, setting.first));
        }
    }
    std::erase_if(own, [&](const auto& setting) {
        const auto& [key, value] = setting;
        return value.empty() || value == of_brokers(key) || key.ends_with("num.partitions") ||
               key.ends_with("replication.factor");
    });
    if (!node.rack && own.empty()) return;
    line(fmt::format("\n[cluster.nodes.{}]", name));
    if (node.rack) line("rack", format::Value::of(*node.rack));
    config_line(own);
}

void SmallClusterWriter::write_topic(const AlikeTopics& group) {
    const TopicTraits& topic = *group.front();
    std::string name = topic.listed ? topic.name : "new-topic";
    while (!topic.listed && std::ranges::count(topics_, name, &TopicTraits::name) > 0) name += "-1";
    add_group(group, name);
    // Give all topics the same leader, so that one fault tests all of them.
    std::vector<std::int64_t> replicas;
    std::int64_t first = 1;
    for (std::size_t rack = 0; rack < topic.spread.size(); ++rack) {
        for (std::int64_t i = 0; i < topic.spread[rack]; ++i) replicas.push_back(first + i);
        first += std::ssize(racks_[rack]);
    }
    line(fmt::format("\n# Stands for {} with {}.\n[[topic]]",
                     group.size() > 1 ? fmt::format("{} topics", group.size()) : "a topic",
                     cluster_.groups.back().description));
    line("name", format::Value::of(cluster_.groups.back().simulated));
    line(fmt::format("assignment = [[{}]]", fmt::join(replicas, ", ")));
    const TopicTraits& offsets =
        *std::ranges::find(topics_, model::metadata::kOffsetsTopic, &TopicTraits::name);
    model::config::Settings own = topic.config;
    std::erase_if(own, [&](const auto& setting) {
        const auto& [key, value] = setting;
        const bool is_common = value == of_brokers(broker_key_for("", key)) &&
                               (key == "cleanup.policy" || value == offsets.config.at(key));
        return is_common || value.empty();
    });
    config_line(own);
}

/// Describes a group of topics, and marks the values that no input gives.
std::string SmallClusterWriter::describe(const AlikeTopics& group) const {
    const std::string text = describe_topics(group, racks_.size() > 1 && !given_.has_assumed_racks);
    if (given_.has_known_defaults && !given_.nodes.empty()) return text;
    for (const TopicTraits* topic : group) {
        if (!topic->listed) return text + " (assumed)";
        const Topic& given = given_.topics.begin()[topic->listed - deployment_.topics.data()];
        if (!given.config.contains("min.insync.replicas"))
            return text + " (min.insync.replicas is assumed)";
    }
    return text;
}

void SmallClusterWriter::add_group(const AlikeTopics& group, const std::string& simulated) {
    const TopicTraits& topic = *group.front();
    TopicGroup added{.simulated = simulated,
                     .names = {},
                     .description = describe(group),
                     .is_internal = topic.is_internal()};
    for (const TopicTraits* each : group) {
        if (!each->name.empty()) added.names.push_back(each->name);
        added.has_new_topics |= each->name.empty();
    }
    cluster_.groups.push_back(std::move(added));
    const bool is_unclean = topic.config.at("unclean.leader.election.enable") == "true";
    // With fewer replicas, the row lagging-follower-then-crash already causes an unclean election.
    if (is_unclean && topic.replicas() >= 3 && !topic.is_internal())
        cluster_.unclean_topics.push_back(topic.name);
    cluster_.has_safe_settings &= !is_unclean && topic.replicas() >= 3 && topic.min_isr() >= 2;
    cluster_.has_single_replica |= topic.replicas() == 1;
    const std::string name = topic.name.empty() ? "A new topic" : topic.name;
    if (topic.wanted_replicas > std::ssize(brokers_in(deployment_))) {
        say(Note::Weight::kLoss,
            fmt::format("{} cannot be created: it needs {} brokers ({}), and there are only {}. It "
                        "is simulated with a replica on each.",
                        name, topic.wanted_replicas,
                        topic.listed ? Change::kReplicationFactor
                                     : broker_key_for(topic.name, Change::kReplicationFactor),
                        topic.replicas()));
    }
    if (const auto& min_isr = topic.config.at("min.insync.replicas");
        whole_number_in(min_isr) > topic.replicas()) {
        say(Note::Weight::kLoss,
            fmt::format("{} has fewer replicas than min.insync.replicas={}, which therefore counts "
                        "as {}. Kafka before 3.7 rejects all its writes with acks=all instead.",
                        name, min_isr, topic.replicas()));
    }
    if (topic.is_internal() && topic.is_badly_spread) {
        say(Note::Weight::kOutage,
            name +
                " is simulated with its replicas spread evenly over the "
                "racks, but some of its real partitions are not. Move them.");
    }
}

void SmallClusterWriter::write_clients(model::config::Scope scope) {
    std::vector<const Client*> clients;
    for (const Client& client : deployment_.clients) {
        const auto is_same = [&](const Client* other) {
            return other->config == client.config && is_listener(*other) == is_listener(client);
        };
        if (client.scope != scope || std::ranges::any_of(clients, is_same)) continue;
        clients.push_back(&client);
    }
    if (clients.size() > kMaxSimulatedClients) {
        sim::stable_sort(clients, {}, weakness_of_client);
    }
    for (const Client* left : keep_each_kind(clients, kMaxSimulatedClients, weakness_of_client)) {
        cluster_.ignored.push_back(
            {Note::Weight::kLoss,
             fmt::format("Only {} clients of a kind are simulated, the weakest that differ. Audit "
                         "this client separately.",
                         kMaxSimulatedClients),
             deployment_.sources[left->source].path});
    }
    std::size_t number = 0;
    for (const Client* client : clients) {
        for (std::size_t i = 0; i < groups_.size(); ++i) {
            write_client(*client, cluster_.groups[i].simulated, std::to_string(++number));
        }
    }
}

void SmallClusterWriter::write_client(Client client, const std::string& topic,
                                      const std::string& id) {
    const auto take = [&](const char* key) {
        const std::string value = value_in(client.config, client.scope, key);
        client.config.erase(key);
        return value;
    };
    if (client.scope == model::config::Scope::kProducer) {
        const std::string acks = value_in(client.config, client.scope, "acks");
        cluster_.has_safe_settings &= acks != "0" && acks != "1";
        line("\n[[producer]]");
        line("topic", format::Value::of(topic));
        line("rate = 4\nkeys = 100\nstarts = \"0s\"");
        if (!take("transactional.id").empty()) {
            line(fmt::format("transactional_id = \"writer-{}\"\nrecords_per_transaction = 3", id));
        }
        return config_line(client.config);
    }
    take("group.id");
    if (is_listener(client)) cluster_.spring_groups.insert("group-" + id);
    const bool is_automatic = take("enable.auto.commit") == "true";
    line(fmt::format("\n[[consumer]]\ngroup = \"group-{}\"", id));
    line("topics", format::Value::of(format::Array{format::Value::of(topic)}));
    line(fmt::format("commit = \"{}\"\nprocessing = \"20ms\"", is_automatic ? "auto" : "after"));
    if (take(Client::kAutoOffsetStore) == "true" && is_automatic) line("concurrent = true");
    // Unless the user set auto.offset.reset, write Kafka's default "latest" explicitly. The default
    // in scenario files is "earliest".
    client.config.emplace("auto.offset.reset", "latest");
    config_line(client.config);
}

std::optional<Orchestration> weakest_of(const std::vector<Orchestration>& all) {
    if (all.empty()) return std::nullopt;
    Orchestration weakest = std::ranges::min(all, {}, &Orchestration::seconds_to_start);
    weakest.advertised = {Advertised::kOwnName};
    for (const Orchestration& each : all) {
        for (auto time : {&Orchestration::grace_period_seconds, &Orchestration::min_ready_seconds})
            (weakest.*time).value = std::min((weakest.*time).value, (each.*time).value);
        weakest.has_readiness_probe &= each.has_readiness_probe;
        weakest.has_rolling_update |= each.has_rolling_update;
        weakest.has_remote_clients |= each.has_remote_clients;
        if (each.has_weak_address())
            weakest.advertised.value = std::max(weakest.advertised.value, each.advertised.value);
    }
    return weakest;
}

}  // namespace

sim::Result<SmallCluster, std::vector<FileError>> small_cluster_of(const Deployment& deployment) {
    Deployment whole = with_assumptions(deployment);
    if (auto errors = keep_simulated_keys(whole); !errors.empty()) {
        return sim::Failure(std::move(errors));
    }
    assume_weakest_broker(whole);
    SmallCluster cluster = SmallClusterWriter(whole, deployment).write();
    auto scenario = read_scenario(cluster.file, "audit.toml");
    if (!scenario) {
        // The remaining errors are conflicts between keys. Their line numbers refer to the
        // generated scenario file, which the user has not seen. So report the errors without line
        // numbers.
        const auto paths = sim::collect<std::string>(whole.sources, &Source::path);
        std::vector<FileError> errors;
        for (const FileError& each : scenario.error()) {
            const FileError error{.path = fmt::format("{}", fmt::join(paths, ", ")),
                                  .message = each.message};
            if (!sim::contains(errors, error)) errors.push_back(error);
        }
        return sim::Failure(std::move(errors));
    }
    cluster.scenario = std::move(*scenario);
    cluster.release = *whole.version;
    cluster.has_assumed_racks = deployment.has_assumed_racks;
    cluster.has_safe_settings &= cluster.without_volume.empty();
    cluster.containers = weakest_of(deployment.orchestrations);
    for (const Client& each : deployment.clients) cluster.given_clients.insert(each.scope);
    using enum Format;
    for (const Format each : {kKubernetes, kStrimzi, kHelmValues, kTerraform})
        cluster.is_in_cloud |= std::ranges::count(whole.sources, each, &Source::format) > 0;
    sim::stable_sort(cluster.assumed, {}, &Note::weight);
    sim::stable_sort(cluster.ignored, {}, &Note::weight);
    return cluster;
}

}  // namespace assize::scenarios::audit
