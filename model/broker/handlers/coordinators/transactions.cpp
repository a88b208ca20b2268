#include "model/broker/handlers/coordinators/handlers.h"

#include <algorithm>
#include <cstdint>
#include <set>
#include <string>
#include <utility>

#include "model/broker/request_needs.h"
#include "model/broker/request_table.h"
#include "model/coordinator/java_text.h"
#include "model/metadata/topic_name.h"
#include "model/wire/error_code.h"
#include "model/wire/messages/add_partitions_to_txn.h"
#include "model/wire/topic_entry.h"
#include "sim/sync/task_group.h"

namespace assize::model::broker {

namespace {

using transaction::TransactionVersion;
using wire::ErrorCode;

// The first version of each request with a certain difference.
constexpr std::int16_t kInitWithFencedError = 4;
constexpr std::int16_t kOthersWithFencedError = 2;  // AddPartitionsToTxn, AddOffsetsToTxn, EndTxn.
constexpr std::int16_t kAddWithSeveralTransactions = 4;

/// Replaces an error that clients of that version do not know.
ErrorCode error_for(std::int16_t version, std::int16_t first_with_fenced, ErrorCode error) {
    const bool is_unknown = error == ErrorCode::kProducerFenced && version < first_with_fenced;
    return is_unknown ? ErrorCode::kInvalidProducerEpoch : error;
}

ErrorCode denial_of_init(const Rights& rights, const wire::InitProducerIdRequest& request) {
    using enum AclOperation;
    if (const auto& id = request.transactional_id) {
        const ErrorCode denial = denial_of(rights, kWrite, ResourceType::kTransactionalId, *id);
        if (denial != ErrorCode::kNone || !request.enable_2pc) return denial;
        return denial_of(rights, kTwoPhaseCommit, ResourceType::kTransactionalId, *id);
    }
    const bool is_allowed =
        rights.allows_quietly(kIdempotentWrite, ResourceType::kCluster, security::kClusterName) ||
        rights.allows_on_some(kWrite, ResourceType::kTopic);
    return is_allowed ? ErrorCode::kNone : ErrorCode::kClusterAuthorizationFailed;
}

}  // namespace

wire::InitProducerIdResponse on_init_producer_id(sim::Fiber& fiber, BrokerServices& broker,
                                                 const rpc::RequestContext& context,
                                                 const wire::InitProducerIdRequest& request) {
    const ErrorCode denial = denial_of_init(broker.rights(context), request);
    if (denial != ErrorCode::kNone) return {.error_code = denial, .producer_epoch = -1};
    wire::InitProducerIdResponse response = broker.transactions.init_producer_id(fiber, request);
    response.error_code =
        error_for(context.header.api_version, kInitWithFencedError, response.error_code);
    return response;
}

// --- AddPartitionsToTxn.

namespace {

using AddRequest = wire::AddPartitionsToTxnRequest;
using AddResponse = wire::AddPartitionsToTxnResponse;
using AddResult = AddResponse::ResultsByTransaction;

std::set<TopicPartition> partitions_of(const AddRequest::Transaction& transaction) {
    std::set<TopicPartition> partitions;
    for (const auto& topic : transaction.topics) {
        for (const std::int32_t partition : topic.partitions) {
            partitions.insert({topic.name, partition});
        }
    }
    return partitions;
}

/// Returns the result of a transaction, with the error that `error_of` returns for each partition.
template <class ErrorOf>
AddResult result_of(const AddRequest::Transaction& transaction, ErrorOf error_of) {
    AddResult result{.transactional_id = transaction.transactional_id};
    for (const TopicPartition& each : partitions_of(transaction)) {
        wire::topic_in(result.topic_results, each.topic, &AddResult::TopicResult::name)
            .results_by_partition.push_back(
                {.partition_index = each.partition, .partition_error_code = error_of(each)});
    }
    return result;
}

/// Returns the result of a transaction with one error for all, in the form of the request.
AddResult result_for_all(const AddRequest::Transaction& transaction, ErrorCode error) {
    AddResult result{.transactional_id = transaction.transactional_id};
    for (const auto& topic : transaction.topics) {
        result.topic_results.push_back({.name = topic.name});
        for (const std::int32_t partition : topic.partitions) {
            result.topic_results.back().results_by_partition.push_back(
                {.partition_index = partition, .partition_error_code = error});
        }
    }
    return result;
}

/// If one partition does not exist, or its topic is one of `denied`, the others are not added.
AddResult add_partitions(sim::Fiber& fiber, BrokerServices& broker,
                         const AddRequest::Transaction& transaction, std::int16_t version,
                         const std::set<std::string>& denied = {}) {
    const std::set<TopicPartition> partitions = partitions_of(transaction);
    const auto exists = [&](const TopicPartition& each) {
        const metadata::TopicImage* topic = broker.image().topics.find(each.topic);
        return topic && topic->partition(each.partition);
    };
    if (!denied.empty() || !std::ranges::all_of(partitions, exists)) {
        return result_of(transaction, [&](const TopicPartition& each) {
            if (denied.contains(each.topic)) return ErrorCode::kTopicAuthorizationFailed;
            return exists(each) ? ErrorCode::kOperationNotAttempted
                                : ErrorCode::kUnknownTopicOrPartition;
        });
    }
    const transaction::TransactionCoordinator::Named named{
        .transactional_id = transaction.transactional_id,
        .producer = {ProducerId(transaction.producer_id),
                     ProducerEpoch(transaction.producer_epoch)}};
    if (transaction.verify_only) {
        return result_of(transaction, [&](const TopicPartition& each) {
            return broker.transactions.verify(named, each);
        });
    }
    const auto client =
        version < kAddWithSeveralTransactions ? TransactionVersion::k0 : TransactionVersion::k2;
    const ErrorCode error =
        error_for(version, kOthersWithFencedError,
                  broker.transactions.add_partitions(fiber, named, partitions, client));
    return result_for_all(transaction, error);
}

/// A client can never add an internal topic.
AddResult add_if_authorized(sim::Fiber& fiber, BrokerServices& broker, const Rights& rights,
                            const AddRequest::Transaction& transaction, std::int16_t version) {
    const ErrorCode denial = denial_of(rights, AclOperation::kWrite, ResourceType::kTransactionalId,
                                       transaction.transactional_id);
    if (denial != ErrorCode::kNone) return result_for_all(transaction, denial);
    std::set<std::string> denied;
    for (const auto& topic : transaction.topics) {
        if (topic.partitions.empty()) continue;
        if (metadata::is_internal_topic(topic.name) ||
            !rights.allows(AclOperation::kWrite, ResourceType::kTopic, topic.name)) {
            denied.insert(topic.name);
        }
    }
    return add_partitions(fiber, broker, transaction, version, denied);
}

AddResponse add_by_client(sim::Fiber& fiber, BrokerServices& broker, const Rights& rights,
                          const AddRequest& request, std::int16_t version) {
    AddRequest::Transaction transaction{.transactional_id = request.v3_and_below_transactional_id,
                                        .producer_id = request.v3_and_below_producer_id,
                                        .producer_epoch = request.v3_and_below_producer_epoch};
    for (const auto& topic : request.v3_and_below_topics) {
        transaction.topics.push_back({.name = topic.name, .partitions = topic.partitions});
    }
    AddResponse response;
    for (auto& topic :
         add_if_authorized(fiber, broker, rights, transaction, version).topic_results) {
        auto& results = response.results_by_topic_v3_and_below.emplace_back();
        results.name = std::move(topic.name);
        for (const auto& each : topic.results_by_partition) {
            results.results_by_partition.push_back(
                {.partition_index = each.partition_index,
                 .partition_error_code = each.partition_error_code});
        }
    }
    return response;
}

/// Handles the transactions concurrently.
AddResponse add_by_brokers(sim::Fiber& fiber, BrokerServices& broker, const AddRequest& request,
                           std::int16_t version) {
    AddResponse response;
    response.results_by_transaction.resize(request.transactions.size());
    sim::TaskGroup others(fiber);
    for (std::size_t i = 1; i < request.transactions.size(); ++i) {
        others.spawn([&, i](sim::Fiber& task) {
            response.results_by_transaction[i] =
                add_partitions(task, broker, request.transactions[i], version);
        });
    }
    response.results_by_transaction.front() =
        add_partitions(fiber, broker, request.transactions.front(), version);
    others.wait(fiber);
    return response;
}

}  // namespace

rpc::HandlerResult on_add_partitions_to_txn(sim::Fiber& fiber, BrokerServices& broker,
                                            const rpc::RequestContext& context,
                                            wire::Reader& body) {
    const std::int16_t version = context.header.api_version;
    const auto request = read_request<AddRequest>(context, body);
    if (!request) return rpc::HandlerResult::close(request.error());
    const Rights rights = broker.rights(context);
    if (version < kAddWithSeveralTransactions) {
        return rpc::HandlerResult::with(context,
                                        add_by_client(fiber, broker, rights, *request, version));
    }
    if (!rights.allows_on_cluster(AclOperation::kClusterAction)) {
        return rpc::HandlerResult::with(
            context, AddResponse{.error_code = ErrorCode::kClusterAuthorizationFailed});
    }
    if (request->transactions.empty()) return rpc::HandlerResult::none();
    return rpc::HandlerResult::with(context, add_by_brokers(fiber, broker, *request, version));
}

// --- The other requests.

wire::AddOffsetsToTxnResponse on_add_offsets_to_txn(sim::Fiber& fiber, BrokerServices& broker,
                                                    const rpc::RequestContext& context,
                                                    const wire::AddOffsetsToTxnRequest& request) {
    const std::string topic(metadata::kOffsetsTopic);
    const metadata::TopicImage* known = broker.image().topics.find(topic);
    const auto partitions = known ? static_cast<std::int32_t>(known->partitions.size())
                                  : broker.config.offsets_topic_num_partitions;
    const ErrorCode error = broker.transactions.add_partitions(
        fiber,
        {.transactional_id = request.transactional_id,
         .producer = {ProducerId(request.producer_id), ProducerEpoch(request.producer_epoch)}},
        {{topic, coordinator::partition_for(request.group_id, partitions)}},
        TransactionVersion::k0);
    return {.error_code = error_for(context.header.api_version, kOthersWithFencedError, error)};
}

wire::EndTxnResponse on_end_txn(sim::Fiber& fiber, BrokerServices& broker,
                                const rpc::RequestContext& context,
                                const wire::EndTxnRequest& request) {
    const std::int16_t version = context.header.api_version;
    wire::EndTxnResponse response = broker.transactions.end(fiber, request, version);
    response.error_code = error_for(version, kOthersWithFencedError, response.error_code);
    return response;
}

wire::DescribeTransactionsResponse on_describe_transactions(
    sim::Fiber&, BrokerServices& broker, const rpc::RequestContext& context,
    const wire::DescribeTransactionsRequest& request) {
    const Rights rights = broker.rights(context);
    wire::DescribeTransactionsResponse response;
    for (const std::string& id : request.transactional_ids) {
        if (!rights.allows(AclOperation::kDescribe, ResourceType::kTransactionalId, id)) {
            response.transaction_states.push_back(
                {.error_code = ErrorCode::kTransactionalIdAuthorizationFailed,
                 .transactional_id = id});
            continue;
        }
        response.transaction_states.push_back(broker.transactions.describe(id));
        std::erase_if(response.transaction_states.back().topics, [&](const auto& each) {
            return !rights.may_list(ResourceType::kTopic, each.topic);
        });
    }
    return response;
}

wire::ListTransactionsResponse on_list_transactions(sim::Fiber& fiber, BrokerServices& broker,
                                                    const rpc::RequestContext& context,
                                                    const wire::ListTransactionsRequest& request) {
    const Rights rights = broker.rights(context);
    wire::ListTransactionsResponse response = broker.transactions.list(fiber, request);
    std::erase_if(response.transaction_states, [&](const auto& each) {
        return !rights.may_list(ResourceType::kTransactionalId, each.transactional_id);
    });
    return response;
}

}  // namespace assize::model::broker
