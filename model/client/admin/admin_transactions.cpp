#include <algorithm>

#include "model/client/admin/admin.h"
#include "model/client/admin/admin_requests.h"
#include "model/client/coordinator.h"
#include "model/client/versions.h"
#include "model/wire/messages/describe_producers.h"
#include "model/wire/messages/describe_transactions.h"
#include "model/wire/messages/init_producer_id.h"
#include "model/wire/messages/list_transactions.h"
#include "model/wire/messages/write_txn_markers.h"
#include "sim/process.h"
#include "sim/simulation.h"

namespace assize::model::client {
namespace {

constexpr sim::Duration kMillisecond = sim::Duration::milliseconds(1);

DescribedTransaction described(const wire::DescribeTransactionsResponse::TransactionState& reported,
                               BrokerId coordinator) {
    DescribedTransaction transaction{.transactional_id = reported.transactional_id,
                                     .coordinator = coordinator,
                                     .state = reported.transaction_state,
                                     .producer_id = reported.producer_id,
                                     .producer_epoch = reported.producer_epoch,
                                     .timeout = kMillisecond * reported.transaction_timeout_ms,
                                     .began_at_ms = std::nullopt,
                                     .partitions = {}};
    if (reported.transaction_start_time_ms >= 0) {
        transaction.began_at_ms = reported.transaction_start_time_ms;
    }
    for (const auto& topic : reported.topics) {
        for (const std::int32_t partition : topic.partitions) {
            transaction.partitions.push_back({topic.topic, partition});
        }
    }
    return transaction;
}

DescribedProducer described(
    const wire::DescribeProducersResponse::Topic::Partition::ActiveProducer& reported) {
    DescribedProducer producer{.producer_id = reported.producer_id,
                               .producer_epoch = reported.producer_epoch,
                               .last_sequence = reported.last_sequence,
                               .last_timestamp_ms = reported.last_timestamp,
                               .coordinator_epoch = reported.coordinator_epoch,
                               .transaction_started_at = std::nullopt};
    if (reported.current_txn_start_offset >= 0) {
        producer.transaction_started_at = Offset(reported.current_txn_start_offset);
    }
    return producer;
}

wire::ListTransactionsRequest request_for(const TransactionFilter& filter) {
    wire::ListTransactionsRequest request{.state_filters = filter.states,
                                          .producer_id_filters = filter.producer_ids,
                                          .transactional_id_pattern = filter.pattern};
    if (filter.open_for_longer_than) {
        request.duration_filter = *filter.open_for_longer_than / kMillisecond;
    }
    return request;
}

}  // namespace

AdminResult<std::vector<ListedTransaction>> Admin::list_transactions(
    sim::Fiber& fiber, const TransactionFilter& filter) {
    using Listed = std::vector<ListedTransaction>;
    if (filter.pattern && config_.release == config::Release::k3_9) {
        return admin_failure(wire::ErrorCode::kUnsupportedVersion,
                             "Kafka 3.9 cannot filter transactional ids by a pattern");
    }
    return retry(fiber, [&]() -> AdminResult<Listed> {
        const wire::MetadataRequest no_topics{.allow_auto_topic_creation = false};
        const auto metadata = TRY(ask_any(fiber, no_topics, versions::kMetadata));
        Listed listed;
        for (const BrokerId broker : connections_.learn(fiber.process().simulation(), metadata)) {
            const auto response = TRY(ask_broker(fiber, *connections_.to(broker),
                                                 request_for(filter), versions::kListTransactions));
            TRY(admin_verdict(response.error_code));
            for (const auto& reported : response.transaction_states) {
                listed.push_back(
                    {reported.transactional_id, reported.producer_id, reported.transaction_state});
            }
        }
        std::ranges::sort(listed, {}, &ListedTransaction::transactional_id);
        return listed;
    });
}

AdminResult<DescribedTransaction> Admin::describe_transaction(sim::Fiber& fiber,
                                                              std::string_view transactional_id) {
    const wire::DescribeTransactionsRequest request{
        .transactional_ids = {std::string(transactional_id)}};
    const auto attempt = [&](Coordinator& coordinator) -> AdminResult<DescribedTransaction> {
        const auto response =
            TRY(ask_broker(fiber, coordinator, request, versions::kDescribeTransactions));
        const auto reported = TRY(first_item(response.transaction_states));
        return described(reported, coordinator.broker());
    };
    return ask_coordinator(fiber, CoordinatorType::kTransaction, transactional_id, attempt);
}

AdminResult<std::vector<DescribedTransaction>> Admin::describe_transactions(
    sim::Fiber& fiber, const std::vector<std::string>& transactional_ids) {
    std::vector<DescribedTransaction> transactions;
    for (const std::string& id : transactional_ids) {
        transactions.push_back(TRY(describe_transaction(fiber, id)));
    }
    return transactions;
}

AdminResult<std::vector<DescribedProducer>> Admin::describe_producers(
    sim::Fiber& fiber, const TopicPartition& partition) {
    wire::DescribeProducersRequest request;
    request.topics.push_back({.name = partition.topic, .partition_indexes = {partition.partition}});
    return retry(fiber, [&]() -> AdminResult<std::vector<DescribedProducer>> {
        const auto response =
            TRY(ask_leader(fiber, partition, request, versions::kDescribeProducers));
        const auto reported = TRY(first_partition(response.topics));
        std::vector<DescribedProducer> producers;
        for (const auto& producer : reported.active_producers)
            producers.push_back(described(producer));
        return producers;
    });
}

AdminResult<void> Admin::abort_transaction(sim::Fiber& fiber,
                                           const HangingTransaction& transaction) {
    const TopicPartition& partition = transaction.partition;
    wire::WriteTxnMarkersRequest request;
    auto& marker = request.markers.emplace_back();
    marker.producer_id = transaction.producer_id;
    marker.producer_epoch = transaction.producer_epoch;
    marker.coordinator_epoch = transaction.coordinator_epoch;
    marker.topics.push_back({.name = partition.topic, .partition_indexes = {partition.partition}});
    return retry(fiber, [&]() -> AdminResult<void> {
        const auto response =
            TRY(ask_leader(fiber, partition, request, versions::kWriteTxnMarkers));
        return admin_verdict(wire::first_error(response));
    });
}

AdminResult<void> Admin::fence_producers(sim::Fiber& fiber, std::string_view transactional_id) {
    const wire::InitProducerIdRequest request{.transactional_id = std::string(transactional_id),
                                              .transaction_timeout_ms = timeout_ms()};
    const auto attempt = [&](Coordinator& coordinator) -> AdminResult<void> {
        const auto response =
            TRY(ask_broker(fiber, coordinator, request, versions::kInitProducerId));
        return admin_verdict(response.error_code);
    };
    return ask_coordinator(fiber, CoordinatorType::kTransaction, transactional_id, attempt);
}

}  // namespace assize::model::client
