#include "scenarios/kafka/traffic/contents.h"

#include "model/metadata/topic_name.h"
#include "model/wire/messages/add_offsets_to_txn.h"
#include "model/wire/messages/add_partitions_to_txn.h"
#include "model/wire/messages/consumer_group_heartbeat.h"
#include "model/wire/messages/end_txn.h"
#include "model/wire/messages/find_coordinator.h"
#include "model/wire/messages/heartbeat.h"
#include "model/wire/messages/init_producer_id.h"
#include "model/wire/messages/join_group.h"
#include "model/wire/messages/leave_group.h"
#include "model/wire/messages/offset_commit.h"
#include "model/wire/messages/txn_offset_commit.h"
#include "model/wire/record_batch.h"

namespace assize::scenarios::real {

namespace {

namespace wire = model::wire;
using checkers::app::ClientRequest;

void add_group_fields(const RequestFrame& frame, ClientRequest& content) {
    using enum ClientRequest::Wish;
    frame.visit<wire::JoinGroupRequest, wire::HeartbeatRequest, wire::ConsumerGroupHeartbeatRequest,
                wire::OffsetCommitRequest>([&](const auto& request) {
        content.group = request.group_id;
        content.member = request.member_id;
        if constexpr (requires { request.protocols; }) {
            content.wish = kJoin;
        } else if constexpr (requires { request.member_epoch; }) {
            content.wish = request.member_epoch < 0 ? kLeave : kJoin;
        }
    });
    if (const auto leave = frame.as<wire::LeaveGroupRequest>()) {
        content.group = leave->group_id;
        content.wish = kLeave;
    }
}

void add_needed_topics(const RequestFrame& frame, ClientRequest& content) {
    if (const auto find = frame.as<wire::FindCoordinatorRequest>()) {
        content.needed_topics.emplace_back(find->key_type == 0
                                               ? model::metadata::kOffsetsTopic
                                               : model::metadata::kTransactionsTopic);
    } else if (const auto metadata = frame.as<wire::MetadataRequest>()) {
        content.needs_all_topics = !metadata->topics || frame.header()->api_version == 0;
        if (!metadata->topics) return;
        for (const auto& topic : *metadata->topics) {
            if (topic.name && !topic.name->empty()) content.needed_topics.push_back(*topic.name);
        }
    }
}

void add_transaction_fields(const RequestFrame& frame, ClientRequest& content) {
    if (const auto init = frame.as<wire::InitProducerIdRequest>()) {
        content.transactional_id = init->transactional_id.value_or("");
    } else if (const auto partitions = frame.as<wire::AddPartitionsToTxnRequest>()) {
        content.transactional_id = partitions->v3_and_below_transactional_id;
    } else if (const auto offsets = frame.as<wire::AddOffsetsToTxnRequest>()) {
        content.transactional_id = offsets->transactional_id;
    } else if (const auto commit = frame.as<wire::TxnOffsetCommitRequest>()) {
        content.transactional_id = commit->transactional_id;
        content.group = commit->group_id;
    } else if (const auto end = frame.as<wire::EndTxnRequest>()) {
        content.transactional_id = end->transactional_id;
        if (end->committed) content.commits = end->producer_epoch;
    }
}

}  // namespace

void TopicNames::add(const wire::MetadataResponse& response) {
    for (const auto& topic : response.topics) {
        if (topic.name && !topic.name->empty()) add(to_string(topic.topic_id), *topic.name);
    }
}

checkers::app::RequestApi api_of(const wire::RequestHeader& header) {
    return {static_cast<std::int16_t>(header.api_key), to_string(header.api_key)};
}

checkers::app::ResponseError response_error(wire::ErrorCode code) {
    if (!is_error(code)) return {};
    return {to_string(code), is_retriable(code)};
}

ClientRequest content_of(const RequestFrame& frame) {
    ClientRequest content{api_of(*frame.header())};
    add_group_fields(frame, content);
    add_needed_topics(frame, content);
    add_transaction_fields(frame, content);
    return content;
}

std::vector<PartitionBatch> batches_in(const wire::ProduceRequest& request,
                                       const TopicNames& topics) {
    std::vector<PartitionBatch> batches;
    for (const auto& topic : request.topic_data) {
        const std::string name = topics.of(topic.name, topic.topic_id);
        if (!model::metadata::is_valid_topic_name(name)) continue;
        for (const auto& data : topic.partition_data) {
            if (!data.records || data.index < 0) continue;
            const auto batch = wire::first_batch(data.records->span());
            if (!batch || batch->is_control() || !check_crc(*batch)) continue;
            batches.push_back({{name, data.index}, *batch});
        }
    }
    return batches;
}

model::ProducerBatchSent with_stamp_of(const wire::RecordBatchView& batch,
                                       model::ProducerBatchSent event) {
    event.bytes = static_cast<std::uint32_t>(batch.size_bytes());
    event.max_timestamp_ms = batch.max_timestamp_ms();
    if (const auto stamp = batch.producer(); stamp && stamp->base_sequence) {
        event.producer_id = stamp->id.value();
        event.producer_epoch = stamp->epoch.value();
        event.base_sequence = stamp->base_sequence->value();
    }
    return event;
}

std::optional<ProduceResults> produce_results_in(const ResponseFrame& frame,
                                                 const TopicNames& topics) {
    const auto response = frame.as<wire::ProduceResponse>();
    if (!response) return std::nullopt;
    ProduceResults results;
    for (const auto& topic : response->responses) {
        const std::string name = topics.of(topic.name, topic.topic_id);
        for (const auto& each : topic.partition_responses)
            results[{name, each.index}] = {each.error_code, each.base_offset};
    }
    return results;
}

}  // namespace assize::scenarios::real
