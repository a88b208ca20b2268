// Faults that are administrative actions, such as changing a topic's settings. The simulated
// administrator (the operator) sends their requests.

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include "model/znodes/data.h"
#include "model/znodes/paths.h"
#include "model/zookeeper/client.h"
#include "scenarios/plan/topology.h"
#include "scenarios/run/faults/effect.h"
#include "scenarios/run/target/external_clients.h"

namespace assize::scenarios {

namespace {

using checkers::AdminRequest;
using model::client::Admin;
using model::client::ConfigTarget;

constexpr sim::Duration kWaitForZooKeeper = sim::Duration::seconds(30);

/// The keys and values of a topic's configuration. An unset value restores the default.
using Wishes = std::map<std::string, std::optional<std::string>>;

/// Returns the values that the keys had when the topic was created.
Wishes as_made(const World& world, const fault::AlterTopic& alter) {
    const std::vector<TopicPlan>& planned = world.plan().topics;
    const TopicPlan* topic = sim::find_by(planned, alter.topic, &TopicPlan::name);
    if (!topic && world.external_clients()) {
        topic = world.external_clients()->topic_as_created(alter.topic);
    }
    Wishes wishes;
    for (const auto& [key, value] : alter.config) {
        std::optional<std::string>& wish = wishes[key];
        if (!topic) continue;
        if (const auto* made = sim::lookup(topic->config, key)) wish = *made;
    }
    return wishes;
}

auto altering(Operator& by, ConfigTarget resource, std::string name, Wishes wishes) {
    return [&by, resource, name = std::move(name), wishes = std::move(wishes)](sim::Fiber& fiber,
                                                                               Admin& admin) {
        Effect::Response response;
        for (const auto& [key, value] : wishes) {
            const auto kind = resource == ConfigTarget::kTopic ? AdminRequest::Kind::kSetTopicKey
                                                               : AdminRequest::Kind::kSetBrokerKey;
            response = response_of(by.declare({{kind, name, key, value}}, [&] {
                return admin.alter_config(fiber, resource, name, key, value);
            }));
            if (!response.error.empty()) break;
        }
        return response;
    };
}

EffectResult make_effect(const fault::Reassign& reassign, const FaultTools& tools) {
    return effect_of_reassignment(reassign, tools);
}

constexpr FaultWords kUncleanElectionWords{"elect any leader of $1", "operator",
                                           "the operator requests an unclean election for $1"};
constexpr FaultWords kPreferredElectionWords{
    "elect the preferred leader of $1", "operator",
    "the operator requests the election of the preferred leader of $1"};

EffectResult make_effect(const fault::ElectLeader& elect, const FaultTools&) {
    const auto partition = TRY(partition_named(elect.partition));
    const auto kind = elect.unclean ? model::client::RequestedElection::kUnclean
                                    : model::client::RequestedElection::kPreferred;
    return Effect{.what = described(elect.unclean ? kUncleanElectionWords : kPreferredElectionWords,
                                    elect.partition),
                  .ask = [partition, kind](sim::Fiber& fiber, Admin& admin) {
                      return response_of(admin.elect_leader(fiber, partition, kind));
                  }};
}

constexpr FaultWords kCreateTopicWords{"create topic $1 with $2 partitions", "operator",
                                       "the operator creates topic $1"};

EffectResult make_effect(const fault::CreateTopic& create, const FaultTools& tools) {
    const TopicPlan& topic = create.topic;
    std::vector<AdminRequest> keys{{AdminRequest::Kind::kSetTopicKey, topic.name}};
    for (const auto& [key, value] : topic.config)
        keys.push_back({AdminRequest::Kind::kSetTopicKey, topic.name, key, value});
    return Effect{
        .what = described(kCreateTopicWords, topic.name, topic.partitions),
        .ask = [&by = tools.by_operator, keys, topic = new_topic(topic)](sim::Fiber& fiber,
                                                                         Admin& admin) {
            return response_of(by.declare(keys, [&] { return admin.create_topic(fiber, topic); }));
        }};
}

constexpr FaultWords kDeleteTopicWords{"delete topic $1", "operator",
                                       "the operator deletes topic $1"};

EffectResult make_effect(const fault::DeleteTopic& del, const FaultTools& tools) {
    return Effect{
        .what = described(kDeleteTopicWords, del.topic),
        .ask = [&by = tools.by_operator, topic = del.topic](sim::Fiber& fiber, Admin& admin) {
            return response_of(by.declare({{AdminRequest::Kind::kDeleteTopic, topic}},
                                          [&] { return admin.delete_topic(fiber, topic); }));
        }};
}

/// Rewrites the znode of a topic, as an old tool that does not know topic ids would do.
/// Source: Kafka 2.7, AdminZkClient.addPartitions.
/// Departs: Each new partition gets the replicas of the previous partition, rotated by one.
Effect::Response add_partitions_in_znode(sim::Fiber& fiber,
                                         model::zookeeper::ZooKeeperClient& client,
                                         const fault::AddPartitions& add) {
    using model::zookeeper::Request;
    const std::string path = model::znodes::topic_path(add.topic);
    client.wait_until_connected(fiber, fiber.after(kWaitForZooKeeper));
    const auto read = client.call(fiber, Request::get_data(path));
    if (!read.ok()) return {std::string(to_string(read.error)), path};
    auto topic = model::znodes::decode_topic(read.data);
    if (!topic || topic->partitions.empty() || std::ssize(topic->partitions) >= add.count) {
        return {"INVALID_PARTITIONS", "the number of partitions can only be increased"};
    }
    topic->id.reset();
    while (std::ssize(topic->partitions) < add.count) {
        model::znodes::BrokerIds replicas = topic->partitions.back().target();
        std::rotate(replicas.begin(), replicas.begin() + 1, replicas.end());
        topic->partitions.push_back({.replicas = std::move(replicas)});
    }
    const auto written = client.call(fiber, Request::set_data(path, encode_topic(*topic)));
    if (!written.ok()) return {std::string(to_string(written.error)), path};
    return {};
}

constexpr FaultWords kAddPartitionsWords{"extend $1 to $2 partitions$3", "operator",
                                         "the operator extends $1 to $2 partitions$3"};

EffectResult make_effect(const fault::AddPartitions& add, const FaultTools& tools) {
    return Effect{.what = described(kAddPartitionsWords, add.topic, add.count,
                                    add.zookeeper ? " in its znode" : ""),
                  .ask = [add, &cluster = tools.world.cluster()](sim::Fiber& fiber, Admin& admin) {
                      if (!add.zookeeper) {
                          return response_of(admin.create_partitions(fiber, add.topic, add.count));
                      }
                      model::zookeeper::ZooKeeperClient client(
                          fiber, {.servers = cluster.zookeeper_addresses()});
                      Effect::Response response = add_partitions_in_znode(fiber, client, add);
                      client.close(fiber);
                      return response;
                  }};
}

constexpr FaultWords kAlterWords{"alter $1:$2", "operator", "the operator sets$2 on $1"};

EffectResult make_effect(const fault::AlterTopic& alter, const FaultTools& tools) {
    FaultDescription what = described(kAlterWords, alter.topic, "");
    for (const auto& [key, value] : alter.config)
        what.arguments.back() += fmt::format(" {}={}", key, value);
    Wishes set(alter.config.begin(), alter.config.end());
    const auto undo =
        altering(tools.by_operator, ConfigTarget::kTopic, alter.topic, as_made(tools.world, alter));
    const auto ask_back = [undo, topic = alter.topic, &world = tools.world](sim::Fiber& fiber,
                                                                            Admin& admin) {
        // Do not restore the settings if a real client has deleted the topic. The admin client
        // would keep retrying the request. If the real client then created a topic with the same
        // name, the request would wrongly change that new topic.
        const auto* image = world.cluster().image();
        const bool is_gone = world.external_clients() && image && !image->topics.find(topic);
        return is_gone ? Effect::Response{} : undo(fiber, admin);
    };
    return Effect{
        .what = std::move(what),
        .ask = altering(tools.by_operator, ConfigTarget::kTopic, alter.topic, std::move(set)),
        .ask_back = ask_back,
        .keys = sim::keys_of(alter.config)};
}

EffectResult make_effect(const fault::AlterBrokers& alter, const FaultTools& tools) {
    const std::string name = alter.broker ? std::to_string(*alter.broker) : "";
    FaultDescription what =
        described(kAlterWords, alter.broker ? "broker " + name : "all brokers", "");
    Wishes unset;
    for (const auto& [key, value] : alter.config) {
        what.arguments.back() += fmt::format(" {}={}", key, value);
        unset.emplace(key, std::nullopt);
    }
    Wishes set(alter.config.begin(), alter.config.end());
    return Effect{
        .what = std::move(what),
        .ask = altering(tools.by_operator, ConfigTarget::kBroker, name, std::move(set)),
        .ask_back = altering(tools.by_operator, ConfigTarget::kBroker, name, std::move(unset)),
        .keys = sim::keys_of(alter.config)};
}

constexpr FaultWords kDeleteRecordsWords{"delete $1 below $2", "operator",
                                         "the operator deletes the records of $1 below offset $2"};
constexpr FaultWords kDeleteAllRecordsWords{"delete all of $1", "operator",
                                            "the operator deletes all records of $1"};

EffectResult make_effect(const fault::DeleteRecords& del, const FaultTools& tools) {
    const auto partition = TRY(partition_named(del.partition));
    std::optional<model::Offset> before;
    if (del.before >= 0) before = model::Offset(del.before);
    const AdminRequest request{
        .kind = AdminRequest::Kind::kDeleteRecords, .name = del.partition, .before = del.before};
    return Effect{.what = before ? described(kDeleteRecordsWords, del.partition, del.before)
                                 : described(kDeleteAllRecordsWords, del.partition),
                  .ask = [&by = tools.by_operator, request, partition, before](sim::Fiber& fiber,
                                                                               Admin& admin) {
                      return response_of(by.declare({request}, [&] {
                          return admin.delete_records(fiber, partition, before);
                      }));
                  }};
}

}  // namespace

EffectResult effect_in_family(const fault::OperatorFault& action, const FaultTools& tools) {
    return std::visit([&](const auto& one) { return make_effect(one, tools); }, action);
}

}  // namespace assize::scenarios
