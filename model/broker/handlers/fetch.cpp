#include "model/broker/handlers/fetch.h"

#include "model/broker/handlers/fetch_response.h"
#include "model/broker/handlers/leader_hint.h"
#include "model/wire/error_code.h"

namespace assize::model::broker {

namespace {

constexpr std::int16_t kFirstWithEndpoints = 16;

// Clients whose version supports such hints identify topics by id.
void hint_at_leaders(const metadata::MetadataImage& image, std::string_view listener,
                     wire::FetchResponse& response) {
    for (auto& topic : response.responses) {
        for (auto& partition : topic.partitions) {
            if (partition.error_code != wire::ErrorCode::kNotLeaderOrFollower &&
                partition.error_code != wire::ErrorCode::kFencedLeaderEpoch) {
                continue;
            }
            const auto* state = image.topics.find(topic.topic_id, partition.partition_index);
            if (!state) continue;
            hint_at_leader(image, listener, *state, partition.current_leader,
                           response.node_endpoints);
        }
    }
}

}  // namespace

wire::FetchResponse on_fetch(sim::Fiber& fiber, BrokerServices& broker,
                             const rpc::RequestContext& context,
                             const wire::FetchRequest& request) {
    const std::int16_t version = context.header.api_version;
    wire::FetchResponse response =
        handle_fetch(fiber, broker.replicas, broker.fetch_sessions, request, version);
    if (version >= kFirstWithEndpoints) hint_at_leaders(broker.image(), context.listener, response);
    return response;
}

}  // namespace assize::model::broker
