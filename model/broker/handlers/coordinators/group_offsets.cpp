#include "model/broker/handlers/coordinators/handlers.h"

#include <algorithm>
#include <cstdint>
#include <utility>
#include <vector>

#include "model/broker/request_needs.h"
#include "model/wire/error_code.h"

namespace assize::model::broker {

namespace {

using wire::ErrorCode;

constexpr std::int16_t kOffsetsWithTopicIds = 10;    // OffsetCommit and OffsetFetch.
constexpr std::int16_t kFetchWithSeveralGroups = 8;  // OffsetFetch.
constexpr std::int16_t kFetchWithGroupError = 2;     // OffsetFetch.
constexpr std::int16_t kTxnOffsetsWithTopicIds = 6;
constexpr std::int16_t kFirstThatMayWaitForLoading = 2;  // TxnOffsetCommit.

using FetchedGroup = wire::OffsetFetchResponse::Group;
using GroupToFetch = wire::OffsetFetchRequest::Group;

/// Adds the results of a topic to those that it already has, if any.
template <class Topic>
void merge_topic(Topic topic, std::vector<Topic>& topics) {
    const auto same = std::ranges::find_if(topics, [&](const Topic& each) {
        if constexpr (requires { each.topic_id; }) {
            if (each.topic_id != topic.topic_id) return false;
        }
        return each.name == topic.name;
    });
    if (same == topics.end()) {
        topics.push_back(std::move(topic));
    } else {
        std::ranges::move(topic.partitions, std::back_inserter(same->partitions));
    }
}

/// Moves all partitions of `topic` to `responses` if `of_topic` is an error, else the missing ones.
/// `rejected` is the empty result for the topic.
template <class Topic, class Response>
void move_rejected(const metadata::TopicImage* known, ErrorCode of_topic, Topic& topic,
                   Response rejected, std::vector<Response>& responses) {
    const bool is_allowed = of_topic == ErrorCode::kNone;
    std::erase_if(topic.partitions, [&](const auto& partition) {
        if (is_allowed && known && known->partition(partition.partition_index)) return false;
        rejected.partitions.push_back(
            {.partition_index = partition.partition_index,
             .error_code = is_allowed ? ErrorCode::kUnknownTopicOrPartition : of_topic});
        return true;
    });
    if (!is_allowed || !known || !rejected.partitions.empty()) {
        merge_topic(std::move(rejected), responses);
    }
}

/// Merges the results of the coordinator with those that this broker determined itself.
/// Source: OffsetCommitResponse.Builder.
template <class Topic>
void merge_topics(std::vector<Topic> more, std::vector<Topic>& topics) {
    if (topics.empty()) return topics.swap(more);
    for (Topic& topic : more) merge_topic(std::move(topic), topics);
}

}  // namespace

// --- OffsetCommit.

namespace {

/// Removes the partitions that are missing or may not be read from a commit, and returns the
/// response for them. The remaining topics have both name and id, in every version of the request.
template <class Request>
typename Request::Response reject_partitions(const metadata::MetadataImage& image,
                                             const Rights& rights, Request& request, bool has_ids) {
    typename Request::Response response;
    auto asked = std::exchange(request.topics, {});
    for (auto& topic : asked) {
        const metadata::TopicImage* known =
            has_ids ? image.topics.find(topic.topic_id) : image.topics.find(topic.name);
        if (known) {
            topic.name = known->name;
            topic.topic_id = known->id;
        }
        typename Request::Response::Topic rejected{.name = topic.name, .topic_id = topic.topic_id};
        move_rejected(known,
                      !known && has_ids ? ErrorCode::kUnknownTopicId
                                        : denial_of(rights, AclOperation::kRead,
                                                    ResourceType::kTopic, topic.name),
                      topic, std::move(rejected), response.topics);
        if (!topic.partitions.empty()) request.topics.push_back(std::move(topic));
    }
    return response;
}

}  // namespace

wire::OffsetCommitResponse on_offset_commit(sim::Fiber& fiber, BrokerServices& broker,
                                            const rpc::RequestContext& context,
                                            const wire::OffsetCommitRequest& request) {
    const std::int16_t version = context.header.api_version;
    wire::OffsetCommitRequest known = request;
    auto response = reject_partitions(broker.image(), broker.rights(context), known,
                                      version >= kOffsetsWithTopicIds);
    if (known.topics.empty()) return response;
    merge_topics(broker.groups.commit(fiber, known, version).topics, response.topics);
    return response;
}

wire::TxnOffsetCommitResponse on_txn_offset_commit(sim::Fiber& fiber, BrokerServices& broker,
                                                   const rpc::RequestContext& context,
                                                   const wire::TxnOffsetCommitRequest& request) {
    const std::int16_t version = context.header.api_version;
    wire::TxnOffsetCommitRequest known = request;
    auto response = reject_partitions(broker.image(), broker.rights(context), known,
                                      version >= kTxnOffsetsWithTopicIds);
    if (known.topics.empty()) return response;
    auto committed = broker.groups.commit_in_transaction(fiber, known, version);
    for (auto& topic : committed.topics) {
        for (auto& partition : topic.partitions) {
            // Old producers fail if a coordinator is loading (KAFKA-7296).
            const bool is_loading = partition.error_code == ErrorCode::kCoordinatorLoadInProgress;
            if (version < kFirstThatMayWaitForLoading && is_loading) {
                partition.error_code = ErrorCode::kCoordinatorNotAvailable;
            }
        }
    }
    merge_topics(std::move(committed.topics), response.topics);
    return response;
}

// --- OffsetFetch.

namespace {

FetchedGroup::Topic without_offsets(const GroupToFetch::Topic& topic, ErrorCode error) {
    FetchedGroup::Topic response{.name = topic.name, .topic_id = topic.topic_id};
    for (const std::int32_t partition : topic.partition_indexes) {
        response.partitions.push_back(
            {.partition_index = partition, .committed_offset = -1, .error_code = error});
    }
    return response;
}

/// Removes the topics that have an unknown id or may not be described, and returns their results.
/// Sets the names of the others.
std::vector<FetchedGroup::Topic> reject_topics(const metadata::MetadataImage& image,
                                               const Rights& rights, GroupToFetch& group,
                                               bool has_ids) {
    std::vector<FetchedGroup::Topic> rejected;
    std::erase_if(*group.topics, [&](GroupToFetch::Topic& topic) {
        const metadata::TopicImage* known = has_ids ? image.topics.find(topic.topic_id) : nullptr;
        if (known) topic.name = known->name;
        const ErrorCode error = has_ids && !known ? ErrorCode::kUnknownTopicId
                                                  : denial_of(rights, AclOperation::kDescribe,
                                                              ResourceType::kTopic, topic.name);
        if (error != ErrorCode::kNone) rejected.push_back(without_offsets(topic, error));
        return error != ErrorCode::kNone;
    });
    return rejected;
}

FetchedGroup denied_group(const GroupToFetch& group, std::int16_t version) {
    FetchedGroup denied{.group_id = group.group_id,
                        .error_code = ErrorCode::kGroupAuthorizationFailed};
    if (version >= kFetchWithGroupError || !group.topics) return denied;
    for (const auto& topic : *group.topics)
        denied.topics.push_back(without_offsets(topic, denied.error_code));
    return denied;
}

FetchedGroup fetch_group(sim::Fiber& fiber, BrokerServices& broker, const Rights& rights,
                         GroupToFetch group, bool require_stable, std::int16_t version) {
    if (!rights.allows(AclOperation::kDescribe, ResourceType::kGroup, group.group_id)) {
        return denied_group(group, version);
    }
    std::vector<FetchedGroup::Topic> rejected;
    const bool has_ids = version >= kOffsetsWithTopicIds;
    if (group.topics) rejected = reject_topics(broker.image(), rights, group, has_ids);
    using group::RequireStable;
    FetchedGroup fetched = broker.groups.fetch(
        fiber, group, require_stable ? RequireStable::kYes : RequireStable::kNo);
    if (fetched.error_code != ErrorCode::kNone) return fetched;
    if (!group.topics) {
        std::erase_if(fetched.topics, [&](const auto& topic) {
            return !rights.may_list(ResourceType::kTopic, topic.name);
        });
    }
    if (has_ids) {
        for (auto& topic : fetched.topics) {
            const metadata::TopicImage* known = broker.image().topics.find(topic.name);
            if (known) topic.topic_id = known->id;
        }
    }
    std::ranges::move(rejected, std::back_inserter(fetched.topics));
    return fetched;
}

/// Returns the group of a request in an old version, which has only one.
GroupToFetch only_group(const wire::OffsetFetchRequest& request) {
    GroupToFetch group;
    group.group_id = request.group_id;
    group.topics.reset();
    if (!request.topics) return group;
    group.topics.emplace();
    for (const auto& topic : *request.topics) {
        group.topics->push_back(
            {.name = topic.name, .topic_id = {}, .partition_indexes = topic.partition_indexes});
    }
    return group;
}

}  // namespace

wire::OffsetFetchResponse on_offset_fetch(sim::Fiber& fiber, BrokerServices& broker,
                                          const rpc::RequestContext& context,
                                          const wire::OffsetFetchRequest& request) {
    const std::int16_t version = context.header.api_version;
    const Rights rights = broker.rights(context);
    wire::OffsetFetchResponse response;
    if (version >= kFetchWithSeveralGroups) {
        for (const GroupToFetch& group : request.groups) {
            response.groups.push_back(
                fetch_group(fiber, broker, rights, group, request.require_stable, version));
        }
        return response;
    }
    FetchedGroup fetched =
        fetch_group(fiber, broker, rights, only_group(request), request.require_stable, version);
    response.error_code = fetched.error_code;
    for (auto& topic : fetched.topics) {
        auto& responses = response.topics.emplace_back();
        responses.name = std::move(topic.name);
        for (auto& partition : topic.partitions) {
            responses.partitions.push_back(
                {.partition_index = partition.partition_index,
                 .committed_offset = partition.committed_offset,
                 .committed_leader_epoch = partition.committed_leader_epoch,
                 .metadata = std::move(partition.metadata),
                 .error_code = partition.error_code});
        }
    }
    return response;
}

// --- OffsetDelete.

wire::OffsetDeleteResponse on_offset_delete(sim::Fiber& fiber, BrokerServices& broker,
                                            const rpc::RequestContext& context,
                                            const wire::OffsetDeleteRequest& request) {
    wire::OffsetDeleteResponse response;
    if (request.group_id.empty()) {
        response.error_code = ErrorCode::kInvalidGroupId;
        return response;
    }
    wire::OffsetDeleteRequest known = request;
    for (auto& topic : known.topics) {
        const metadata::TopicImage* image = broker.image().topics.find(topic.name);
        wire::OffsetDeleteResponse::Topic rejected{.name = topic.name};
        move_rejected(image,
                      denial_of(broker.rights(context), AclOperation::kRead, ResourceType::kTopic,
                                topic.name),
                      topic, std::move(rejected), response.topics);
    }
    std::erase_if(known.topics, [](const auto& topic) { return topic.partitions.empty(); });
    wire::OffsetDeleteResponse deleted = broker.groups.delete_offsets(fiber, known);
    if (deleted.error_code != ErrorCode::kNone) return deleted;
    merge_topics(std::move(deleted.topics), response.topics);
    return response;
}

}  // namespace assize::model::broker
