#include "scenarios/serve/recorder/missing_features.h"

#include <array>
#include <string_view>

#include "model/wire/messages/alter_configs.h"
#include "model/wire/messages/create_topics.h"
#include "model/wire/messages/incremental_alter_configs.h"
#include "sim/containers.h"

namespace assize::scenarios::serve {

namespace {

/// The topic settings that Kafka 4.0 has removed.
constexpr std::array<std::string_view, 3> kRemovedTopicKeys{"message.downconversion.enable",
                                                            "message.format.version",
                                                            "message.timestamp.difference.max.ms"};

/// `resources` is the request's list of topics or other resources with settings.
template <class Request, class List>
std::optional<std::string> removed_key_in(const real::RequestFrame& frame,
                                          List Request::* resources) {
    const auto request = frame.as<Request>();
    if (!request) return std::nullopt;
    for (const auto& resource : (*request).*resources) {
        for (const auto& config : resource.configs) {
            if (sim::contains(kRemovedTopicKeys, config.name)) return "the setting " + config.name;
        }
    }
    return std::nullopt;
}

}  // namespace

std::optional<std::string> feature_missing_in_model(model::config::Release release,
                                                    const real::RequestFrame& frame) {
    using enum model::wire::ApiKey;
    if (frame.header()->api_key == kAlterReplicaLogDirs) return "moves between log directories";
    if (release != model::config::Release::k3_9) return std::nullopt;
    switch (frame.header()->api_key) {
        case kAlterClientQuotas: return "client quotas";
        case kAlterUserScramCredentials: return "SCRAM credentials";
        case kCreateTopics: return removed_key_in(frame, &model::wire::CreateTopicsRequest::topics);
        case kAlterConfigs:
            return removed_key_in(frame, &model::wire::AlterConfigsRequest::resources);
        case kIncrementalAlterConfigs:
            return removed_key_in(frame, &model::wire::IncrementalAlterConfigsRequest::resources);
        default: return std::nullopt;
    }
}

}  // namespace assize::scenarios::serve
