#include "tests/model/client/fake_coordinator.h"

#include "model/wire/messages/find_coordinator.h"
#include "model/wire/messages/offset_commit.h"
#include "model/wire/messages/offset_fetch.h"

namespace assize::model::client {

FakeCoordinator::FakeCoordinator(FakeCluster& cluster) : cluster_(cluster) {
    cluster.groups = [this](sim::Fiber& fiber, const rpc::RequestContext& context,
                            wire::Reader& body) { return respond(fiber, context, body); };
}

rpc::HandlerResult FakeCoordinator::respond(sim::Fiber& fiber, const rpc::RequestContext& context,
                                            wire::Reader& body) {
    if (context.header.api_key == wire::ApiKey::kOffsetCommit) {
        return on_commit(fiber, context, body);
    }
    if (context.header.api_key == wire::ApiKey::kOffsetFetch) return on_fetch(context, body);
    lookups += 1;
    wire::FindCoordinatorResponse response;
    response.coordinators.push_back({.key = "readers",
                                     .node_id = 1,
                                     .host = cluster_.broker(1).host().name(),
                                     .port = rpc::kBrokerPort.value()});
    return rpc::HandlerResult::with(context, response);
}

rpc::HandlerResult FakeCoordinator::on_commit(sim::Fiber& fiber, const rpc::RequestContext& context,
                                              wire::Reader& body) {
    const auto request = *wire::decode<wire::OffsetCommitRequest>(body, context.header.api_version);
    Commit script;
    if (!commit_script.empty()) {
        script = commit_script.front();
        commit_script.pop_front();
    }
    committed.push_back(request.topics.front().partitions.front().committed_offset);
    fiber.sleep(script.delay);
    wire::OffsetCommitResponse response;
    for (const auto& topic : request.topics) {
        auto& reported = response.topics.emplace_back();
        reported.name = topic.name;
        for (const auto& partition : topic.partitions) {
            reported.partitions.push_back({partition.partition_index, script.error});
            if (script.error != wire::ErrorCode::kNone) continue;
            offsets[{topic.name, partition.partition_index}] = partition.committed_offset;
        }
    }
    if (script.close) return rpc::HandlerResult::close(RejectionReason::kFailedWithoutAnswer);
    return rpc::HandlerResult::with(context, response);
}

rpc::HandlerResult FakeCoordinator::on_fetch(const rpc::RequestContext& context,
                                             wire::Reader& body) const {
    const auto request = *wire::decode<wire::OffsetFetchRequest>(body, context.header.api_version);
    wire::OffsetFetchResponse response;
    auto& group = response.groups.emplace_back();
    group.group_id = request.groups.front().group_id;
    for (const auto& topic : *request.groups.front().topics) {
        auto& reported = group.topics.emplace_back();
        reported.name = topic.name;
        for (const std::int32_t index : topic.partition_indexes) {
            const auto known = offsets.find({topic.name, index});
            reported.partitions.push_back(
                {.partition_index = index,
                 .committed_offset = known == offsets.end() ? -1 : known->second});
        }
    }
    return rpc::HandlerResult::with(context, response);
}

}  // namespace assize::model::client
