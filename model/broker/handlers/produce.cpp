#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "model/broker/handlers/handlers.h"
#include "model/broker/handlers/partition_status.h"
#include "model/broker/request_needs.h"
#include "model/broker/request_table.h"
#include "model/broker/services.h"
#include "model/metadata/topic_name.h"
#include "model/replication/replica_manager.h"
#include "model/replication/transaction_verification.h"
#include "model/wire/batch_range.h"
#include "model/wire/error_code.h"
#include "model/wire/messages/produce.h"
#include "model/wire/record_batch_layout.h"
#include "model/wire/record_batch_view.h"
#include "sim/fiber.h"

namespace assize::model::broker {

namespace {

using replication::PartitionAppend;
using replication::TransactionalProducer;
using replication::TransactionSupportedOperation;
using replication::TransactionVerification;
using wire::ErrorCode;

/// Returns the producer of a transactional batch; none if the batch is not transactional.
std::optional<wire::ProducerStamp> transactional_producer(const wire::Bytes& records) {
    if (records.size() < wire::layout::kHeaderSize) return std::nullopt;
    const wire::RecordBatchView batch = wire::unchecked_batch(records.span());
    return batch.is_transactional() ? batch.producer() : std::nullopt;
}

/// Converts an error of the coordinator to that for the producer. All clients retry after
/// NOT_ENOUGH_REPLICAS, without requesting metadata.
ErrorCode error_of_produce(ErrorCode error, TransactionSupportedOperation operation) {
    switch (error) {
        case ErrorCode::kNetworkException:
        case ErrorCode::kCoordinatorLoadInProgress:
        case ErrorCode::kCoordinatorNotAvailable:
        case ErrorCode::kNotCoordinator: return ErrorCode::kNotEnoughReplicas;
        case ErrorCode::kConcurrentTransactions:
            return operation == TransactionSupportedOperation::kAddPartition
                       ? error
                       : ErrorCode::kNotEnoughReplicas;
        default: return error;
    }
}

/// Retries for a while if the previous transaction is still ending: that costs less than a retry by
/// the client.
std::vector<TransactionVerification::Permission> verify_with_retries(
    sim::Fiber& fiber, BrokerServices& broker, const TransactionalProducer& producer,
    const std::vector<TransactionVerification::Write>& writes,
    TransactionSupportedOperation operation) {
    const sim::MonotonicInstant give_up_at =
        fiber.now() + broker.config.add_partitions_to_txn_retry_backoff_max;
    for (;;) {
        auto permissions = broker.verification.verify(fiber, producer, writes, operation);
        const bool is_busy = std::ranges::any_of(permissions, [](const auto& each) {
            return each.error == ErrorCode::kConcurrentTransactions;
        });
        const bool retries = operation == TransactionSupportedOperation::kAddPartition;
        if (!is_busy || !retries || fiber.now() >= give_up_at) return permissions;
        fiber.sleep(broker.config.add_partitions_to_txn_retry_backoff);
    }
}

/// Ensures that the transaction of a Produce request includes the partitions to which it writes
/// transactional batches. Sets the verification guards of the appends, or the error.
/// Source: Kafka, ReplicaManager.handleProduceAppend; docs/internals/rules.md#transactional-writes
void join_transaction(sim::Fiber& fiber, BrokerServices& broker,
                      const wire::ProduceRequest& request, std::int16_t version,
                      std::vector<PartitionAppend>& appends) {
    if (!request.transactional_id) return;
    std::optional<wire::ProducerStamp> producer;
    std::vector<TransactionVerification::Write> writes;
    std::vector<std::size_t> places;  // places[i] is the index of writes[i] in `appends`.
    for (std::size_t i = 0; i < appends.size(); ++i) {
        const auto stamp = transactional_producer(appends[i].records);
        if (!stamp) continue;
        if (producer && (producer->id != stamp->id || producer->epoch != stamp->epoch)) {
            for (auto& each : appends) each.rejection = ErrorCode::kInvalidProducerIdMapping;
            return;
        }
        producer = stamp;
        writes.push_back({.partition = {std::string(appends[i].topic), appends[i].partition},
                          .base_sequence = stamp->base_sequence});
        places.push_back(i);
    }
    if (!producer) return;
    const auto operation = replication::operation_of_produce(version);
    const auto permissions = verify_with_retries(
        fiber, broker, {*request.transactional_id, producer->id, producer->epoch}, writes,
        operation);
    for (std::size_t i = 0; i < writes.size(); ++i) {
        PartitionAppend& append = appends[places[i]];
        append.terms.guard = permissions[i].guard;
        append.rejection = error_of_produce(permissions[i].error, operation);
    }
}

using PartitionData = wire::ProduceRequest::TopicData::PartitionData;
using PartitionResponse = wire::ProduceResponse::Response::PartitionResponse;

constexpr std::int16_t kFirstVersion = 3;  // Earlier ones are listed, but rejected.
constexpr std::int16_t kFirstWithZstd = 7;
constexpr std::int16_t kFirstWithLeaderHints = 10;
constexpr std::int16_t kFirstWithTopicIds = 13;

/// The client id with which Kafka's own tools can write to internal topics.
constexpr std::string_view kAdminClient = "__admin_client";

std::span<const std::byte> bytes_of(const PartitionData& data) {
    return data.records ? data.records->span() : std::span<const std::byte>();
}

unsigned attributes_of(const wire::RecordSetEntry& batch) {
    return wire::load_big_endian<std::uint16_t>(batch.bytes.data() + wire::layout::kAttributes);
}

bool is_transactional(const wire::RecordSetEntry& batch) {
    return batch.magic == wire::layout::kMagic2 &&
           (attributes_of(batch) & wire::layout::kTransactionalBit) != 0;
}

/// Checks that there is exactly one batch, in a format allowed for this version of the request.
/// kUnknownServerError rejects the whole request.
/// Source: ProduceRequest.validateRecords.
ErrorCode rejection_of_records(std::span<const std::byte> records, std::int16_t version) {
    const auto first = wire::first_entry(records);
    if (!first) return ErrorCode::kCorruptMessage;
    if (!*first || (*first)->magic != wire::layout::kMagic2) return ErrorCode::kInvalidRecord;
    const auto codec = static_cast<wire::Compression>(attributes_of(**first) & 0x07);
    if (version < kFirstWithZstd) {
        if (codec > wire::Compression::kZstd) return ErrorCode::kUnknownServerError;
        if (codec == wire::Compression::kZstd) return ErrorCode::kUnsupportedCompressionType;
    }
    const auto second = wire::first_entry(records.subspan((*first)->bytes.size()));
    if (!second) return ErrorCode::kCorruptMessage;
    return *second ? ErrorCode::kInvalidRecord : ErrorCode::kNone;
}

/// Handles one Produce request. A partition that is listed twice gets one result, and its last
/// valid records are appended.
class ProduceOperation {
public:
    ProduceOperation(BrokerServices& broker, const rpc::RequestContext& context,
                     const wire::ProduceRequest& request)
        : broker_(broker),
          rights_(broker.rights(context)),
          request_(request),
          version_(context.header.api_version),
          listener_(context.listener),
          may_write_internal_(context.header.client_id == kAdminClient) {}

    wire::ProduceResponse run(sim::Fiber& fiber) {
        ErrorCode rejection = rejection_of_request();
        for (const auto& topic : request_.topic_data) {
            if (rejection != ErrorCode::kNone) break;
            const metadata::TopicsImage& topics = broker_.image().topics;
            const metadata::TopicImage* known =
                by_id() ? topics.find(topic.topic_id) : topics.find(topic.name);
            const ErrorCode of_topic = rejection_of_topic(topic, known);
            for (const PartitionData& data : topic.partition_data) {
                if (rejection == ErrorCode::kNone) rejection = take(topic, known, of_topic, data);
            }
        }
        if (rejection != ErrorCode::kNone) return reject_all(rejection);
        append(fiber);
        if (version_ >= kFirstWithLeaderHints) hint_at_leaders();
        return std::move(response_);
    }

private:
    /// Indexes of a partition's result in the response.
    struct Place {
        std::size_t topic;
        std::size_t partition;

        bool operator==(const Place&) const = default;
    };

    bool by_id() const { return version_ >= kFirstWithTopicIds; }

    // Checks the first batch of each partition. The whole request fails if one is corrupt, or
    // transactional although the request has no transactional id that the principal may use.
    ErrorCode rejection_of_request() const {
        bool may_transact = false;
        for (const auto& topic : request_.topic_data) {
            for (const PartitionData& data : topic.partition_data) {
                const auto batch = wire::first_entry(bytes_of(data));
                if (!batch) return ErrorCode::kCorruptMessage;
                if (may_transact || !*batch || !is_transactional(**batch)) continue;
                may_transact = request_.transactional_id &&
                               rights_.allows(AclOperation::kWrite, ResourceType::kTransactionalId,
                                              *request_.transactional_id);
                if (!may_transact) return ErrorCode::kTransactionalIdAuthorizationFailed;
            }
        }
        return ErrorCode::kNone;
    }

    wire::ProduceResponse reject_all(ErrorCode rejection) {
        for (const auto& topic : request_.topic_data) {
            for (const PartitionData& data : topic.partition_data) {
                at(place_of(topic, data.index)).error_code = rejection;
            }
        }
        return std::move(response_);
    }

    ErrorCode rejection_of_topic(const wire::ProduceRequest::TopicData& topic,
                                 const metadata::TopicImage* known) const {
        if (!known && by_id()) return ErrorCode::kUnknownTopicId;
        return denial_of(rights_, AclOperation::kWrite, ResourceType::kTopic,
                         known ? known->name : topic.name);
    }

    // Rejects the partition, or adds its records to appends_. Returns an error if the whole request
    // must be rejected.
    ErrorCode take(const wire::ProduceRequest::TopicData& topic, const metadata::TopicImage* known,
                   ErrorCode of_topic, const PartitionData& data) {
        const Place place = place_of(topic, data.index);
        const ErrorCode rejection =
            of_topic != ErrorCode::kNone ? of_topic : rejection_of(known, data);
        if (rejection == ErrorCode::kUnknownServerError) return rejection;
        if (rejection != ErrorCode::kNone) {
            at(place).error_code = rejection;
            return ErrorCode::kNone;
        }
        const auto earlier = std::ranges::find(places_, place);
        if (earlier != places_.end()) {
            appends_[static_cast<std::size_t>(earlier - places_.begin())].records = *data.records;
            return ErrorCode::kNone;
        }
        // The metadata may change while the request waits, so the name is copied.
        const std::string_view name = by_id() ? names_.emplace_back(known->name) : topic.name;
        places_.push_back(place);
        appends_.push_back({.topic = name, .partition = data.index, .records = *data.records});
        return ErrorCode::kNone;
    }

    // Returns the error if the partition is rejected. The order of the checks is Kafka's.
    ErrorCode rejection_of(const metadata::TopicImage* topic, const PartitionData& data) const {
        if (!topic || !topic->partition(data.index)) return ErrorCode::kUnknownTopicOrPartition;
        const ErrorCode rejection = rejection_of_records(bytes_of(data), version_);
        if (rejection != ErrorCode::kNone) return rejection;
        if (request_.acks < -1 || request_.acks > 1) return ErrorCode::kInvalidRequiredAcks;
        const bool is_internal = metadata::is_internal_topic(topic->name);
        if (is_internal && !may_write_internal_) return ErrorCode::kInvalidTopicException;
        return ErrorCode::kNone;
    }

    void append(sim::Fiber& fiber) {
        if (appends_.empty()) return;
        join_transaction(fiber, broker_, request_, version_, appends_);
        const auto patience = sim::Duration::milliseconds(std::max(request_.timeout_ms, 0));
        const auto results =
            broker_.replicas.append(fiber, appends_,
                                    {.acks = static_cast<replication::RequiredAcks>(request_.acks),
                                     .deadline = fiber.after(patience)});
        for (std::size_t i = 0; i < results.size(); ++i) respond(places_[i], results[i]);
    }

    // Keeps an earlier error, even if other records for the same partition were appended.
    void respond(const Place& place, const replication::AppendedPartition& result) {
        PartitionResponse& partition = at(place);
        if (partition.error_code != ErrorCode::kNone) return;
        partition.error_code = result.error;
        partition.base_offset = or_minus_one(result.base_offset);
        partition.log_append_time_ms = result.log_append_time_ms.value_or(-1);
        partition.log_start_offset = or_minus_one(result.log_start);
        for (const log::InvalidRecord& record : result.invalid_records) {
            partition.record_errors.push_back(
                {.batch_index = record.index,
                 .batch_index_error_message = std::string(record.why)});
        }
        if (!result.invalid_records.empty()) {
            partition.error_message =
                fmt::format("{} records of the batch are refused", result.invalid_records.size());
        }
    }

    void hint_at_leaders() {
        for (std::size_t i = 0; i < places_.size(); ++i) {
            PartitionResponse& partition = at(places_[i]);
            if (partition.error_code != ErrorCode::kNotLeaderOrFollower) continue;
            hint_at_leader(broker_.image(), listener_, appends_[i].topic, appends_[i].partition,
                           partition.current_leader, response_.node_endpoints);
        }
    }

    PartitionResponse& at(const Place& place) {
        return response_.responses[place.topic].partition_responses[place.partition];
    }

    // Returns the result for that partition; adds one without an error if missing.
    Place place_of(const wire::ProduceRequest::TopicData& topic, std::int32_t index) {
        auto& topics = response_.responses;
        const auto found = std::ranges::find_if(topics, [&](const auto& each) {
            return each.name == topic.name && each.topic_id == topic.topic_id;
        });
        const auto topic_at = static_cast<std::size_t>(found - topics.begin());
        if (found == topics.end()) {
            auto& added = topics.emplace_back();
            added.name = topic.name;
            added.topic_id = topic.topic_id;
        }
        auto& partitions = topics[topic_at].partition_responses;
        const auto known = std::ranges::find(partitions, index, &PartitionResponse::index);
        const auto partition_at = static_cast<std::size_t>(known - partitions.begin());
        if (known == partitions.end()) {
            PartitionResponse& added = partitions.emplace_back();
            added.index = index;
            added.base_offset = -1;
        }
        return {topic_at, partition_at};
    }

    BrokerServices& broker_;
    const Rights rights_;
    const wire::ProduceRequest& request_;
    const std::int16_t version_;
    const std::string_view listener_;
    const bool may_write_internal_;
    wire::ProduceResponse response_;
    std::vector<replication::PartitionAppend> appends_;
    std::vector<Place> places_;      // places_[i] belongs to appends_[i].
    std::deque<std::string> names_;  // Of topics that the request identifies by id.
};

}  // namespace

rpc::HandlerResult on_produce(sim::Fiber& fiber, BrokerServices& broker,
                              const rpc::RequestContext& context, wire::Reader& body) {
    if (context.header.api_version < kFirstVersion) {
        return rpc::HandlerResult::close(RejectionReason::kUnsupportedVersion);
    }
    const auto request = read_request<wire::ProduceRequest>(context, body);
    if (!request) return rpc::HandlerResult::close(request.error());
    wire::ProduceResponse response = ProduceOperation(broker, context, *request).run(fiber);
    if (broker.quotas.is_enabled(broker.image())) {
        const Charge charge{Charge::Kind::kProduce, static_cast<std::int64_t>(context.size_bytes)};
        response.throttle_time_ms =
            throttle_time_ms(broker.quotas.charge(fiber, broker.image(), context, charge));
    }
    if (request->acks != 0) return rpc::HandlerResult::with(context, response);
    if (first_error(response) != ErrorCode::kNone) {
        return rpc::HandlerResult::close(RejectionReason::kFailedWithoutAnswer);
    }
    rpc::HandlerResult nothing = rpc::HandlerResult::none();
    nothing.mute_as(response);
    return nothing;
}

}  // namespace assize::model::broker
