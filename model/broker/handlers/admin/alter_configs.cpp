
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <vector>

#include "model/broker/handlers/admin/handlers.h"
#include "model/broker/handlers/forwarding.h"
#include "model/config/dynamic_settings.h"
#include "model/metadata/image.h"
#include "model/wire/error_code.h"

namespace assize::model::broker {

namespace {

using config::Operation;
using metadata::ConfigResourceType;
using wire::ErrorCode;

/// The result for one resource.
struct Outcome {
    ErrorCode code = ErrorCode::kNone;
    std::string message = {};
};

Outcome invalid_request(std::string message) {
    return {ErrorCode::kInvalidRequest, std::move(message)};
}

template <class Request>
constexpr bool kIsIncremental = std::is_same_v<Request, wire::IncrementalAlterConfigsRequest>;

/// Checks one resource of either request.
template <class Request>
class ResourceCheck {
public:
    using Resource = typename Request::Resource;

    ResourceCheck(const BrokerServices& broker, const Rights& rights, const Resource& resource)
        : broker_(broker), rights_(rights), resource_(resource) {}

    /// Returns none if the controller has to decide.
    std::optional<Outcome> outcome() const {
        if (auto wrong = check_keys()) return wrong;
        switch (ConfigResourceType(resource_.resource_type)) {
            case ConfigResourceType::kTopic:
            case ConfigResourceType::kClientMetrics:
            case ConfigResourceType::kGroup: return std::nullopt;
            case ConfigResourceType::kBroker: return check_broker();
            case ConfigResourceType::kBrokerLogger:
                if (kIsIncremental<Request>) return check_logger();
        }
        return invalid_request(fmt::format("Unknown resource type {}", resource_.resource_type));
    }

private:
    static bool is_deletion(const typename Resource::Config& change) {
        if constexpr (kIsIncremental<Request>) {
            return config::operation_of(change.config_operation) == Operation::kDelete;
        }
        return false;
    }

    std::optional<Outcome> check_keys() const {
        std::set<std::string> names;
        for (const auto& change : resource_.configs) {
            if (!names.insert(change.name).second) {
                return invalid_request("Error due to duplicate config keys");
            }
        }
        for (const auto& change : resource_.configs) {
            if (change.value || is_deletion(change)) continue;
            return invalid_request(fmt::format("Null value not supported for : {}", change.name));
        }
        return std::nullopt;
    }

    std::optional<Outcome> check_broker() const {
        const std::string& name = resource_.resource_name;
        if (!name.empty()) {
            if (auto error = check_is_self(broker_, name)) return invalid_request(*error);
        }
        config::Settings after;
        if constexpr (kIsIncremental<Request>) {
            after = broker_.image().configs_of({ConfigResourceType::kBroker, name});
        }
        for (const auto& change : resource_.configs) {
            if (auto wrong = apply_to(after, change)) return wrong;
        }
        const auto whose = name.empty() ? config::Brokers::kAll : config::Brokers::kOne;
        const auto obstacle = find_config_error(after, whose, broker_.config,
                                                broker_settings(broker_.image(), broker_.config));
        return obstacle ? std::optional(invalid_request(*obstacle)) : std::nullopt;
    }

    std::optional<Outcome> apply_to(config::Settings& settings,
                                    const typename Resource::Config& change) const {
        std::optional<Operation> operation = Operation::kSet;
        if constexpr (kIsIncremental<Request>) {
            operation = config::operation_of(change.config_operation);
            if (!operation) {
                return invalid_request(
                    fmt::format("Unknown operations type {}", change.config_operation));
            }
        }
        if (apply(config::Scope::kBroker, *operation, change.name, change.value.value_or(""),
                  settings)) {
            return std::nullopt;
        }
        return Outcome{
            ErrorCode::kInvalidConfig,
            fmt::format("Config value append is not allowed for config key: {}", change.name)};
    }

    std::optional<Outcome> check_logger() const {
        if (!rights_.allows_on_cluster(AclOperation::kAlterConfigs)) {
            return Outcome{ErrorCode::kClusterAuthorizationFailed, "Cluster authorization failed."};
        }
        if (auto error = check_is_self(broker_, resource_.resource_name)) {
            return invalid_request(*error);
        }
        if constexpr (kIsIncremental<Request>) {
            for (const auto& change : resource_.configs) {
                if (auto wrong = check_level(change)) return wrong;
            }
        }
        return Outcome{};
    }

    /// Source: ConfigAdminManager.validateLogLevelConfigs.
    static std::optional<Outcome> check_level(const typename Resource::Config& change) {
        constexpr std::array<std::string_view, 6> kLevels{"FATAL", "ERROR", "WARN",
                                                          "INFO",  "DEBUG", "TRACE"};
        const auto operation = config::operation_of(change.config_operation);
        if (operation != Operation::kSet && operation != Operation::kDelete) {
            return invalid_request("Levels of loggers can only be set or deleted");
        }
        if (!std::ranges::binary_search(Loggers::names(), change.name)) {
            return Outcome{ErrorCode::kInvalidConfig,
                           fmt::format("Logger {} does not exist!", change.name)};
        }
        if (operation == Operation::kDelete) {
            if (change.name != kRootLogger) return std::nullopt;
            return invalid_request("Removing the log level of the root logger is not allowed");
        }
        if (sim::contains(kLevels, *change.value)) return std::nullopt;
        return Outcome{ErrorCode::kInvalidConfig,
                       fmt::format("{} is no level of a logger", *change.value)};
    }

    const BrokerServices& broker_;
    const Rights& rights_;
    const Resource& resource_;
};

/// Returns an outcome for each resource, or none for those that the controller has to decide.
template <class Request>
std::vector<std::optional<Outcome>> check_resources(const BrokerServices& broker,
                                                    const Rights& rights, const Request& request) {
    std::vector<std::optional<Outcome>> outcomes;
    for (const auto& resource : request.resources) {
        const auto is_same = [&](const auto& other) {
            return other.resource_type == resource.resource_type &&
                   other.resource_name == resource.resource_name;
        };
        outcomes.push_back(std::ranges::count_if(request.resources, is_same) > 1
                               ? invalid_request("Each resource must appear at most once.")
                               : ResourceCheck<Request>(broker, rights, resource).outcome());
    }
    return outcomes;
}

/// Requires: the resource is valid.
void alter_loggers(Loggers& loggers, const wire::IncrementalAlterConfigsRequest::Resource& asked) {
    if (ConfigResourceType(asked.resource_type) != ConfigResourceType::kBrokerLogger) return;
    for (const auto& change : asked.configs) {
        if (config::operation_of(change.config_operation) == Operation::kSet) {
            loggers.set(change.name, *change.value);
        } else {
            loggers.unset(change.name);
        }
    }
}

}  // namespace

template <class Request>
typename Request::Response check_and_alter(sim::Fiber& fiber, BrokerServices& broker,
                                           const rpc::RequestContext& context,
                                           const Request& request, AlterResources<Request> decide) {
    const auto outcomes = check_resources(broker, broker.rights(context), request);
    Request left = request;
    left.resources.clear();
    for (std::size_t i = 0; i < outcomes.size(); ++i) {
        if (!outcomes[i]) left.resources.push_back(request.resources[i]);
    }
    typename Request::Response response;
    if (!left.resources.empty()) response = decide(fiber, broker, context, left);
    for (std::size_t i = 0; i < outcomes.size(); ++i) {
        if (!outcomes[i]) continue;
        if constexpr (kIsIncremental<Request>) {
            const bool applies = outcomes[i]->code == ErrorCode::kNone && !request.validate_only;
            if (applies) alter_loggers(broker.loggers, request.resources[i]);
        }
        auto& reply = response.responses.emplace_back();
        reply.error_code = outcomes[i]->code;
        reply.error_message = std::nullopt;
        if (!outcomes[i]->message.empty()) reply.error_message = outcomes[i]->message;
        reply.resource_type = request.resources[i].resource_type;
        reply.resource_name = request.resources[i].resource_name;
    }
    return response;
}

template wire::AlterConfigsResponse check_and_alter(sim::Fiber&, BrokerServices&,
                                                    const rpc::RequestContext&,
                                                    const wire::AlterConfigsRequest&,
                                                    AlterResources<wire::AlterConfigsRequest>);
template wire::IncrementalAlterConfigsResponse check_and_alter(
    sim::Fiber&, BrokerServices&, const rpc::RequestContext&,
    const wire::IncrementalAlterConfigsRequest&,
    AlterResources<wire::IncrementalAlterConfigsRequest>);

wire::IncrementalAlterConfigsResponse on_incremental_alter_configs(
    sim::Fiber& fiber, BrokerServices& broker, const rpc::RequestContext& context,
    const wire::IncrementalAlterConfigsRequest& request) {
    return check_and_alter(fiber, broker, context, request,
                           &forward_decoded<wire::IncrementalAlterConfigsRequest>);
}

wire::AlterConfigsResponse on_alter_configs(sim::Fiber& fiber, BrokerServices& broker,
                                            const rpc::RequestContext& context,
                                            const wire::AlterConfigsRequest& request) {
    return check_and_alter(fiber, broker, context, request,
                           &forward_decoded<wire::AlterConfigsRequest>);
}

}  // namespace assize::model::broker
