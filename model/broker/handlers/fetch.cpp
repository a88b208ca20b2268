#include "model/broker/handlers/handlers.h"

#include <algorithm>
#include <string_view>

#include "model/broker/handlers/fetch_response.h"
#include "model/broker/handlers/partition_status.h"
#include "model/events/security.h"
#include "model/wire/batch_range.h"
#include "model/wire/error_code.h"
#include "sim/process.h"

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

void emit_returned(const sim::Incarnation& incarnation, const metadata::MetadataImage& image,
                   const rpc::RequestContext& context, const wire::FetchResponse& response) {
    for (const auto& topic : response.responses) {
        const bool has_records = std::ranges::any_of(topic.partitions, [](const auto& partition) {
            return partition.records && !partition.records->empty();
        });
        if (!has_records) continue;
        const metadata::TopicImage* known = image.topics.find(topic.topic_id);
        const std::string_view name = known ? known->name : topic.topic;
        if (name.empty()) continue;  // The topic was deleted during the fetch.
        incarnation.emit(RecordsReturned{context.peer.host, context.peer.port, name},
                         {.changed = sim::Changed::kNo, .message = context.message});
    }
}

Charge charge_for(const wire::FetchResponse& response, std::int16_t version) {
    Charge charge{Charge::Kind::kFetch,
                  static_cast<std::int64_t>(wire::encoded_size(response, version))};
    for (const auto& topic : response.responses) {
        for (const auto& partition : topic.partitions) {
            if (!partition.records) continue;
            auto rest = partition.records->span();
            for (auto batch = wire::first_entry(rest); batch && *batch;
                 batch = wire::first_entry(rest)) {
                rest = rest.subspan((*batch)->bytes.size());
                charge.batches += 1;
            }
        }
    }
    return charge;
}

std::optional<FetchQuota> quota_of(sim::Fiber& fiber, BrokerServices& broker,
                                   const rpc::RequestContext& context) {
    if (!broker.quotas.is_enabled(broker.image())) return std::nullopt;
    return FetchQuota{broker.quotas.fetch_bytes_max(broker.image(), context),
                      [&](const wire::FetchResponse& response) {
                          return broker.quotas.charge(
                              fiber, broker.image(), context,
                              charge_for(response, context.header.api_version));
                      }};
}

}  // namespace

wire::FetchResponse on_fetch(sim::Fiber& fiber, BrokerServices& broker,
                             const rpc::RequestContext& context,
                             const wire::FetchRequest& request) {
    const std::int16_t version = context.header.api_version;
    const std::optional<FetchQuota> quota = quota_of(fiber, broker, context);
    const Rights rights = broker.rights(context);
    wire::FetchResponse response =
        handle_fetch(fiber, broker.replicas, broker.fetch_sessions, request, version,
                     rights.are_checked() ? &rights : nullptr, quota ? &*quota : nullptr);
    if (rights.are_checked()) emit_returned(fiber.incarnation(), broker.image(), context, response);
    if (version >= kFirstWithEndpoints) hint_at_leaders(broker.image(), context.listener, response);
    return response;
}

}  // namespace assize::model::broker
