#include "model/controller/topic_control.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <utility>

#include "model/config/described_keys.h"
#include "model/controller/config_rules.h"
#include "model/controller/kraft/subjects.h"
#include "model/controller/partition_change.h"
#include "model/controller/replica_placer.h"
#include "model/metadata/delta.h"

namespace assize::model::controller {

namespace {

constexpr std::size_t kTopicNameMax = 249;
constexpr std::int32_t kAsConfigured = -1;
constexpr std::size_t kRecordsMax = 10'000;  // For one request.

/// Limits the partitions to place. A request with so many is refused for its number of records.
std::int32_t partitions_to_place(std::int64_t wanted) {
    return static_cast<std::int32_t>(std::min<std::int64_t>(wanted, kRecordsMax + 1));
}

bool is_topic_letter(char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '.' ||
           c == '_' || c == '-';
}

// Metrics once replaced '.' by '_', so names must not differ only in that.
std::string collision_name(std::string_view name) {
    std::string without_dots(name);
    std::replace(without_dots.begin(), without_dots.end(), '.', '_');
    return without_dots;
}

Decision<void> check_is_new(const MetadataImage& image, std::string_view name) {
    if (image.topics.find(name)) {
        return refuse(ErrorCode::kTopicAlreadyExists,
                      fmt::format("Topic '{}' already exists.", name));
    }
    const auto collides = [&](const std::string& other) {
        return collision_name(other) == collision_name(name);
    };
    const auto& known = image.topics.ids_by_name();
    const auto old = std::find_if(known.begin(), known.end(),
                                  [&](const auto& topic) { return collides(topic.first); });
    if (old == known.end()) return {};
    return refuse(ErrorCode::kInvalidTopicException,
                  fmt::format("Topic '{}' collides with existing topic: {}", name, old->first));
}

/// Returns the initial state of a partition: active replicas are in sync.
Decision<PartitionRegistration> new_partition(const MetadataImage& image,
                                              const BrokerIds& replicas) {
    PartitionRegistration partition;
    partition.replicas = replicas;
    for (BrokerId broker : replicas) {
        partition.directories.push_back(default_directory(image, broker));
        if (image.is_active(broker)) partition.isr.push_back(broker);
    }
    if (partition.isr.empty()) {
        return refuse(ErrorCode::kInvalidReplicaAssignment,
                      "All brokers specified in the manual partition assignment are fenced or in "
                      "controlled shutdown.");
    }
    partition.leader = partition.isr.front();
    return partition;
}

Decision<std::vector<BrokerIds>> manual_placement(const MetadataImage& image,
                                                  const wire::CreateTopicsRequest::Topic& topic) {
    if (topic.num_partitions != kAsConfigured || topic.replication_factor != kAsConfigured) {
        return refuse(ErrorCode::kInvalidRequest,
                      "A manual partition assignment was specified, but numPartitions or "
                      "replicationFactor was not set to -1.");
    }
    std::map<std::int32_t, BrokerIds> placed;
    for (const auto& assignment : topic.assignments) {
        const BrokerIds replicas = metadata::to_broker_ids(assignment.broker_ids);
        std::optional<std::size_t> factor;
        if (!placed.empty()) factor = placed.begin()->second.size();
        if (auto checked = check_assignment(image, replicas, factor); !checked) {
            return sim::Failure(checked.error());
        }
        if (!placed.emplace(assignment.partition_index, replicas).second) {
            return refuse(ErrorCode::kInvalidReplicaAssignment,
                          fmt::format("Found multiple manual partition assignments for partition "
                                      "{}",
                                      assignment.partition_index));
        }
    }
    if (placed.begin()->first != 0 || placed.rbegin()->first != std::ssize(placed) - 1) {
        return refuse(ErrorCode::kInvalidReplicaAssignment,
                      "partitions should be a consecutive 0-based integer sequence");
    }
    std::vector<BrokerIds> placement;
    for (auto& [index, replicas] : placed) placement.push_back(std::move(replicas));
    return placement;
}

Decision<std::vector<BrokerIds>> placement_of(const ClusterView& view,
                                              const wire::CreateTopicsRequest::Topic& topic,
                                              sim::Random& random) {
    if (!topic.assignments.empty()) return manual_placement(view.image, topic);
    if (topic.replication_factor < kAsConfigured || topic.replication_factor == 0) {
        return refuse(ErrorCode::kInvalidReplicationFactor,
                      "Replication factor must be larger than 0, or -1 to use the default value.");
    }
    if (topic.num_partitions < kAsConfigured || topic.num_partitions == 0) {
        return refuse(ErrorCode::kInvalidPartitions,
                      "Number of partitions was set to an invalid non-positive value.");
    }
    const std::int32_t partitions =
        topic.num_partitions == kAsConfigured ? view.config.num_partitions : topic.num_partitions;
    const std::int32_t factor = topic.replication_factor == kAsConfigured
                                    ? view.config.default_replication_factor
                                    : topic.replication_factor;
    return place_replicas(usable_brokers(view.image), partitions_to_place(partitions), factor,
                          random);
}

Decision<config::TopicConfig> config_of(const ClusterView& view,
                                        const wire::CreateTopicsRequest::Topic& topic) {
    config::Settings settings;
    for (const auto& each : topic.configs) {
        if (!each.value) {
            return refuse(ErrorCode::kInvalidConfig,
                          fmt::format("Null value not supported for topic configs: {}", each.name));
        }
        settings.insert_or_assign(each.name, *each.value);
    }
    return topic_config(view, settings);
}

using CreatedTopic = wire::CreateTopicsResponse::Topic;

/// Describes the configuration of a new topic, with the settings of this controller as defaults.
void describe_configs(const ClusterView& view, const wire::CreateTopicsRequest::Topic& topic,
                      CreatedTopic& answer) {
    config::Settings own;
    for (const auto& each : topic.configs) own.insert_or_assign(each.name, *each.value);
    answer.configs.emplace();
    for (const config::DescribedKey& key :
         config::describe_new_topic(own, metadata::broker_settings(view.image, view.config))) {
        auto& described = answer.configs->emplace_back();
        described.name = key.name;
        described.value = key.value;
        described.config_source = static_cast<std::int8_t>(key.source);
    }
}

Uuid random_id(const MetadataImage& image, sim::Random& random) {
    for (;;) {
        const std::uint64_t most = random.next();
        const Uuid id(most, random.next());
        if (id.most_significant() != 0 && !image.topics.find(id)) return id;  // Skips reserved ids.
    }
}

Decision<CreatedTopic> create_topic(const ClusterView& view,
                                    const wire::CreateTopicsRequest::Topic& topic,
                                    sim::Random& random, std::vector<MetadataRecord>& records) {
    if (topic.name == kraft::kMetadataTopic) {
        return refuse(ErrorCode::kInvalidRequest, "The metadata log cannot be created as a topic.");
    }
    if (auto checked = check_topic_name(topic.name); !checked) {
        return sim::Failure(checked.error());
    }
    if (auto checked = check_is_new(view.image, topic.name); !checked) {
        return sim::Failure(checked.error());
    }
    const auto config = config_of(view, topic);
    if (!config) return sim::Failure(config.error());
    const auto placement = placement_of(view, topic, random);
    if (!placement) return sim::Failure(placement.error());

    std::vector<MetadataRecord> own;
    wire::TopicRecord record;
    record.name = topic.name;
    record.topic_id = random_id(view.image, random);
    own.push_back(record);
    for (const auto& each : topic.configs) {
        own.push_back(metadata::to_record({metadata::ConfigResourceType::kTopic, topic.name},
                                          each.name, each.value));
    }
    for (std::size_t index = 0; index < placement->size(); ++index) {
        const auto partition = new_partition(view.image, (*placement)[index]);
        if (!partition) return sim::Failure(partition.error());
        own.push_back(to_record(record.topic_id, static_cast<std::int32_t>(index), *partition));
    }
    CreatedTopic answer;
    answer.name = topic.name;
    answer.topic_id = record.topic_id;
    answer.error_message.reset();
    answer.num_partitions = static_cast<std::int32_t>(placement->size());
    answer.replication_factor = static_cast<std::int16_t>(placement->front().size());
    describe_configs(view, topic, answer);
    std::move(own.begin(), own.end(), std::back_inserter(records));
    return answer;
}

/// The names that a request lists more than once. Each of them gets one answer.
template <class Topics>
std::set<std::string> repeated_names(const Topics& topics) {
    std::set<std::string> seen;
    std::set<std::string> repeated;
    for (const auto& topic : topics) {
        if (!seen.insert(topic.name).second) repeated.insert(topic.name);
    }
    return repeated;
}

const Refusal kRepeatedName{ErrorCode::kInvalidRequest, "Duplicate topic name."};

template <class TopicResponse>
void set_refusal(TopicResponse& answer, const std::string& name, const Refusal& refusal) {
    answer.name = name;
    answer.error_code = refusal.code;
    answer.error_message = refusal.message;
}

/// Refuses a request with too many records, and drops the records if it only validates.
template <class Response>
Decision<ControllerResult<Response>> complete(ControllerResult<Response> result,
                                              bool validate_only) {
    if (result.records.size() > kRecordsMax) {
        return refuse(ErrorCode::kPolicyViolation,
                      "Unable to perform excessively large batch operation.");
    }
    if (validate_only) result.records.clear();
    return result;
}

}  // namespace

Decision<void> check_topic_name(std::string_view name) {
    const auto invalid = [](std::string why) {
        return refuse(ErrorCode::kInvalidTopicException, std::move(why));
    };
    if (name.empty()) return invalid("Topic name is invalid: the empty string is not allowed");
    if (name == "." || name == "..") {
        return invalid(fmt::format("Topic name is invalid: '{}' is not allowed", name));
    }
    if (name.size() > kTopicNameMax) {
        return invalid(
            fmt::format("Topic name is invalid: the length of '{}' is longer than the "
                        "max allowed length {}",
                        name, kTopicNameMax));
    }
    if (std::all_of(name.begin(), name.end(), is_topic_letter)) return {};
    return invalid(
        fmt::format("Topic name is invalid: '{}' contains one or more characters other "
                    "than ASCII alphanumerics, '.', '_' and '-'",
                    name));
}

Decision<void> check_assignment(const MetadataImage& image, const BrokerIds& replicas,
                                std::optional<std::size_t> replication_factor) {
    const auto invalid = [](std::string why) {
        return refuse(ErrorCode::kInvalidReplicaAssignment, std::move(why));
    };
    if (replicas.empty()) {
        return invalid("The manual partition assignment includes an empty replica list.");
    }
    if (metadata::has_duplicates(replicas)) {
        return invalid("The manual partition assignment includes a broker more than once.");
    }
    for (BrokerId broker : replicas) {
        if (image.broker(broker)) continue;
        return invalid(
            fmt::format("The manual partition assignment includes broker {}, but no "
                        "such broker is registered.",
                        broker.value()));
    }
    if (replication_factor && replicas.size() != *replication_factor) {
        return invalid(
            fmt::format("The manual partition assignment includes a partition with {} "
                        "replica(s), but this is not consistent with previous "
                        "partitions, which have {} replica(s).",
                        replicas.size(), *replication_factor));
    }
    return {};
}

Decision<ControllerResult<wire::CreateTopicsResponse>> create_topics(
    const ClusterView& view, const wire::CreateTopicsRequest& request, sim::Random& random) {
    ControllerResult<wire::CreateTopicsResponse> result;
    auto& answers = result.response.topics;
    const std::set<std::string> repeated = repeated_names(request.topics);
    for (const auto& topic : request.topics) {
        if (result.records.size() > kRecordsMax) break;
        if (repeated.contains(topic.name)) continue;
        auto created = create_topic(view, topic, random, result.records);
        if (created) {
            answers.push_back(std::move(*created));
        } else {
            set_refusal(answers.emplace_back(), topic.name, created.error());
        }
    }
    for (const std::string& name : repeated) {
        set_refusal(answers.emplace_back(), name, kRepeatedName);
    }
    return complete(std::move(result), request.validate_only);
}

namespace {

/// The topics of a request, with the number of times that it lists each name and id.
struct NamedTopics {
    std::map<std::string, int> names = {};
    std::map<Uuid, int> ids = {};
};

void add_answer(ControllerResult<wire::DeleteTopicsResponse>& result,
                std::optional<std::string> name, const Uuid& id, const Refusal& outcome) {
    auto& each = result.response.responses.emplace_back();
    each.name = std::move(name);
    each.topic_id = id;
    each.error_code = outcome.code;
    if (outcome.code != ErrorCode::kNone) each.error_message = outcome.message;
}

/// Counts the topics, and refuses those without exactly one of name and id. Versions before 6 have
/// a separate list of names.
NamedTopics count_topics(const wire::DeleteTopicsRequest& request,
                         ControllerResult<wire::DeleteTopicsResponse>& result) {
    NamedTopics topics;
    for (const std::string& name : request.topic_names) topics.names[name] += 1;
    for (const auto& topic : request.topics) {
        const bool has_id = !topic.topic_id.is_zero();
        if (topic.name.has_value() == has_id) {
            add_answer(result, topic.name, topic.topic_id,
                       {ErrorCode::kInvalidRequest,
                        "You must specify either a topic name or a topic ID, and not both."});
        } else if (has_id) {
            topics.ids[topic.topic_id] += 1;
        } else {
            topics.names[*topic.name] += 1;
        }
    }
    return topics;
}

}  // namespace

Decision<ControllerResult<wire::DeleteTopicsResponse>> delete_topics(
    const ClusterView& view, const wire::DeleteTopicsRequest& request) {
    if (!view.config.delete_topic_enable) {
        return refuse(ErrorCode::kTopicDeletionDisabled, "Topic deletion is disabled.");
    }
    ControllerResult<wire::DeleteTopicsResponse> result;
    const NamedTopics asked = count_topics(request, result);
    std::set<Uuid> to_delete;
    for (const auto& [id, count] : asked.ids) {
        if (count > 1) {
            add_answer(result, std::nullopt, id,
                       {ErrorCode::kInvalidRequest, "Duplicate topic id."});
        } else if (!view.image.topics.find(id)) {
            add_answer(result, std::nullopt, id,
                       {ErrorCode::kUnknownTopicId, "This server does not host this topic ID."});
        } else {
            to_delete.insert(id);
        }
    }
    for (const auto& [name, count] : asked.names) {
        const TopicImage* topic = view.image.topics.find(std::string_view(name));
        if (count > 1) {
            add_answer(result, name, Uuid(), kRepeatedName);
        } else if (!topic) {
            add_answer(result, name, Uuid(),
                       {ErrorCode::kUnknownTopicOrPartition,
                        "This server does not host this topic-partition."});
        } else if (asked.ids.contains(topic->id)) {
            to_delete.erase(topic->id);
            add_answer(result, name, topic->id,
                       {ErrorCode::kInvalidRequest, "The topic is named by its ID, too."});
        } else {
            to_delete.insert(topic->id);
        }
    }
    for (const Uuid& id : to_delete) {
        add_answer(result, view.image.topics.find(id)->name, id, {ErrorCode::kNone});
        wire::RemoveTopicRecord record;
        record.topic_id = id;
        result.records.push_back(record);
    }
    return result;
}

namespace {

Decision<std::vector<BrokerIds>> more_partitions(const ClusterView& view, const TopicImage& topic,
                                                 const wire::CreatePartitionsRequest::Topic& wanted,
                                                 sim::Random& random) {
    const auto now = std::ssize(topic.partitions);
    if (wanted.count == now) {
        return refuse(ErrorCode::kInvalidPartitions,
                      fmt::format("Topic already has {} partition(s).", now));
    }
    if (wanted.count < now) {
        return refuse(ErrorCode::kInvalidPartitions,
                      fmt::format("The topic {} currently has {} partition(s); {} would not be an "
                                  "increase.",
                                  topic.name, now, wanted.count));
    }
    const auto more = wanted.count - now;
    const std::size_t factor = topic.partitions.front()->replicas.size();
    if (!wanted.assignments) {
        return place_replicas(usable_brokers(view.image), partitions_to_place(more),
                              static_cast<std::int32_t>(factor), random);
    }
    if (std::ssize(*wanted.assignments) != more) {
        return refuse(ErrorCode::kInvalidReplicaAssignment,
                      fmt::format("Attempted to add {} additional partition(s), but only {} "
                                  "assignment(s) were specified.",
                                  more, wanted.assignments->size()));
    }
    std::vector<BrokerIds> placement;
    for (const auto& assignment : *wanted.assignments) {
        placement.push_back(metadata::to_broker_ids(assignment.broker_ids));
        if (auto checked = check_assignment(view.image, placement.back(), factor); !checked) {
            return sim::Failure(checked.error());
        }
    }
    return placement;
}

Decision<std::vector<MetadataRecord>> create_partitions_of(
    const ClusterView& view, const wire::CreatePartitionsRequest::Topic& wanted,
    sim::Random& random) {
    const TopicImage* topic = view.image.topics.find(std::string_view(wanted.name));
    if (!topic) {
        return refuse(ErrorCode::kUnknownTopicOrPartition,
                      "This server does not host this topic-partition.");
    }
    const auto placement = more_partitions(view, *topic, wanted, random);
    if (!placement) return sim::Failure(placement.error());
    std::vector<MetadataRecord> records;
    auto index = static_cast<std::int32_t>(topic->partitions.size());
    for (const BrokerIds& replicas : *placement) {
        const auto partition = new_partition(view.image, replicas);
        if (!partition) return sim::Failure(partition.error());
        records.push_back(to_record(topic->id, index++, *partition));
    }
    return records;
}

}  // namespace

Decision<ControllerResult<wire::CreatePartitionsResponse>> create_partitions(
    const ClusterView& view, const wire::CreatePartitionsRequest& request, sim::Random& random) {
    ControllerResult<wire::CreatePartitionsResponse> result;
    auto& answers = result.response.results;
    const std::set<std::string> repeated = repeated_names(request.topics);
    for (const auto& topic : request.topics) {
        if (result.records.size() > kRecordsMax) break;
        if (repeated.contains(topic.name)) continue;
        auto records = create_partitions_of(view, topic, random);
        if (records) {
            answers.emplace_back().name = topic.name;
            std::move(records->begin(), records->end(), std::back_inserter(result.records));
        } else {
            set_refusal(answers.emplace_back(), topic.name, records.error());
        }
    }
    for (const std::string& name : repeated) {
        set_refusal(answers.emplace_back(), name, kRepeatedName);
    }
    return complete(std::move(result), request.validate_only);
}

}  // namespace assize::model::controller
