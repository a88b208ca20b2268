#include "model/node/controller/entry_rights.h"

#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "model/broker/request_needs.h"
#include "model/metadata/admin_rules.h"

namespace assize::model::broker {

namespace {

using wire::ErrorCode;

template <class Response>
Response& add_denial(std::vector<Response>& responses,
                     ErrorCode code = ErrorCode::kTopicAuthorizationFailed) {
    Response& response = responses.emplace_back();
    response.error_code = code;
    response.error_message = "Authorization failed.";
    return response;
}

/// Removes the topics without that right, and returns their names. A topic that is listed twice
/// stays, because the controller refuses it anyway.
template <class Topic>
std::vector<std::string> remove_denied(const Rights& rights, AclOperation operation,
                                       std::vector<Topic>& topics) {
    const std::set<std::string> repeated = metadata::repeated_names(topics);
    std::vector<std::string> denied;
    std::erase_if(topics, [&](const Topic& topic) {
        if (repeated.contains(topic.name)) return false;
        if (rights.allows(operation, ResourceType::kTopic, topic.name)) return false;
        denied.push_back(topic.name);
        return true;
    });
    return denied;
}

template <class Request>
typename Request::Response alter_allowed(const Rights& rights, Request request,
                                         const EntryRights::Decide<Request>& decide) {
    using Type = metadata::ConfigResourceType;
    typename Request::Response denied;
    std::erase_if(request.resources, [&](const auto& resource) {
        constexpr auto kAlter = AclOperation::kAlterConfigs;
        const auto type = Type(resource.resource_type);
        const std::string& name = resource.resource_name;
        const ErrorCode denial =
            type == Type::kTopic   ? denial_of(rights, kAlter, ResourceType::kTopic, name)
            : type == Type::kGroup ? denial_of(rights, kAlter, ResourceType::kGroup, name)
                                   : denial_of(rights, kAlter, ResourceType::kCluster);
        if (denial == ErrorCode::kNone) return false;
        auto& reply = add_denial(denied.responses, denial);
        reply.resource_type = resource.resource_type;
        reply.resource_name = name;
        return true;
    });
    typename Request::Response response = decide(request);
    for (auto& reply : denied.responses) response.responses.push_back(std::move(reply));
    return response;
}

}  // namespace

wire::CreateTopicsResponse EntryRights::respond(
    wire::CreateTopicsRequest request, const Decide<wire::CreateTopicsRequest>& decide) const {
    constexpr auto kCreate = AclOperation::kCreate;
    std::vector<std::string> denied;
    if (!rights.allows_quietly(kCreate, ResourceType::kCluster, security::kClusterName)) {
        denied = remove_denied(rights, kCreate, request.topics);
    }
    std::set<std::string> describable;
    for (const auto& topic : request.topics) {
        if (rights.allows_quietly(AclOperation::kDescribeConfigs, ResourceType::kTopic,
                                  topic.name)) {
            describable.insert(topic.name);
        }
    }
    wire::CreateTopicsResponse response = decide(request);
    for (auto& topic : response.topics) {
        if (topic.error_code != ErrorCode::kNone || describable.contains(topic.name)) continue;
        topic.topic_config_error_code = ErrorCode::kTopicAuthorizationFailed;
        topic.num_partitions = topic.replication_factor = -1;
        topic.configs.emplace();
    }
    for (const std::string& name : denied) add_denial(response.topics).name = name;
    return response;
}

wire::DeleteTopicsResponse EntryRights::respond(
    wire::DeleteTopicsRequest request, const Decide<wire::DeleteTopicsRequest>& decide) const {
    using enum AclOperation;
    if (!view.config.delete_topic_enable ||
        rights.allows_quietly(kDelete, ResourceType::kCluster, security::kClusterName)) {
        return decide(request);
    }
    wire::DeleteTopicsResponse denied;
    const auto is_denied = [&](const std::optional<std::string>& given, const Uuid& id) {
        if (given.has_value() != id.is_zero()) return false;  // The controller refuses it.
        const metadata::TopicImage* topic =
            given ? view.image.topics.find(std::string_view(*given)) : view.image.topics.find(id);
        if (!given && !topic) return false;
        const std::string& name = given ? *given : topic->name;
        const bool describes = given ? rights.allows(kDescribe, ResourceType::kTopic, name)
                                     : rights.allows_quietly(kDescribe, ResourceType::kTopic, name);
        if ((describes || !given) &&
            (!topic || rights.allows(kDelete, ResourceType::kTopic, name))) {
            return false;
        }
        auto& reply = add_denial(denied.responses);
        reply.name = describes ? name : given;
        reply.topic_id = id;
        return true;
    };
    std::erase_if(request.topic_names, [&](const auto& name) { return is_denied(name, Uuid()); });
    std::erase_if(request.topics,
                  [&](const auto& topic) { return is_denied(topic.name, topic.topic_id); });
    wire::DeleteTopicsResponse response = decide(request);
    for (auto& reply : denied.responses) response.responses.push_back(std::move(reply));
    return response;
}

wire::CreatePartitionsResponse EntryRights::respond(
    wire::CreatePartitionsRequest request,
    const Decide<wire::CreatePartitionsRequest>& decide) const {
    const auto denied = remove_denied(rights, AclOperation::kAlter, request.topics);
    wire::CreatePartitionsResponse response = decide(request);
    for (const std::string& name : denied) add_denial(response.results).name = name;
    return response;
}

wire::AlterConfigsResponse EntryRights::respond(
    wire::AlterConfigsRequest request, const Decide<wire::AlterConfigsRequest>& decide) const {
    return alter_allowed(rights, std::move(request), decide);
}

wire::IncrementalAlterConfigsResponse EntryRights::respond(
    wire::IncrementalAlterConfigsRequest request,
    const Decide<wire::IncrementalAlterConfigsRequest>& decide) const {
    return alter_allowed(rights, std::move(request), decide);
}

}  // namespace assize::model::broker
