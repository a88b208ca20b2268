#include "model/broker/handlers/fetch_response.h"

#include <algorithm>
#include <map>
#include <utility>

#include "model/broker/request_needs.h"
#include "model/broker/services.h"
#include "model/delay.h"
#include "model/wire/error_code.h"

namespace assize::model::broker {

using namespace replication;
using wire::ErrorCode;

namespace {

using ResponsePartition = wire::FetchResponse::Response::Partition;

FetchParams params_of(const wire::FetchRequest& request, std::int16_t version,
                      const config::BrokerConfig& config) {
    const std::int32_t replica =
        version >= 15 ? request.replica_state.replica_id : request.replica_id;
    FetchParams params{.max_wait = sim::Duration::milliseconds(request.max_wait_ms),
                       .min_bytes = request.min_bytes,
                       .max_bytes = std::min(request.max_bytes, config.fetch_max_bytes)};
    params.topics_named = version >= 13 ? TopicsNamed::kById : TopicsNamed::kByName;
    if (replica >= 0) {
        const std::int64_t epoch = request.replica_state.replica_epoch;
        params.follower = FollowerIdentity{
            BrokerId(replica),
            version >= 15 && epoch >= 0 ? std::optional(BrokerEpoch(epoch)) : std::nullopt};
        params.isolation = log::FetchIsolation::kLogEnd;
        return params;
    }
    if (request.isolation_level == 1) params.isolation = log::FetchIsolation::kTxnCommitted;
    if (version >= 11) params.client_rack = request.rack_id;
    return params;
}

/// Stores the names of topics that a session identifies by id. Once the id is gone, the name shows
/// whether the topic was created again.
void learn_names(const metadata::TopicsImage& topics, FetchSet& partitions) {
    for (const auto& [rank, each] : partitions.active()) {
        if (!each->name.empty() || each->key.topic_id.is_zero()) continue;
        if (const auto* topic = topics.find(each->key.topic_id)) each->name = topic->name;
    }
}

/// Sets the refusal of the partitions that the principal may not read. An id without a name is
/// refused too: its topic might appear while an earlier partition is read.
void authorize(const Rights& rights, const FetchParams& params, const metadata::TopicsImage& topics,
               FetchSet& partitions) {
    if (params.follower && rights.allows_on_cluster(AclOperation::kClusterAction)) return;
    partitions.activate_all();
    std::map<std::string_view, ErrorCode> denials;  // By topic.
    for (const auto& [rank, each] : partitions.active()) {
        if (params.follower) {
            each->rejection = ErrorCode::kTopicAuthorizationFailed;
            continue;
        }
        const bool by_id = params.topics_named == TopicsNamed::kById;
        const metadata::TopicImage* topic = by_id ? topics.find(each->key.topic_id) : nullptr;
        const std::string_view name = topic ? topic->name : each->name;
        if (by_id && name.empty()) {
            each->rejection = ErrorCode::kUnknownTopicId;
            continue;
        }
        const auto [denial, is_new] = denials.try_emplace(name);
        if (is_new)
            denial->second = denial_of(rights, AclOperation::kRead, ResourceType::kTopic, name);
        each->rejection = denial->second;
    }
}

/// Returns true if an incremental response must list the partition: its state differs from the last
/// response.
bool has_changed(const FetchSet::Entry& known) {
    const FetchedPartition& found = known.found;
    return !found.records.empty() || found.error != ErrorCode::kNone || found.diverging_epoch ||
           found.preferred_read_replica || found.high_watermark != known.high_watermark ||
           found.log_start != known.log_start;
}

/// Lists the aborted transactions for read_committed consumers. The list is empty for an unknown
/// partition, and null in all other cases.
void put_aborted(const FetchedPartition& found, log::FetchIsolation isolation,
                 ResponsePartition& response) {
    if (!found.is_known) return;
    const bool was_read =
        found.error == ErrorCode::kNone && !found.diverging_epoch && !found.preferred_read_replica;
    if (isolation != log::FetchIsolation::kTxnCommitted || !was_read) {
        response.aborted_transactions.reset();
        return;
    }
    for (const auto& [producer, first] : found.aborted) {
        response.aborted_transactions->push_back(
            {.producer_id = producer.value(), .first_offset = first.value()});
    }
}

/// Takes the records out of `found`.
ResponsePartition to_wire(std::int32_t partition, FetchedPartition& found,
                          log::FetchIsolation isolation) {
    ResponsePartition response{.partition_index = partition,
                               .error_code = found.error,
                               .high_watermark = or_minus_one(found.high_watermark),
                               .last_stable_offset = or_minus_one(found.last_stable_offset),
                               .log_start_offset = or_minus_one(found.log_start)};
    if (found.diverging_epoch) {
        response.diverging_epoch = {.epoch = found.diverging_epoch->epoch.value(),
                                    .end_offset = found.diverging_epoch->end.value()};
    }
    if (found.preferred_read_replica) {
        response.preferred_read_replica = found.preferred_read_replica->value();
    }
    put_aborted(found, isolation, response);
    response.records = std::exchange(found.records, {});
    return response;
}

void put(wire::FetchResponse& response, const FetchSet::Key& asked, ResponsePartition reply) {
    auto& topics = response.responses;
    const bool same = !topics.empty() && topics.back().topic_id == asked.topic_id &&
                      topics.back().topic == asked.topic;
    if (!same) {
        auto& topic = topics.emplace_back();
        topic.topic = asked.topic;
        topic.topic_id = asked.topic_id;
    }
    topics.back().partitions.push_back(std::move(reply));
}

/// Records of a response that Kafka holds as a range of a file, until it copies them to the socket.
struct FileSlice {
    std::shared_ptr<Partition> replica;
    PartitionFetch fetch;
    log::FilePosition position;
    std::uint64_t truncations;  // Of the log, before the delay.
    std::size_t topic;          // The place in the response.
    std::size_t partition;
};

/// Adds the records of the last partition of the response, if it has any.
void add_slice(const FetchSet::Entry& entry, const wire::FetchResponse& response,
               std::vector<FileSlice>& slices) {
    const auto& partitions = response.responses.back().partitions;
    const auto replica = entry.read_from.lock();
    if (!replica || !replica->log() || partitions.back().records->empty()) return;
    slices.push_back({replica, entry.fetch, entry.found.position, replica->log()->truncations(),
                      response.responses.size() - 1, partitions.size() - 1});
}

/// Waits, and then gives a follower the bytes that the files have now.
void send_late(sim::Fiber& fiber, const FetchParams& params, const std::vector<FileSlice>& slices,
               wire::FetchResponse& response) {
    delay_at(fiber, DelayPoint::kFetchSend);
    for (const FileSlice& slice : slices) {
        const auto& log = slice.replica->log();
        if (!params.follower || !log || log->truncations() == slice.truncations) continue;
        auto& records = response.responses[slice.topic].partitions[slice.partition].records;
        const auto size = static_cast<std::int32_t>(records->size());
        const auto now =
            slice.replica->overwritten_records(fiber, slice.fetch, slice.position, size);
        if (now) records = now;
    }
}

/// Returns the response if Kafka fails to handle the request. From version 13 on it has no
/// partitions.
wire::FetchResponse reject(const wire::FetchRequest& request, std::int16_t version,
                           ErrorCode error) {
    wire::FetchResponse response{.error_code = error, .session_id = request.session_id};
    if (version >= 13) return response;
    for (const auto& topic : request.topics) {
        auto& responses = response.responses.emplace_back();
        responses.topic = topic.topic;
        for (const auto& asked : topic.partitions) {
            auto& reply = responses.partitions.emplace_back();
            reply.partition_index = asked.partition;
            reply.error_code = error;
            reply.high_watermark = -1;
            reply.records.emplace();
        }
    }
    return response;
}

}  // namespace

wire::FetchResponse handle_fetch(sim::Fiber& fiber, ReplicaManager& replicas,
                                 FetchSessionCache& sessions, const wire::FetchRequest& request,
                                 std::int16_t version, const Rights* rights,
                                 const FetchQuota* quota) {
    wire::FetchResponse response;
    auto context = sessions.begin(request, version, fiber.now());
    if (!context) {
        response.error_code = context.error();
        return response;
    }
    const bool has_level = request.isolation_level == 0 || request.isolation_level == 1;
    if (!has_level && !context->partitions->empty()) {
        return reject(request, version, ErrorCode::kUnknownServerError);
    }
    FetchSet& asked = *context->partitions;
    if (context->session) learn_names(replicas.image().topics, asked);
    FetchParams params = params_of(request, version, replicas.config());
    if (params.follower) quota = nullptr;
    if (quota) params.max_bytes = std::min(params.max_bytes, quota->bytes_max);
    params.min_bytes = std::min(params.min_bytes, params.max_bytes);
    if (rights) authorize(*rights, params, replicas.image().topics, asked);
    replicas.fetch(fiber, params, asked);

    const bool is_late = is_delayed(fiber, DelayPoint::kFetchSend);
    std::vector<FileSlice> slices;
    // Unknown partitions come last.
    for (const bool is_known : {true, false}) {
        for (const auto& [rank, each] : asked.active()) {
            if (each->found.is_known != is_known) continue;
            each->goes_last = context->is_full ? !is_known : !each->found.records.empty();
            if (!context->is_full && !has_changed(*each)) continue;
            put(response, each->key, to_wire(each->key.partition, each->found, params.isolation));
            if (is_late) add_slice(*each, response, slices);
        }
    }
    if (quota) response.throttle_time_ms = throttle_time_ms(quota->charge(response));
    if (response.throttle_time_ms > 0) {
        // The session does not learn of the results, so the next response lists them again.
        response.responses.clear();
        if (context->session && context->is_full) sessions.close(context->session->id);
        if (!context->is_full) response.session_id = context->session->id;
        return response;
    }
    if (context->session) {
        response.session_id = context->session->id;
        if (!context->is_latest()) {
            response.responses.clear();
            response.error_code = ErrorCode::kInvalidFetchSessionEpoch;
            return response;
        }
        asked.remember();
    }
    if (!slices.empty()) send_late(fiber, params, slices, response);
    return response;
}

}  // namespace assize::model::broker
