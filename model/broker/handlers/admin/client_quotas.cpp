#include "model/broker/handlers/admin/handlers.h"

#include <algorithm>
#include <cstdint>
#include <set>
#include <string_view>

#include "model/metadata/image.h"
#include "model/wire/error_code.h"

namespace assize::model::broker {

namespace {

using wire::ErrorCode;
using Component = wire::DescribeClientQuotasRequest::Component;

/// Match type of a filter component for the name of an entity.
enum class MatchType : std::int8_t { kExact = 0, kDefault = 1, kAnyName = 2 };

ErrorCode check(const wire::DescribeClientQuotasRequest& request) {
    std::set<std::string_view> types;
    for (const Component& component : request.components) {
        const std::string_view type = component.entity_type;
        if (type.empty() || !types.insert(type).second) return ErrorCode::kInvalidRequest;
        if (type != "user" && type != "client-id" && type != "ip") {
            return ErrorCode::kUnsupportedVersion;
        }
        const bool is_exact = component.match_type == static_cast<std::int8_t>(MatchType::kExact);
        const bool is_known = component.match_type >= 0 && component.match_type <= 2;
        if (!is_known || component.match.has_value() != is_exact) return ErrorCode::kInvalidRequest;
    }
    const bool combines_ip = types.contains("ip") && types.size() > 1;
    return combines_ip ? ErrorCode::kInvalidRequest : ErrorCode::kNone;
}

bool matches(const metadata::QuotaEntity& entity,
             const wire::DescribeClientQuotasRequest& request) {
    if (request.strict && entity.size() != request.components.size()) return false;
    return std::ranges::all_of(request.components, [&](const Component& component) {
        const auto* named = sim::lookup(entity, component.entity_type);
        if (!named) return false;
        return MatchType(component.match_type) == MatchType::kAnyName || *named == component.match;
    });
}

}  // namespace

wire::DescribeClientQuotasResponse on_describe_client_quotas(
    sim::Fiber&, BrokerServices& broker, const rpc::RequestContext&,
    const wire::DescribeClientQuotasRequest& request) {
    wire::DescribeClientQuotasResponse response{.error_code = check(request),
                                                .error_message = std::nullopt};
    if (response.error_code != ErrorCode::kNone) {
        response.error_message = "The filter has an entity type or a match that is not valid.";
        response.entries.reset();
        return response;
    }
    for (const auto& [entity, quotas] : *broker.image().client_quotas) {
        if (!matches(entity, request)) continue;
        auto& entry = response.entries->emplace_back();
        for (const auto& [type, name] : entity) entry.entity.push_back({type, name});
        for (const auto& [key, value] : quotas) entry.values.push_back({key, value});
    }
    return response;
}

}  // namespace assize::model::broker
