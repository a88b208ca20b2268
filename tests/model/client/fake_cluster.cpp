#include "tests/model/client/fake_cluster.h"

#include <algorithm>
#include <utility>

#include "model/log/producer_rules.h"
#include "model/wire/messages/init_producer_id.h"
#include "model/wire/record_batch.h"
#include "sim/latency.h"

namespace assize::model::client {
namespace {

rpc::ApiVersionTable offered() {
    return rpc::ApiVersionTable({{wire::ApiKey::kProduce, 0, 13},
                                 {wire::ApiKey::kFetch, 4, 18},
                                 {wire::ApiKey::kListOffsets, 1, 5},
                                 {wire::ApiKey::kMetadata, 0, 13},
                                 {wire::ApiKey::kOffsetForLeaderEpoch, 2, 4},
                                 {wire::ApiKey::kFindCoordinator, 4, 4},
                                 {wire::ApiKey::kOffsetCommit, 9, 9},
                                 {wire::ApiKey::kOffsetFetch, 9, 9},
                                 {wire::ApiKey::kApiVersions, 0, 5},
                                 {wire::ApiKey::kInitProducerId, 0, 5},
                                 {wire::ApiKey::kAddPartitionsToTxn, 0, 3},
                                 {wire::ApiKey::kAddOffsetsToTxn, 0, 4},
                                 {wire::ApiKey::kEndTxn, 0, 5},
                                 {wire::ApiKey::kTxnOffsetCommit, 0, 6}});
}

bool is_about_transactions(wire::ApiKey key) {
    switch (key) {
        case wire::ApiKey::kFindCoordinator:
        case wire::ApiKey::kApiVersions:
        case wire::ApiKey::kInitProducerId:
        case wire::ApiKey::kAddPartitionsToTxn:
        case wire::ApiKey::kAddOffsetsToTxn:
        case wire::ApiKey::kTxnOffsetCommit:
        case wire::ApiKey::kEndTxn: return true;
        default: return false;
    }
}

/// Returns a response with one entry for each of the request's partitions.
template <class Response, class Topics, class Make>
void respond_to_each(Response& topics, const Topics& asked, Make make) {
    for (const auto& topic : asked) {
        auto& reported = topics.emplace_back();
        make(topic, reported);
    }
}

}  // namespace

FakeCluster::FakeCluster(std::int32_t brokers, std::uint64_t seed)
    : sim({.seed = seed,
           .link = {.latency = sim::LatencyDistribution::fixed(1_ms),
                    .bytes_per_second = 1'000'000'000'000}}),
      client_host(sim.add_host({.name = "clients"})) {
    for (std::int32_t id = 1; id <= brokers; ++id) {
        sim::Host& host = sim.add_host({.name = "host-" + std::to_string(id)});
        brokers_[id] = &host.start("broker-" + std::to_string(id), [this, id](sim::Fiber& fiber) {
            rpc::Server server(
                {.port = rpc::kBrokerPort, .apis = offered()},
                [this, id](sim::Fiber& task, const rpc::RequestContext& context,
                           wire::Reader& body) { return respond(task, id, context, body); });
            server.serve(fiber);
        });
    }
}

void FakeCluster::add_topic(const std::string& topic, std::int32_t partitions) {
    Topic& added = topics_[topic];
    added = Topic{.id = Uuid(1, ++topics_made_)};
    added.partitions.resize(static_cast<std::size_t>(partitions));
    for (std::size_t i = 0; i < added.partitions.size(); ++i) {
        added.partitions[i].leader = static_cast<std::int32_t>(i % brokers_.size()) + 1;
    }
}

const std::string* FakeCluster::name_of(const Uuid& id) const {
    for (const auto& [name, topic] : topics_) {
        if (topic.id == id) return &name;
    }
    return nullptr;
}

/// Adds the leader and its address to the response of a broker that is not the leader (KIP-951).
template <class Response, class PartitionResponse>
void FakeCluster::name_leader(const Partition& partition, Response& response,
                              PartitionResponse& reported) const {
    const auto leader = brokers_.find(partition.leader);
    if (leader == brokers_.end()) return;
    reported.current_leader.leader_id = partition.leader;
    reported.current_leader.leader_epoch = partition.leader_epoch;
    auto& endpoint = response.node_endpoints.emplace_back();
    endpoint.node_id = partition.leader;
    endpoint.host = leader->second->host().name();
    endpoint.port = rpc::kBrokerPort.value();
}

std::vector<std::string> FakeCluster::values(const std::string& topic, std::int32_t index) const {
    std::vector<std::string> values;
    const auto& partitions = topics_.at(topic).partitions;
    for (const Batch& batch : partitions.at(static_cast<std::size_t>(index)).log) {
        const auto records = wire::first_batch(batch.bytes.span())->records();
        for (const wire::Record& record : *records) {
            values.emplace_back(record.value ? record.value->text() : "<null>");
        }
    }
    return values;
}

void FakeCluster::append(const std::string& topic, std::int32_t index, const std::string& value,
                         sim::Duration timestamp) {
    wire::RecordBatchBuilder builder({});
    builder.append((sim::kWallEpoch + timestamp).since_origin() / 1_ms, std::nullopt,
                   wire::Bytes::copy_of(value).span());
    append_batch(partition(topic, index), wire::Bytes(builder.build()));
}

void FakeCluster::append_batch(Partition& partition, wire::Bytes bytes) {
    std::vector<std::byte> stamped(bytes.span().begin(), bytes.span().end());
    wire::set_base_offset(stamped, partition.end);
    wire::set_leader_epoch(stamped, LeaderEpoch(partition.leader_epoch));
    const auto batch = wire::first_batch(stamped);
    const Offset end = batch->next_offset();
    const std::int64_t timestamp_ms = batch->max_timestamp_ms();
    partition.log.push_back({wire::Bytes(std::move(stamped)), partition.end, end, timestamp_ms});
    partition.end = end;
}

rpc::HandlerResult FakeCluster::respond(sim::Fiber& fiber, std::int32_t broker,
                                        const rpc::RequestContext& context, wire::Reader& body) {
    const std::int16_t version = context.header.api_version;
    if (transactions && is_about_transactions(context.header.api_key)) {
        return transactions(fiber, context, body);
    }
    switch (context.header.api_key) {
        case wire::ApiKey::kInitProducerId:
            return rpc::HandlerResult::with(
                context, wire::InitProducerIdResponse{.producer_id = ++producer_ids});
        case wire::ApiKey::kMetadata:
            metadata_requests += 1;
            metadata_requested_at.push_back(sim.now());
            return rpc::HandlerResult::with(
                context, on_metadata(*wire::decode<wire::MetadataRequest>(body, version)));
        case wire::ApiKey::kProduce:
            return on_produce(fiber, broker, context,
                              *wire::decode<wire::ProduceRequest>(body, version));
        case wire::ApiKey::kFetch:
            return rpc::HandlerResult::with(
                context, on_fetch(fiber, broker, *wire::decode<wire::FetchRequest>(body, version)));
        case wire::ApiKey::kListOffsets:
            return rpc::HandlerResult::with(
                context, on_list_offsets(*wire::decode<wire::ListOffsetsRequest>(body, version)));
        case wire::ApiKey::kFindCoordinator:
        case wire::ApiKey::kOffsetCommit:
        case wire::ApiKey::kOffsetFetch: return groups(fiber, context, body);
        default:
            return rpc::HandlerResult::with(
                context,
                on_epochs(*wire::decode<wire::OffsetForLeaderEpochRequest>(body, version)));
    }
}

wire::MetadataResponse FakeCluster::on_metadata(const wire::MetadataRequest& request) const {
    wire::MetadataResponse response;
    for (const auto& [id, process] : brokers_) {
        response.brokers.push_back(
            {.node_id = id, .host = process->host().name(), .port = rpc::kBrokerPort.value()});
    }
    for (const auto& asked : *request.topics) {
        auto& reported = response.topics.emplace_back();
        reported.name = asked.name;
        const auto found = topics_.find(*asked.name);
        if (found == topics_.end() || topic_error) {
            reported.error_code = topic_error.value_or(wire::ErrorCode::kUnknownTopicOrPartition);
            continue;
        }
        reported.topic_id = found->second.id;
        for (const Partition& partition : found->second.partitions) {
            const auto index = static_cast<std::int32_t>(reported.partitions.size());
            reported.partitions.push_back({.error_code = partition.leader < 0
                                                             ? wire::ErrorCode::kLeaderNotAvailable
                                                             : wire::ErrorCode::kNone,
                                           .partition_index = index,
                                           .leader_id = partition.leader,
                                           .leader_epoch = partition.leader_epoch});
        }
    }
    return response;
}

rpc::HandlerResult FakeCluster::on_produce(sim::Fiber& fiber, std::int32_t broker,
                                           const rpc::RequestContext& context,
                                           const wire::ProduceRequest& request) {
    produce_requests += 1;
    producing_ += 1;
    produce_requests_at_once = std::max(produce_requests_at_once, producing_);
    Produce script;
    if (!produce_script.empty()) {
        script = produce_script.front();
        produce_script.pop_front();
    }
    fiber.sleep(script.delay);
    wire::ProduceResponse response;
    for (const auto& topic : request.topic_data) {
        auto& reported = response.responses.emplace_back();
        reported.topic_id = topic.topic_id;
        reported.name = topic.name;
        const std::string* name = topic.name.empty() ? name_of(topic.topic_id) : &topic.name;
        for (const auto& data : topic.partition_data) {
            if (!name) {
                reported.partition_responses.push_back(
                    {.index = data.index, .error_code = wire::ErrorCode::kUnknownTopicId});
                continue;
            }
            Partition& target = partition(*name, data.index);
            Offset base = target.end;
            produced_batch_sizes.push_back(
                static_cast<std::size_t>(wire::first_batch(data.records->span())->record_count()));
            wire::ErrorCode error = script.error;
            if (script.append) {
                const auto appended = produce(broker, target, *data.records);
                if (appended) base = *appended;
                if (!appended && error == wire::ErrorCode::kNone) error = appended.error();
            }
            reported.partition_responses.push_back(
                {.index = data.index,
                 .error_code = error,
                 .base_offset = error == wire::ErrorCode::kNone ? base.value() : -1});
            if (error == wire::ErrorCode::kNotLeaderOrFollower) {
                name_leader(target, response, reported.partition_responses.back());
            }
        }
    }
    producing_ -= 1;
    if (script.close) return rpc::HandlerResult::close(RejectionReason::kFailedWithoutAnswer);
    if (request.acks == 0) return rpc::HandlerResult::none();
    return rpc::HandlerResult::with(context, response);
}

sim::Result<Offset, wire::ErrorCode> FakeCluster::produce(std::int32_t broker, Partition& partition,
                                                          const wire::Bytes& bytes) {
    if (partition.leader != broker) return sim::Failure(wire::ErrorCode::kNotLeaderOrFollower);
    const auto batch = wire::first_batch(bytes.span());
    if (const auto producer = batch->producer_id()) {
        const log::TransactionContext terms;
        const log::LogConfig config;
        const auto original =
            log::check_producer(*batch, {.known = partition.producers.find(*producer),
                                         .verification = nullptr,
                                         .origin = log::AppendOrigin::kClient,
                                         .terms = terms,
                                         .config = config});
        if (!original) return sim::Failure(original.error());
        if (*original) return (*original)->first_offset;
    }
    const Offset base = partition.end;
    append_batch(partition, bytes);
    partition.producers.update(*wire::first_batch(partition.log.back().bytes.span()));
    return base;
}

wire::FetchResponse FakeCluster::on_fetch(sim::Fiber& fiber, std::int32_t broker,
                                          const wire::FetchRequest& request) {
    fetch_requests += 1;
    wire::FetchResponse response;  // No session: each request names all partitions.
    std::optional<wire::ErrorCode> error;
    if (!fetch_script.empty()) {
        error = fetch_script.front();
        fetch_script.pop_front();
    }
    bool anything = error.has_value();
    for (const auto& topic : request.topics) {
        auto& reported = response.responses.emplace_back();
        reported.topic_id = topic.topic_id;
        const std::string* name = name_of(topic.topic_id);
        for (const auto& asked : topic.partitions) {
            fetched_partitions += 1;
            auto& reply = reported.partitions.emplace_back();
            reply.partition_index = asked.partition;
            if (!name) {
                reply.error_code = wire::ErrorCode::kUnknownTopicId;
                anything = true;
                continue;
            }
            const Partition& source = partition(*name, asked.partition);
            reply.high_watermark = source.end.value();
            const Offset from(asked.fetch_offset);
            if (error) {
                reply.error_code = *error;
            } else if (source.leader != broker) {
                reply.error_code = wire::ErrorCode::kNotLeaderOrFollower;
                name_leader(source, response, reply);
            } else if (asked.current_leader_epoch != source.leader_epoch) {
                reply.error_code = wire::ErrorCode::kFencedLeaderEpoch;
            } else if (from < source.start || source.end < from) {
                reply.error_code = wire::ErrorCode::kOffsetOutOfRange;
            } else {
                std::vector<std::byte> bytes;
                for (const Batch& batch : source.log) {
                    if (batch.end <= from) continue;
                    const auto span = batch.bytes.span();
                    bytes.insert(bytes.end(), span.begin(), span.end());
                }
                reply.records = wire::Bytes(std::move(bytes));
            }
            anything =
                anything || reply.error_code != wire::ErrorCode::kNone || !reply.records->empty();
        }
    }
    if (!anything) fiber.sleep(sim::Duration::milliseconds(request.max_wait_ms));
    return response;
}

std::int64_t FakeCluster::offset_at(const Partition& partition, std::int64_t timestamp) {
    if (timestamp == -2) return partition.start.value();
    if (timestamp == -1) return partition.end.value();
    for (const Batch& batch : partition.log) {
        if (batch.timestamp_ms >= timestamp) return batch.begin.value();
    }
    return -1;
}

wire::ListOffsetsResponse FakeCluster::on_list_offsets(
    const wire::ListOffsetsRequest& request) const {
    wire::ListOffsetsResponse response;
    respond_to_each(response.topics, request.topics, [this](const auto& topic, auto& reported) {
        reported.name = topic.name;
        for (const auto& asked : topic.partitions) {
            const Partition& source =
                topics_.at(topic.name)
                    .partitions.at(static_cast<std::size_t>(asked.partition_index));
            reported.partitions.push_back({.partition_index = asked.partition_index,
                                           .offset = offset_at(source, asked.timestamp),
                                           .leader_epoch = source.leader_epoch});
        }
    });
    return response;
}

wire::OffsetForLeaderEpochResponse FakeCluster::on_epochs(
    const wire::OffsetForLeaderEpochRequest& request) const {
    wire::OffsetForLeaderEpochResponse response;
    respond_to_each(response.topics, request.topics, [this](const auto& topic, auto& reported) {
        reported.topic = topic.topic;
        for (const auto& asked : topic.partitions) {
            const Partition& source =
                topics_.at(topic.topic).partitions.at(static_cast<std::size_t>(asked.partition));
            if (asked.leader_epoch > source.leader_epoch) {  // As Kafka answers an unknown epoch.
                reported.partitions.push_back({.partition = asked.partition});
                continue;
            }
            const auto over = source.epoch_ends.find(asked.leader_epoch);
            reported.partitions.push_back({.partition = asked.partition,
                                           .leader_epoch = asked.leader_epoch,
                                           .end_offset = over != source.epoch_ends.end()
                                                             ? over->second
                                                             : source.end.value()});
        }
    });
    return response;
}

}  // namespace assize::model::client
