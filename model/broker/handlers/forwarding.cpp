#include "model/broker/handlers/forwarding.h"

#include <vector>

#include "model/wire/messages/add_raft_voter.h"
#include "model/wire/messages/alter_client_quotas.h"
#include "model/wire/messages/alter_partition_reassignments.h"
#include "model/wire/messages/alter_user_scram_credentials.h"
#include "model/wire/messages/create_partitions.h"
#include "model/wire/messages/create_topics.h"
#include "model/wire/messages/delete_topics.h"
#include "model/wire/messages/describe_quorum.h"
#include "model/wire/messages/elect_leaders.h"
#include "model/wire/messages/list_partition_reassignments.h"
#include "model/wire/messages/remove_raft_voter.h"
#include "model/wire/messages/unregister_broker.h"
#include "model/wire/messages/unregister_controller.h"
#include "model/wire/messages/update_features.h"

namespace assize::model::broker {

namespace {

std::vector<std::byte> response_frame(const rpc::RequestContext& context, const wire::Bytes& body) {
    const wire::ResponseHeader header{context.header.correlation_id};
    const wire::ApiKey key = context.header.api_key;
    const std::int16_t version = context.header.api_version;
    const std::size_t size = wire::encoded_size(header, key, version) + body.size();
    wire::Writer writer(wire::kFramePrefixSize + size);
    wire::encode_frame_prefix(size, writer);
    wire::encode(header, key, version, writer);
    writer.raw(body.span());
    return writer.take();
}

template <class Request>
rpc::HandlerResult forward(sim::Fiber& fiber, BrokerServices& broker,
                           const rpc::RequestContext& context, wire::Reader& reader) {
    const wire::Bytes body = reader.rest();
    const auto request = read_request<Request>(context, reader);
    if (!request) return rpc::HandlerResult::close(request.error());
    const auto reply =
        broker.controllers.forward(fiber, context.header.api_key, context.header.api_version, body,
                                   requester_of(context), fiber.after(kForwardTimeout));
    if (!reply) return rpc::HandlerResult::with(context, timed_out_response(*request));
    const auto response =
        wire::decode_whole<typename Request::Response>(*reply, context.header.api_version);
    rpc::HandlerResult result(response_frame(context, *reply),
                              response ? first_error(*response) : wire::ErrorCode::kNone);
    if (response) result.mute_as(*response);
    return result;
}

template <class Request>
RequestRow<BrokerServices> forwarded(std::int16_t min, std::int16_t max) {
    return {{Request::kApiKey, min, max}, &forward<Request>};
}

}  // namespace

RequestTable<BrokerServices> forwarded_requests() {
    return {
        forwarded<wire::CreateTopicsRequest>(2, 7),
        forwarded<wire::DeleteTopicsRequest>(1, 6),
        forwarded<wire::CreatePartitionsRequest>(0, 3),
        forwarded<wire::ElectLeadersRequest>(0, 2),
        forwarded<wire::UpdateFeaturesRequest>(0, 2),
        forwarded<wire::AlterPartitionReassignmentsRequest>(0, 1),
        forwarded<wire::ListPartitionReassignmentsRequest>(0, 0),
        forwarded<wire::DescribeQuorumRequest>(0, 2),
        forwarded<wire::AlterClientQuotasRequest>(0, 1),
        forwarded<wire::AlterUserScramCredentialsRequest>(0, 0),
        forwarded<wire::UnregisterBrokerRequest>(0, 0),
        forwarded<wire::UnregisterControllerRequest>(0, 0),
        forwarded<wire::AddRaftVoterRequest>(0, 1),
        forwarded<wire::RemoveRaftVoterRequest>(0, 0),
    };
}

}  // namespace assize::model::broker
