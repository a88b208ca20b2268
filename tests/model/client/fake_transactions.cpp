#include "tests/model/client/fake_transactions.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <utility>

#include "model/wire/messages/add_offsets_to_txn.h"
#include "model/wire/messages/add_partitions_to_txn.h"
#include "model/wire/messages/api_versions.h"
#include "model/wire/messages/end_txn.h"
#include "model/wire/messages/find_coordinator.h"
#include "model/wire/messages/init_producer_id.h"
#include "model/wire/messages/txn_offset_commit.h"

namespace assize::model::client {
namespace {

std::string note_of(const wire::InitProducerIdRequest& request) {
    return fmt::format("{}/{} timeout {}", request.producer_id, request.producer_epoch,
                       request.transaction_timeout_ms);
}

std::string note_of(const wire::AddPartitionsToTxnRequest& request) {
    std::string text =
        fmt::format("{}/{}", request.v3_and_below_producer_id, request.v3_and_below_producer_epoch);
    for (const auto& topic : request.v3_and_below_topics) {
        text += fmt::format(" {}-{}", topic.name, fmt::join(topic.partitions, ","));
    }
    return text;
}

std::string note_of(const wire::AddOffsetsToTxnRequest& request) {
    return fmt::format("{}/{} group {}", request.producer_id, request.producer_epoch,
                       request.group_id);
}

std::string note_of(const wire::TxnOffsetCommitRequest& request) {
    std::string text = fmt::format("{}/{} group {} member {} of generation {}", request.producer_id,
                                   request.producer_epoch, request.group_id, request.member_id,
                                   request.generation_id_or_member_epoch);
    for (const auto& topic : request.topics) {
        const std::string name = topic.name.empty() ? to_string(topic.topic_id) : topic.name;
        for (const auto& partition : topic.partitions) {
            text += fmt::format(" {}-{}@{}", name, partition.partition_index,
                                partition.committed_offset);
        }
    }
    return text;
}

std::string note_of(const wire::EndTxnRequest& request) {
    return fmt::format("{}/{} {}", request.producer_id, request.producer_epoch,
                       request.committed ? "commit" : "abort");
}

}  // namespace

FakeTransactions::FakeTransactions(FakeCluster& cluster) : cluster_(cluster) {
    cluster.transactions = [this](sim::Fiber& fiber, const rpc::RequestContext& context,
                                  wire::Reader& body) { return respond(fiber, context, body); };
}

// Records the request, and responds as the script specifies: `make` completes the response.
template <class Request, class Make>
rpc::HandlerResult FakeTransactions::reply(sim::Fiber& fiber, const rpc::RequestContext& context,
                                           wire::Reader& body, Make make) {
    const auto request = *wire::decode<Request>(body, context.header.api_version);
    const std::string_view name = Request::kName.substr(0, Request::kName.size() - 7);
    requests.push_back(
        fmt::format("{} v{} {}", name, context.header.api_version, note_of(request)));
    Script script;
    auto& scripted = scripts[Request::kApiKey];
    if (!scripted.empty()) {
        script = scripted.front();
        scripted.pop_front();
    }
    fiber.sleep(script.delay);
    typename Request::Response response;
    make(request, response, script.error);
    if (script.lose) return rpc::HandlerResult::close(RejectionReason::kFailedWithoutAnswer);
    return rpc::HandlerResult::with(context, response);
}

rpc::HandlerResult FakeTransactions::respond(sim::Fiber& fiber, const rpc::RequestContext& context,
                                             wire::Reader& body) {
    using wire::ErrorCode;
    switch (context.header.api_key) {
        case wire::ApiKey::kFindCoordinator: return on_find_coordinator(context, body);
        case wire::ApiKey::kApiVersions: return on_api_versions(context);
        case wire::ApiKey::kInitProducerId:
            return reply<wire::InitProducerIdRequest>(
                fiber, context, body, [&](const auto&, auto& response, ErrorCode error) {
                    response.error_code = error;
                    if (error != ErrorCode::kNone) return;
                    response.producer_id = 1;
                    response.producer_epoch = ++epoch_;
                });
        case wire::ApiKey::kAddPartitionsToTxn:
            return reply<wire::AddPartitionsToTxnRequest>(
                fiber, context, body, [&](const auto& request, auto& response, ErrorCode error) {
                    for (const auto& topic : request.v3_and_below_topics) {
                        auto& reported = response.results_by_topic_v3_and_below.emplace_back();
                        reported.name = topic.name;
                        for (const std::int32_t partition : topic.partitions) {
                            reported.results_by_partition.push_back({partition, error});
                        }
                    }
                });
        case wire::ApiKey::kAddOffsetsToTxn:
            return reply<wire::AddOffsetsToTxnRequest>(
                fiber, context, body,
                [](const auto&, auto& response, ErrorCode error) { response.error_code = error; });
        case wire::ApiKey::kTxnOffsetCommit:
            return reply<wire::TxnOffsetCommitRequest>(
                fiber, context, body, [&](const auto& request, auto& response, ErrorCode error) {
                    for (const auto& topic : request.topics) {
                        auto& reported = response.topics.emplace_back();
                        reported.name = topic.name;
                        reported.topic_id = topic.topic_id;
                        for (const auto& partition : topic.partitions) {
                            reported.partitions.push_back({partition.partition_index, error});
                        }
                    }
                });
        default:
            return reply<wire::EndTxnRequest>(
                fiber, context, body, [&](const auto& request, auto& response, ErrorCode error) {
                    response.error_code = error;
                    if (error != ErrorCode::kNone || context.header.api_version < 5) return;
                    epoch_ = static_cast<std::int16_t>(request.producer_epoch + 1);
                    response.producer_id = request.producer_id;
                    response.producer_epoch = epoch_;
                });
    }
}

rpc::HandlerResult FakeTransactions::on_find_coordinator(const rpc::RequestContext& context,
                                                         wire::Reader& body) const {
    const auto request =
        *wire::decode<wire::FindCoordinatorRequest>(body, context.header.api_version);
    wire::FindCoordinatorResponse response;
    response.coordinators.push_back({.key = request.coordinator_keys.front(),
                                     .node_id = 1,
                                     .host = cluster_.broker(1).host().name(),
                                     .port = rpc::kBrokerPort.value()});
    return rpc::HandlerResult::with(context, response);
}

rpc::HandlerResult FakeTransactions::on_api_versions(const rpc::RequestContext& context) const {
    wire::ApiVersionsResponse response;
    response.finalized_features_epoch = features_epoch;
    response.finalized_features.push_back({.name = "transaction.version",
                                           .max_version_level = transaction_version,
                                           .min_version_level = transaction_version});
    return rpc::HandlerResult::with(context, response);
}

}  // namespace assize::model::client
