#include "model/znodes/data.h"
#include "model/config/value.h"
#include "sim/numbers.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <limits>
#include <nlohmann/json.hpp>
#include <utility>

namespace assize::model::znodes {

namespace {

using Json = nlohmann::json;

// Epochs and ids that an outsider wrote must leave room to count on.
constexpr std::int32_t kEpochMax = std::numeric_limits<std::int32_t>::max() / 2;
constexpr std::int64_t kProducerIdMax = std::numeric_limits<std::int64_t>::max() / 2;

/// Returns a value without members if the data is not JSON.
Json parse_json(const Data& data) {
    return data ? Json::parse(*data, nullptr, false) : Json();
}

/// Returns null if `object` is not an object or lacks the key.
const Json& member(const Json& object, const std::string& key) {
    static const Json kNull;
    const auto found = object.find(key);
    return found == object.end() ? kNull : *found;
}

std::optional<std::int32_t> as_int(const Json& value, std::int32_t least = 0,
                                   std::int32_t most = std::numeric_limits<std::int32_t>::max()) {
    if (!value.is_number_integer()) return std::nullopt;
    if (value.is_number_unsigned() && std::cmp_greater(value.get<std::uint64_t>(), most))
        return std::nullopt;
    const auto number = value.get<std::int64_t>();
    if (number < least) return std::nullopt;
    return static_cast<std::int32_t>(number);
}

std::optional<std::string> as_text(const Json& value) {
    if (!value.is_string()) return std::nullopt;
    return value.get<std::string>();
}

std::optional<BrokerId> as_broker(const Json& value) {
    const auto id = as_int(value);
    if (!id) return std::nullopt;
    return BrokerId(*id);
}

/// Returns none unless `value` is an array whose elements can all be converted.
template <class T, class Convert>
std::optional<std::vector<T>> as_list(const Json& value, Convert convert) {
    if (!value.is_array()) return std::nullopt;
    std::vector<T> list;
    for (const Json& element : value) {
        std::optional<T> converted = convert(element);
        if (!converted) return std::nullopt;
        list.push_back(std::move(*converted));
    }
    return list;
}

std::optional<BrokerIds> as_brokers(const Json& value) {
    return as_list<BrokerId>(value, as_broker);
}

std::optional<TopicPartition> as_partition(const Json& value) {
    const auto topic = as_text(member(value, "topic"));
    const auto index = as_int(member(value, "partition"));
    if (!topic || !index) return std::nullopt;
    return TopicPartition{*topic, *index};
}

/// Converts "PLAINTEXT://host:9092".
std::optional<metadata::Endpoint> as_endpoint(const Json& value) {
    const std::string text = as_text(value).value_or("");
    const std::size_t name_end = text.find("://");
    const std::size_t host_end = text.rfind(':');
    if (name_end == std::string::npos || host_end == name_end) return std::nullopt;
    const auto port = decode_number(text.substr(host_end + 1));
    if (!port || !std::in_range<std::uint16_t>(*port)) return std::nullopt;
    return metadata::Endpoint{.name = text.substr(0, name_end),
                              .host = text.substr(name_end + 3, host_end - name_end - 3),
                              .port = static_cast<std::uint16_t>(*port)};
}

std::string json_text(const Json& value) {
    return value.dump(-1, ' ', false, Json::error_handler_t::replace);
}

std::string json_list(const BrokerIds& brokers) {
    return fmt::format("[{}]", fmt::join(metadata::to_wire(brokers), ","));
}

/// Returns an object with one list of each partition, by index, without the empty lists.
std::string json_lists(const TopicAssignment& topic, BrokerIds ReplicaAssignment::* list) {
    std::vector<std::string> members;
    for (std::size_t index = 0; index < topic.partitions.size(); ++index) {
        const BrokerIds& brokers = topic.partitions[index].*list;
        if (brokers.empty()) continue;
        members.push_back(fmt::format(R"("{}":{})", index, json_list(brokers)));
    }
    return fmt::format("{{{}}}", fmt::join(members, ","));
}

std::int64_t timestamp_ms(sim::WallInstant now) {
    return now.since_origin() / sim::Duration::milliseconds(1);
}

}  // namespace

Uuid random_uuid(sim::Random& random) {
    std::uint64_t most = 0;
    while (most == 0) most = random.next();
    return Uuid(most, random.next());
}

std::optional<std::int64_t> decode_number(const Data& data) {
    return data ? sim::parse_number<std::int64_t>(*data) : std::nullopt;
}

std::string encode_broker(const BrokerInfo& broker, sim::WallInstant now) {
    Json protocols = Json::object();
    Json endpoints = Json::array();
    for (const metadata::Endpoint& endpoint : broker.endpoints) {
        protocols[endpoint.name] =
            to_string(static_cast<config::SecurityProtocol>(endpoint.security_protocol));
        endpoints.push_back(fmt::format("{}://{}:{}", endpoint.name, endpoint.host, endpoint.port));
    }
    return fmt::format(
        R"({{"features":{{}},"listener_security_protocol_map":{},"endpoints":{},{}"jmx_port":-1,)"
        R"("port":{},"host":{},"version":5,"timestamp":"{}"}})",
        json_text(protocols), json_text(endpoints),
        broker.rack ? fmt::format(R"("rack":{},)", json_text(*broker.rack)) : "",
        broker.endpoints.front().port, json_text(broker.endpoints.front().host), timestamp_ms(now));
}

std::optional<BrokerInfo> decode_broker(const Data& data) {
    const Json json = parse_json(data);
    auto endpoints = as_list<metadata::Endpoint>(member(json, "endpoints"), as_endpoint);
    if (!endpoints || endpoints->empty()) return std::nullopt;
    for (metadata::Endpoint& each : *endpoints) {
        const Json& protocols = member(json, "listener_security_protocol_map");
        const auto name = as_text(member(protocols, each.name));
        for (const auto& [protocol, known] : spellings(config::SecurityProtocol())) {
            if (name == known) each.security_protocol = static_cast<std::int16_t>(protocol);
        }
    }
    return BrokerInfo{.endpoints = *endpoints, .rack = as_text(member(json, "rack"))};
}

std::string encode_controller(BrokerId controller, sim::WallInstant now) {
    return fmt::format(
        R"({{"version":2,"brokerid":{},"timestamp":"{}","kraftControllerEpoch":-1}})",
        controller.value(), timestamp_ms(now));
}

std::optional<BrokerId> decode_controller(const Data& data) {
    return as_broker(member(parse_json(data), "brokerid"));
}

std::string encode_cluster_id(const std::string& id) {
    return fmt::format(R"({{"version":"1","id":{}}})", json_text(id));
}

std::optional<std::string> decode_cluster_id(const Data& data) {
    return as_text(member(parse_json(data), "id"));
}

ReplicaAssignment ReplicaAssignment::reassigned_to(const BrokerIds& replicas_after) const {
    const BrokerIds before = origin();
    return {.replicas = metadata::joined(replicas_after, before),
            .adding = metadata::without(replicas_after, before),
            .removing = metadata::without(before, replicas_after)};
}

bool is_valid_replica_list(const BrokerIds& replicas) {
    return !replicas.empty() && !metadata::has_duplicates(replicas) &&
           std::ranges::min(replicas) >= BrokerId(0);
}

std::string encode_topic(const TopicAssignment& topic) {
    return fmt::format(
        R"({{"partitions":{},{}"adding_replicas":{},"removing_replicas":{},"version":3}})",
        json_lists(topic, &ReplicaAssignment::replicas),
        topic.id ? fmt::format(R"("topic_id":"{}",)", to_string(*topic.id)) : "",
        json_lists(topic, &ReplicaAssignment::adding),
        json_lists(topic, &ReplicaAssignment::removing));
}

std::optional<TopicAssignment> decode_topic(const Data& data) {
    const Json json = parse_json(data);
    const Json& partitions = member(json, "partitions");
    if (!partitions.is_object()) return std::nullopt;
    TopicAssignment topic;
    if (const auto id = as_text(member(json, "topic_id"))) {
        topic.id = uuid_from_string(*id);
        if (!topic.id || topic.id->is_zero()) return std::nullopt;
    }
    for (std::size_t index = 0; index < partitions.size(); ++index) {
        const auto list = [&](const Json& lists) {
            return as_brokers(member(lists, std::to_string(index))).value_or(BrokerIds());
        };
        ReplicaAssignment assignment{.replicas = list(partitions),
                                     .adding = list(member(json, "adding_replicas")),
                                     .removing = list(member(json, "removing_replicas"))};
        if (!is_valid_replica_list(assignment.replicas) || assignment.target().empty() ||
            assignment.origin().empty() ||
            !metadata::is_subset(assignment.adding, assignment.replicas) ||
            !metadata::is_subset(assignment.removing, assignment.replicas))
            return std::nullopt;
        topic.partitions.push_back(std::move(assignment));
    }
    return topic;
}

std::string encode_state(const LeaderAndIsr& state) {
    const bool recovering = state.recovery == metadata::LeaderRecoveryState::kRecovering;
    return fmt::format(
        R"({{"controller_epoch":{},"leader":{},{}"version":1,"leader_epoch":{},"isr":{}}})",
        state.controller_epoch, state.leader ? state.leader->value() : -1,
        recovering ? R"("leader_recovery_state":1,)" : "", state.leader_epoch.value(),
        json_list(state.isr));
}

std::optional<LeaderAndIsr> decode_state(const Data& data, std::int32_t version) {
    const Json json = parse_json(data);
    const Json& leader = member(json, "leader");
    const auto leader_epoch = as_int(member(json, "leader_epoch"), 0, kEpochMax);
    const auto controller_epoch = as_int(member(json, "controller_epoch"));
    auto isr = as_brokers(member(json, "isr"));
    if (!as_int(leader, -1) || !leader_epoch || !controller_epoch || !isr) return std::nullopt;
    return LeaderAndIsr{
        .leader = as_broker(leader),
        .leader_epoch = LeaderEpoch(*leader_epoch),
        .isr = std::move(*isr),
        .recovery = metadata::LeaderRecoveryState(
            as_int(member(json, "leader_recovery_state"), 0, 1).value_or(0)),
        .controller_epoch = *controller_epoch,
        .partition_epoch = PartitionEpoch(version),
    };
}

std::string encode_config(const config::Settings& settings) {
    Json values = Json::object();
    for (const auto& [key, value] : settings) values[key] = value;
    return fmt::format(R"({{"version":1,"config":{}}})", json_text(values));
}

std::optional<config::Settings> decode_config(const Data& data) {
    const Json json = parse_json(data);
    const Json& values = member(json, "config");
    if (!values.is_object()) return std::nullopt;
    config::Settings settings;
    for (const auto& item : values.items()) {
        const auto value = as_text(item.value());
        if (!value) return std::nullopt;
        settings.emplace(item.key(), *value);
    }
    return settings;
}

std::string encode_config_change(const ConfigChange& change) {
    return fmt::format(R"({{"version":2,"entity_path":{}}})",
                       json_text(change.type + "/" + change.entity));
}

std::optional<ConfigChange> decode_config_change(const Data& data) {
    const Json json = parse_json(data);
    if (as_int(member(json, "version")) == 1) {
        const auto type = as_text(member(json, "entity_type"));
        const auto entity = as_text(member(json, "entity_name"));
        if (!type || !entity) return std::nullopt;
        return ConfigChange{.type = *type, .entity = *entity};
    }
    const std::string path = as_text(member(json, "entity_path")).value_or("");
    const std::size_t slash = path.find('/');
    if (slash == std::string::npos) return std::nullopt;
    return ConfigChange{.type = path.substr(0, slash), .entity = path.substr(slash + 1)};
}

std::string encode_log_dir_event(BrokerId broker) {
    return fmt::format(R"({{"version":1,"broker":{},"event":1}})", broker.value());
}

std::optional<BrokerId> decode_log_dir_event(const Data& data) {
    return as_broker(member(parse_json(data), "broker"));
}

std::optional<std::vector<TopicPartition>> decode_partitions(const Data& data) {
    return as_list<TopicPartition>(member(parse_json(data), "partitions"), as_partition);
}

std::string encode_reassignments(const Reassignments& reassignments) {
    std::vector<std::string> entries;
    for (const auto& [partition, replicas] : reassignments) {
        entries.push_back(fmt::format(R"({{"topic":{},"partition":{},"replicas":{}}})",
                                      json_text(partition.topic), partition.partition,
                                      json_list(replicas)));
    }
    return fmt::format(R"({{"version":1,"partitions":[{}]}})", fmt::join(entries, ","));
}

std::optional<Reassignments> decode_reassignments(const Data& data) {
    const Json json = parse_json(data);
    const Json& entries = member(json, "partitions");
    if (!entries.is_array()) return std::nullopt;
    Reassignments reassignments;
    for (const Json& entry : entries) {
        const auto partition = as_partition(entry);
        const auto replicas = as_brokers(member(entry, "replicas"));
        if (!partition || !replicas) return std::nullopt;
        reassignments.insert_or_assign(*partition, *replicas);
    }
    return reassignments;
}

std::string encode_producer_id_block(const ProducerIdBlock& block) {
    return fmt::format(R"({{"version":1,"broker":{},"block_start":"{}","block_end":"{}"}})",
                       block.broker.value(), block.first, block.last);
}

std::optional<ProducerIdBlock> decode_producer_id_block(const Data& data) {
    const Json json = parse_json(data);
    const auto broker = as_broker(member(json, "broker"));
    const auto first = decode_number(as_text(member(json, "block_start")));
    const auto last = decode_number(as_text(member(json, "block_end")));
    if (!broker || !first || !last || *last < 0 || *last > kProducerIdMax) return std::nullopt;
    return ProducerIdBlock{.broker = *broker, .first = *first, .last = *last};
}

}  // namespace assize::model::znodes
