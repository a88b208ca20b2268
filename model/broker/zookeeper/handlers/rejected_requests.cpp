#include "model/broker/zookeeper/handlers/admin_requests.h"
#include "model/broker/zookeeper/services.h"
#include "model/metadata/rejected_responses.h"
#include "model/wire/messages/consumer_group_describe.h"
#include "model/wire/messages/consumer_group_heartbeat.h"
#include "model/wire/messages/update_features.h"

namespace assize::model::broker {

namespace {

using wire::ErrorCode;

template <class Request>
typename Request::Response reject_version(sim::Fiber&, BrokerServices&, const rpc::RequestContext&,
                                          const Request& request) {
    return metadata::rejected(request,
                              {ErrorCode::kUnsupportedVersion, "The request needs KRaft."});
}

template <class Request>
RequestRow<BrokerServices> unsupported_row(std::int16_t max) {
    return row<BrokerServices, Request, &reject_version<Request>>(0, max);
}

wire::ConsumerGroupDescribeResponse reject_groups(
    sim::Fiber&, BrokerServices&, const rpc::RequestContext&,
    const wire::ConsumerGroupDescribeRequest& request) {
    wire::ConsumerGroupDescribeResponse response;
    for (const std::string& id : request.group_ids) {
        auto& group = response.groups.emplace_back();
        group.error_code = ErrorCode::kUnsupportedVersion;
        group.group_id = id;
    }
    return response;
}

wire::UpdateFeaturesResponse reject_features(sim::Fiber&, BrokerServices& broker,
                                             const rpc::RequestContext&,
                                             const wire::UpdateFeaturesRequest& request) {
    wire::UpdateFeaturesResponse response;
    if (!broker.zookeeper->controller.is_active()) {
        response.error_code = ErrorCode::kNotController;
        return response;
    }
    for (const auto& update : request.feature_updates) {
        response.results.push_back({.feature = update.feature,
                                    .error_code = ErrorCode::kInvalidRequest,
                                    .error_message = "The feature is not supported."});
    }
    return response;
}

// Kafka accepts envelopes only during a migration to KRaft.
rpc::HandlerResult reject_envelope(sim::Fiber&, BrokerServices&, const rpc::RequestContext&,
                                   wire::Reader&) {
    return rpc::HandlerResult::close(RejectionReason::kUnsupportedVersion);
}

}  // namespace

RequestTable<BrokerServices> zookeeper_rejected_requests() {
    return {
        unsupported_row<wire::ConsumerGroupHeartbeatRequest>(0),
        row<BrokerServices, wire::ConsumerGroupDescribeRequest, &reject_groups>(0, 0),
        row<BrokerServices, wire::UpdateFeaturesRequest, &reject_features>(0, 1),
        {{wire::ApiKey::kEnvelope, 0, 0}, &reject_envelope},
        unsupported_row<wire::AlterClientQuotasRequest>(1),
        unsupported_row<wire::AlterUserScramCredentialsRequest>(0),
    };
}

}  // namespace assize::model::broker
