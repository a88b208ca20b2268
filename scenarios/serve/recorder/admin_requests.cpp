#include "scenarios/serve/recorder/admin_requests.h"

#include <fmt/format.h>

#include "model/wire/messages/alter_configs.h"
#include "model/wire/messages/create_topics.h"
#include "model/wire/messages/delete_records.h"
#include "model/wire/messages/delete_topics.h"
#include "model/wire/messages/incremental_alter_configs.h"

namespace assize::scenarios::serve {

namespace {

/// Returns the value that a key may have after an operation of IncrementalAlterConfigs. Of the keys
/// that are lists, only cleanup.policy matters.
std::optional<std::string> value_after(
    const model::wire::IncrementalAlterConfigsRequest::Resource::Config& change) {
    constexpr std::int8_t kSet = 0, kDelete = 1, kAppend = 2;
    if (change.config_operation == kSet) return change.value;
    if (change.config_operation == kDelete) return std::nullopt;
    if (change.config_operation == kAppend) return "compact,delete";
    return change.value == "compact" ? "delete" : "compact";
}

}  // namespace

std::vector<checkers::AdminRequest> admin_requests_in(const real::RequestFrame& frame,
                                                      const real::TopicNames& topics) {
    using enum checkers::AdminRequest::Kind;
    constexpr std::int8_t kTopicResource = 2, kBrokerResource = 4;
    std::vector<checkers::AdminRequest> all;
    const auto set = [&](std::int8_t type, const std::string& name, const std::string& key,
                         const std::optional<std::string>& value) {
        if (type == kTopicResource || type == kBrokerResource)
            all.push_back(
                {type == kTopicResource ? kSetTopicKey : kSetBrokerKey, name, key, value});
    };
    const auto replace_all = [&](std::int8_t type, const std::string& name, const auto& configs) {
        set(type, name, "", std::nullopt);
        for (const auto& each : configs) set(type, name, each.name, each.value);
    };
    if (const auto asked = frame.as<model::wire::DeleteRecordsRequest>()) {
        for (const auto& topic : asked->topics) {
            for (const auto& each : topic.partitions)
                all.push_back({.kind = kDeleteRecords,
                               .name = fmt::format("{}-{}", topic.name, each.partition_index),
                               .before = each.offset});
        }
    }
    if (const auto asked = frame.as<model::wire::DeleteTopicsRequest>()) {
        for (const std::string& name : asked->topic_names) all.push_back({kDeleteTopic, name});
        for (const auto& each : asked->topics)
            all.push_back({kDeleteTopic, topics.of(each.name.value_or(""), each.topic_id)});
    }
    if (const auto asked = frame.as<model::wire::CreateTopicsRequest>();
        asked && !asked->validate_only) {
        for (const auto& each : asked->topics) replace_all(kTopicResource, each.name, each.configs);
    }
    if (const auto asked = frame.as<model::wire::AlterConfigsRequest>();
        asked && !asked->validate_only) {
        for (const auto& each : asked->resources)
            replace_all(each.resource_type, each.resource_name, each.configs);
    }
    if (const auto asked = frame.as<model::wire::IncrementalAlterConfigsRequest>();
        asked && !asked->validate_only) {
        for (const auto& each : asked->resources) {
            for (const auto& change : each.configs)
                set(each.resource_type, each.resource_name, change.name, value_after(change));
        }
    }
    return all;
}

}  // namespace assize::scenarios::serve
