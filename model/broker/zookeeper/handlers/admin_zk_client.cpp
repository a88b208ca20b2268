#include "model/broker/zookeeper/handlers/admin_zk_client.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "model/broker/zookeeper/services.h"
#include "model/metadata/admin_rules.h"
#include "model/metadata/topic_name.h"
#include "model/znodes/data.h"
#include "model/znodes/paths.h"
#include "sim/process.h"
#include "sim/simulation.h"

namespace assize::model::broker {

namespace {

using metadata::Decision;
using wire::ErrorCode;

auto zookeeper_failure(const znodes::Reply& reply) {
    return metadata::reject(ErrorCode::kUnknownServerError,
                            fmt::format("ZooKeeper: {}", to_string(reply.error)));
}

auto topic_exists(std::string_view topic) {
    return metadata::reject(ErrorCode::kTopicAlreadyExists,
                            fmt::format("Topic '{}' already exists.", topic));
}

auto no_such_topic(std::string_view topic) {
    return metadata::reject(ErrorCode::kUnknownTopicOrPartition,
                            fmt::format("The topic '{}' does not exist.", topic));
}

auto too_many_partitions() {
    return metadata::reject(ErrorCode::kPolicyViolation, "Too many partitions for one request.");
}

znodes::ConfigChange entity_of(const metadata::ConfigResource& resource) {
    if (resource.type == metadata::ConfigResourceType::kTopic) return {"topics", resource.name};
    return {"brokers", resource.name.empty() ? znodes::kDefaultEntity : resource.name};
}

}  // namespace

Decision<CreatedTopic> AdminZkClient::create_topic(const wire::CreateTopicsRequest::Topic& topic,
                                                   ValidateOnly validate_only) {
    znodes::KafkaZkClient& client = broker_.zookeeper->client;
    sim::Random random = random_for(topic.name);
    if (broker_.image().topics.find(topic.name)) return topic_exists(topic.name);
    auto replicas = TRY(place_new_topic(broker_.image(), broker_.config, topic,
                                        metadata::UnknownBrokers::kAllowed, random));
    if (replicas.size() > metadata::kNewPartitionsMax) return too_many_partitions();
    TRY(check_is_new(topic.name));
    auto settings = TRY(settings_of_new_topic(broker_.image(), broker_.config, topic));
    CreatedTopic created{
        .id = Uuid(), .replicas = std::move(replicas), .settings = std::move(settings)};
    if (validate_only == ValidateOnly::kYes) return created;

    const znodes::Reply configured = client.set_or_create(
        fiber_, znodes::config_path("topics", topic.name), znodes::encode_config(created.settings));
    if (!configured.ok()) return zookeeper_failure(configured);
    created.id = znodes::random_uuid(random);
    znodes::TopicAssignment assignment{.id = created.id};
    for (const metadata::BrokerIds& each : created.replicas)
        assignment.partitions.push_back({.replicas = each});
    // After a lost reply, the repeated request finds the znode, and the client is told so.
    const znodes::Reply reply = client.create_recursive(fiber_, znodes::topic_path(topic.name),
                                                        znodes::encode_topic(assignment));
    if (reply.error == znodes::Error::kNodeExists) return topic_exists(topic.name);
    if (!reply.ok()) return zookeeper_failure(reply);
    return created;
}

Decision<void> AdminZkClient::check_is_new(const std::string& topic) {
    if (auto named = metadata::check_topic_name(topic); !named) return named;
    for (const std::string& path : {znodes::delete_topic_path(topic), znodes::topic_path(topic)}) {
        const auto found = TRY(exists(path));
        if (found) return topic_exists(topic);
    }
    if (topic.find_first_of("._") == std::string::npos) return {};
    const znodes::Reply all =
        broker_.zookeeper->client.call(fiber_, znodes::Request::get_children(znodes::kTopicsPath));
    if (!all.ok()) return zookeeper_failure(all);
    if (sim::contains(all.children, topic)) return topic_exists(topic);
    for (const std::string& other : all.children) {
        if (!metadata::names_collide(topic, other)) continue;
        return metadata::reject(
            ErrorCode::kInvalidTopicException,
            fmt::format("Topic '{}' collides with existing topic: {}", topic, other));
    }
    return {};
}

Decision<void> AdminZkClient::add_partitions(const wire::CreatePartitionsRequest::Topic& wanted,
                                             ValidateOnly validate_only) {
    if (!metadata::is_valid_topic_name(wanted.name)) return no_such_topic(wanted.name);
    znodes::KafkaZkClient& client = broker_.zookeeper->client;
    const std::string path = znodes::topic_path(wanted.name);
    const znodes::Reply read = client.call(fiber_, znodes::Request::get_data(path));
    if (!read.ok() && read.error != znodes::Error::kNoNode) return zookeeper_failure(read);
    auto topic = znodes::decode_topic(read.data);
    if (!topic || topic->partitions.empty()) return no_such_topic(wanted.name);
    if (std::ranges::any_of(topic->partitions, &znodes::ReplicaAssignment::is_reassigning)) {
        return metadata::reject(
            ErrorCode::kReassignmentInProgress,
            fmt::format("A partition of the topic '{}' is being reassigned.", wanted.name));
    }
    sim::Random random = random_for(wanted.name);
    const metadata::BrokerIds& first = topic->partitions.front().replicas;
    const auto more =
        TRY(place_more_partitions(broker_.image(), broker_.config,
                                  {.partitions = topic->partitions.size(),
                                   .replication_factor = first.size(),
                                   .first_replica = first.empty() ? BrokerId(0) : first.front()},
                                  wanted, random));
    if (more.size() > metadata::kNewPartitionsMax) return too_many_partitions();
    if (validate_only == ValidateOnly::kYes) return {};
    for (const metadata::BrokerIds& each : more) topic->partitions.push_back({.replicas = each});
    const znodes::Reply written =
        client.call(fiber_, znodes::Request::set_data(path, znodes::encode_topic(*topic)));
    if (!written.ok()) return zookeeper_failure(written);
    return {};
}

Decision<void> AdminZkClient::mark_for_deletion(const std::string& topic) {
    if (auto found = check_topic_exists(topic); !found) return found;
    const znodes::Reply reply =
        broker_.zookeeper->client.create_recursive(fiber_, znodes::delete_topic_path(topic));
    if (!reply.ok() && reply.error != znodes::Error::kNodeExists) return zookeeper_failure(reply);
    return {};
}

Decision<config::Settings> AdminZkClient::read_settings(const metadata::ConfigResource& resource) {
    const auto [type, entity] = entity_of(resource);
    const znodes::Reply reply = broker_.zookeeper->client.call(
        fiber_, znodes::Request::get_data(znodes::config_path(type, entity)));
    if (!reply.ok() && reply.error != znodes::Error::kNoNode) return zookeeper_failure(reply);
    return znodes::decode_config(reply.data).value_or(config::Settings());
}

Decision<void> AdminZkClient::write_settings(const metadata::ConfigResource& resource,
                                             const config::Settings& settings) {
    if (resource.type == metadata::ConfigResourceType::kTopic) {
        if (auto found = check_topic_exists(resource.name); !found) return found;
    }
    znodes::KafkaZkClient& client = broker_.zookeeper->client;
    const znodes::ConfigChange change = entity_of(resource);
    znodes::Reply reply = client.set_or_create(
        fiber_, znodes::config_path(change.type, change.entity), znodes::encode_config(settings));
    if (!reply.ok()) return zookeeper_failure(reply);
    reply =
        client.call(fiber_, znodes::Request::create(znodes::kConfigChangePrefix,
                                                    znodes::encode_config_change(change),
                                                    zookeeper::CreateMode::kPersistentSequential));
    if (!reply.ok()) return zookeeper_failure(reply);
    return {};
}

Decision<void> AdminZkClient::check_topic_exists(const std::string& topic) {
    const auto found = TRY(exists(znodes::topic_path(topic)));
    if (!found) return no_such_topic(topic);
    return {};
}

// Each request has a stream of its own, so that a topic that is created again gets another id.
sim::Random AdminZkClient::random_for(const std::string& topic) const {
    const sim::Simulation& simulation = fiber_.process().simulation();
    const std::int64_t now = simulation.now().since_origin() / sim::Duration::nanoseconds(1);
    return simulation.random("zk.admin")
        .split(fiber_.process().name())
        .split(topic, static_cast<std::uint64_t>(now));
}

Decision<bool> AdminZkClient::exists(std::string path) {
    const znodes::Reply reply =
        broker_.zookeeper->client.call(fiber_, znodes::Request::exists(std::move(path)));
    if (!reply.ok() && reply.error != znodes::Error::kNoNode) return zookeeper_failure(reply);
    return reply.ok();
}

}  // namespace assize::model::broker
