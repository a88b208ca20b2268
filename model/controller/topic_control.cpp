#include "model/controller/topic_control.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <utility>

#include "model/controller/kraft/subjects.h"
#include "model/controller/partition_change.h"
#include "model/metadata/admin_rules.h"
#include "model/metadata/delta.h"

namespace assize::model::controller {

namespace {

constexpr std::size_t kRecordsMax = 10'000;  // For one request.
static_assert(kRecordsMax <= metadata::kNewPartitionsMax);

Decision<void> check_is_new(const MetadataImage& image, std::string_view name) {
    if (image.topics.find(name)) {
        return reject(ErrorCode::kTopicAlreadyExists,
                      fmt::format("Topic '{}' already exists.", name));
    }
    if (name.find_first_of("._") == name.npos) return {};  // Only these characters collide.
    const auto& known = image.topics.ids_by_name();
    const auto old = std::find_if(known.begin(), known.end(), [&](const auto& topic) {
        return metadata::names_collide(topic.first, name);
    });
    if (old == known.end()) return {};
    return reject(ErrorCode::kInvalidTopicException,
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
        return reject(ErrorCode::kInvalidReplicaAssignment,
                      "All brokers specified in the manual partition assignment are fenced or in "
                      "controlled shutdown.");
    }
    partition.leader = partition.isr.front();
    return partition;
}

const Rejection kQuotaExceeded{ErrorCode::kThrottlingQuotaExceeded,
                               "The throttling quota has been exceeded."};

using CreatedTopic = wire::CreateTopicsResponse::Topic;

Uuid random_id(const MetadataImage& image, sim::Random& random) {
    for (;;) {
        const std::uint64_t most = random.next();
        const Uuid id(most, random.next());
        if (id.most_significant() != 0 && !image.topics.find(id)) return id;  // Skips reserved ids.
    }
}

Decision<CreatedTopic> create_topic(const ClusterView& view,
                                    const wire::CreateTopicsRequest::Topic& topic,
                                    sim::Random& random, const MutationQuota& quota,
                                    std::vector<MetadataRecord>& records) {
    if (topic.name == kraft::kMetadataTopic) {
        return reject(ErrorCode::kInvalidRequest, "The metadata log cannot be created as a topic.");
    }
    TRY(metadata::check_topic_name(topic.name));
    TRY(check_is_new(view.image, topic.name));
    const auto settings = TRY(settings_of_new_topic(view.image, view.config, topic));
    const auto placement = TRY(place_new_topic(view.image, view.config, topic,
                                               metadata::UnknownBrokers::kRefused, random));
    if (quota && !quota(std::ssize(placement))) return sim::Failure(kQuotaExceeded);

    std::vector<MetadataRecord> own;
    wire::TopicRecord record;
    record.name = topic.name;
    record.topic_id = random_id(view.image, random);
    own.push_back(record);
    for (const auto& each : topic.configs) {
        own.push_back(metadata::to_record({metadata::ConfigResourceType::kTopic, topic.name},
                                          each.name, each.value));
    }
    for (std::size_t index = 0; index < placement.size(); ++index) {
        const auto partition = TRY(new_partition(view.image, placement[index]));
        own.push_back(to_record(record.topic_id, static_cast<std::int32_t>(index), partition));
    }
    CreatedTopic response;
    response.name = topic.name;
    response.topic_id = record.topic_id;
    response.error_message.reset();
    response.num_partitions = static_cast<std::int32_t>(placement.size());
    response.replication_factor = static_cast<std::int16_t>(placement.front().size());
    response.configs = describe_new_topic(view.image, view.config, settings);
    std::move(own.begin(), own.end(), std::back_inserter(records));
    return response;
}

const Rejection kRepeatedName{ErrorCode::kInvalidRequest, "Duplicate topic name."};

template <class TopicResponse>
void set_rejection(TopicResponse& response, const std::string& name, const Rejection& rejection) {
    response.name = name;
    response.error_code = rejection.code;
    response.error_message = rejection.message;
}

/// Refuses a request with too many records, and drops the records if it only validates.
template <class Response>
Decision<ControllerResult<Response>> complete(ControllerResult<Response> result,
                                              bool validate_only) {
    if (result.records.size() > kRecordsMax) {
        return reject(ErrorCode::kPolicyViolation,
                      "Unable to perform excessively large batch operation.");
    }
    if (validate_only) result.records.clear();
    return result;
}

}  // namespace

Decision<ControllerResult<wire::CreateTopicsResponse>> create_topics(
    const ClusterView& view, const wire::CreateTopicsRequest& request, sim::Random& random,
    const MutationQuota& quota) {
    ControllerResult<wire::CreateTopicsResponse> result;
    auto& responses = result.response.topics;
    const std::set<std::string> repeated = metadata::repeated_names(request.topics);
    for (const auto& topic : request.topics) {
        if (result.records.size() > kRecordsMax) break;
        if (repeated.contains(topic.name)) continue;
        auto created = create_topic(view, topic, random, quota, result.records);
        if (created) {
            responses.push_back(std::move(*created));
        } else {
            set_rejection(responses.emplace_back(), topic.name, created.error());
        }
    }
    for (const std::string& name : repeated) {
        set_rejection(responses.emplace_back(), name, kRepeatedName);
    }
    return complete(std::move(result), request.validate_only);
}

namespace {

/// The topics of a request, with the number of times that it lists each name and id.
struct NamedTopics {
    std::map<std::string, int> names = {};
    std::map<Uuid, int> ids = {};
};

void add_response(ControllerResult<wire::DeleteTopicsResponse>& result,
                  std::optional<std::string> name, const Uuid& id, const Rejection& outcome) {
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
            add_response(result, topic.name, topic.topic_id,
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
    const ClusterView& view, const wire::DeleteTopicsRequest& request, const MutationQuota& quota) {
    if (!view.config.delete_topic_enable) {
        return reject(ErrorCode::kTopicDeletionDisabled, "Topic deletion is disabled.");
    }
    ControllerResult<wire::DeleteTopicsResponse> result;
    const NamedTopics asked = count_topics(request, result);
    std::set<Uuid> to_delete;
    for (const auto& [id, count] : asked.ids) {
        if (count > 1) {
            add_response(result, std::nullopt, id,
                         {ErrorCode::kInvalidRequest, "Duplicate topic id."});
        } else if (!view.image.topics.find(id)) {
            add_response(result, std::nullopt, id,
                         {ErrorCode::kUnknownTopicId, "This server does not host this topic ID."});
        } else {
            to_delete.insert(id);
        }
    }
    for (const auto& [name, count] : asked.names) {
        const TopicImage* topic = view.image.topics.find(std::string_view(name));
        if (count > 1) {
            add_response(result, name, Uuid(), kRepeatedName);
        } else if (!topic) {
            add_response(result, name, Uuid(),
                         {ErrorCode::kUnknownTopicOrPartition,
                          "This server does not host this topic-partition."});
        } else if (asked.ids.contains(topic->id)) {
            to_delete.erase(topic->id);
            add_response(result, name, topic->id,
                         {ErrorCode::kInvalidRequest, "The topic is named by its ID, too."});
        } else {
            to_delete.insert(topic->id);
        }
    }
    for (const Uuid& id : to_delete) {
        const TopicImage& topic = *view.image.topics.find(id);
        const bool is_rejected = quota && !quota(std::ssize(topic.partitions));
        add_response(result, topic.name, id,
                     is_rejected ? kQuotaExceeded : Rejection{ErrorCode::kNone});
        if (is_rejected) continue;
        result.records.push_back(wire::RemoveTopicRecord{.topic_id = id});
    }
    return result;
}

namespace {

Decision<std::vector<MetadataRecord>> create_partitions_of(
    const ClusterView& view, const wire::CreatePartitionsRequest::Topic& wanted,
    sim::Random& random, const MutationQuota& quota) {
    const TopicImage* topic = view.image.topics.find(std::string_view(wanted.name));
    if (!topic) {
        return reject(ErrorCode::kUnknownTopicOrPartition,
                      "This server does not host this topic-partition.");
    }
    const auto placement = TRY(
        place_more_partitions(view.image, view.config,
                              {.partitions = topic->partitions.size(),
                               .replication_factor = topic->partitions.front()->replicas.size()},
                              wanted, random));
    if (quota && !quota(std::ssize(placement))) return sim::Failure(kQuotaExceeded);
    std::vector<MetadataRecord> records;
    auto index = static_cast<std::int32_t>(topic->partitions.size());
    for (const BrokerIds& replicas : placement) {
        const auto partition = TRY(new_partition(view.image, replicas));
        records.push_back(to_record(topic->id, index++, partition));
    }
    return records;
}

}  // namespace

Decision<ControllerResult<wire::CreatePartitionsResponse>> create_partitions(
    const ClusterView& view, const wire::CreatePartitionsRequest& request, sim::Random& random,
    const MutationQuota& quota) {
    ControllerResult<wire::CreatePartitionsResponse> result;
    auto& responses = result.response.results;
    const std::set<std::string> repeated = metadata::repeated_names(request.topics);
    for (const auto& topic : request.topics) {
        if (result.records.size() > kRecordsMax) break;
        if (repeated.contains(topic.name)) continue;
        auto records = create_partitions_of(view, topic, random, quota);
        if (records) {
            responses.emplace_back().name = topic.name;
            std::move(records->begin(), records->end(), std::back_inserter(result.records));
        } else {
            set_rejection(responses.emplace_back(), topic.name, records.error());
        }
    }
    for (const std::string& name : repeated) {
        set_rejection(responses.emplace_back(), name, kRepeatedName);
    }
    return complete(std::move(result), request.validate_only);
}

}  // namespace assize::model::controller
