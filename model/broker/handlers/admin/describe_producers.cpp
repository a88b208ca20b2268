#include "model/broker/handlers/admin/handlers.h"

#include <cstdint>
#include <string>

#include "model/broker/request_needs.h"
#include "model/log/partition_log.h"
#include "model/metadata/topic_name.h"
#include "model/wire/error_code.h"

namespace assize::model::broker {

namespace {

using wire::ErrorCode;
using Described = wire::DescribeProducersResponse::Topic::Partition;

Described::ActiveProducer describe(ProducerId id, const log::ProducerState& state) {
    Described::ActiveProducer producer;
    producer.producer_id = id.value();
    producer.producer_epoch = state.epoch.value();
    if (!state.batches.empty()) {
        producer.last_sequence = state.batches.back().last_sequence.value();
    }
    producer.last_timestamp = state.last_timestamp_ms;
    producer.coordinator_epoch = state.coordinator_epoch.value_or(-1);
    producer.current_txn_start_offset = or_minus_one(state.txn_first_offset);
    return producer;
}

Described describe(const BrokerServices& broker, const std::string& topic, std::int32_t index,
                   ErrorCode denial) {
    Described described;
    described.partition_index = index;
    if (!metadata::is_valid_topic_name(topic)) {
        described.error_code = ErrorCode::kInvalidTopicException;
        described.error_message = "No topic can have such a name.";
        return described;
    }
    const auto partition = broker.replicas.find(topic, index);
    if (denial != ErrorCode::kNone) {
        described.error_code = denial;
    } else if (!partition) {
        described.error_code = partition.error();
    } else if (!(*partition)->log()) {
        described.error_code = ErrorCode::kNotLeaderOrFollower;
    } else {
        for (const auto& [id, state] : (*partition)->log()->producer_states().producers()) {
            described.active_producers.push_back(describe(id, state));
        }
    }
    return described;
}

}  // namespace

wire::DescribeProducersResponse on_describe_producers(
    sim::Fiber&, BrokerServices& broker, const rpc::RequestContext& context,
    const wire::DescribeProducersRequest& request) {
    wire::DescribeProducersResponse response;
    for (const auto& asked : request.topics) {
        auto& topic = response.topics.emplace_back();
        topic.name = asked.name;
        const ErrorCode denial = denial_of(broker.rights(context), AclOperation::kRead,
                                           ResourceType::kTopic, asked.name);
        for (const std::int32_t index : asked.partition_indexes) {
            topic.partitions.push_back(describe(broker, asked.name, index, denial));
        }
    }
    return response;
}

}  // namespace assize::model::broker
