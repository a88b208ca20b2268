#include "model/broker/broker_requests.h"

#include <algorithm>
#include <concepts>
#include <cstdint>
#include <string>
#include <utility>

#include "model/broker/handlers/admin/handlers.h"
#include "model/broker/handlers/coordinators/handlers.h"
#include "model/broker/handlers/forwarding.h"
#include "model/broker/handlers/handlers.h"
#include "model/broker/handlers/sasl.h"
#include "model/broker/request_needs.h"
#include "model/broker/zookeeper/control_handlers.h"
#include "model/broker/zookeeper/handlers/admin_requests.h"
#include "model/config/release.h"
#include "model/metadata/rejected_responses.h"
#include "model/wire/error_code.h"
#include "model/wire/messages/alter_replica_log_dirs.h"
#include "model/wire/messages/describe_client_quotas.h"
#include "model/wire/messages/describe_user_scram_credentials.h"
#include "model/wire/messages/offset_commit.h"
#include "model/wire/messages/txn_offset_commit.h"

namespace assize::model::broker {

namespace {

// Responses to requests that lack a right of RequestNeeds::of_request.
// Source: getErrorResponse of each request.

template <class Request>
typename Request::Response denied_response(const Request& request, wire::ErrorCode error) {
    return metadata::rejected(request, {error, std::string(to_string(error))});
}

template <class Request>
    requires std::same_as<Request, wire::OffsetCommitRequest> ||
             std::same_as<Request, wire::TxnOffsetCommitRequest>
typename Request::Response denied_response(const Request& request, wire::ErrorCode error) {
    typename Request::Response response;
    for (const auto& topic : request.topics) {
        response.topics.push_back({.name = topic.name, .topic_id = topic.topic_id});
        for (const auto& partition : topic.partitions) {
            response.topics.back().partitions.push_back(
                {.partition_index = partition.partition_index, .error_code = error});
        }
    }
    return response;
}

wire::AlterReplicaLogDirsResponse denied_response(const wire::AlterReplicaLogDirsRequest& request,
                                                  wire::ErrorCode error) {
    wire::AlterReplicaLogDirsResponse response;
    for (const auto& directory : request.dirs) {
        for (const auto& topic : directory.topics) {
            response.results.push_back({.topic_name = topic.name});
            for (const std::int32_t index : topic.partitions) {
                response.results.back().partitions.push_back({index, error});
            }
        }
    }
    return response;
}

wire::DescribeClientQuotasResponse denied_response(const wire::DescribeClientQuotasRequest& request,
                                                   wire::ErrorCode error) {
    auto response = denied_response<>(request, error);
    response.entries.reset();
    return response;
}

/// Has a result without a name for each user of the request.
wire::DescribeUserScramCredentialsResponse denied_response(
    const wire::DescribeUserScramCredentialsRequest& request, wire::ErrorCode error) {
    auto response = denied_response<>(request, error);
    response.results.resize(request.users ? request.users->size() : 0,
                            {.error_code = error, .error_message = response.error_message});
    return response;
}

/// Calls the handler, unless the request as a whole lacks a right.
template <class Request, auto handle>
typename Request::Response if_authorized(sim::Fiber& fiber, BrokerServices& broker,
                                         const rpc::RequestContext& context,
                                         const Request& request) {
    constexpr RequestNeeds kNeeds = *needs_of(Request::kApiKey);
    if constexpr (kNeeds.of_request[0].is_used()) {
        const wire::ErrorCode denial = denial_of_request(broker.rights(context), kNeeds, request);
        if (denial != wire::ErrorCode::kNone) return denied_response(request, denial);
    }
    return handle(fiber, broker, context, request);
}

template <class Request, auto handle>
RequestRow<BrokerServices> own(std::int16_t min, std::int16_t max) {
    return row<BrokerServices, Request, &if_authorized<Request, handle>>(min, max);
}

// API versions of Kafka 4.4. The APIs of share groups and Streams groups are not supported.
RequestTable<BrokerServices> make_broker_table() {
    RequestTable<BrokerServices> table = {
        {{wire::ApiKey::kProduce, 3, 13}, &on_produce},
        own<wire::FetchRequest, &on_fetch>(4, 18),
        own<wire::ListOffsetsRequest, &on_list_offsets>(1, 11),
        own<wire::MetadataRequest, &on_metadata>(0, 13),
        own<wire::OffsetCommitRequest, &on_offset_commit>(2, 10),
        own<wire::OffsetFetchRequest, &on_offset_fetch>(1, 10),
        own<wire::TxnOffsetCommitRequest, &on_txn_offset_commit>(0, 6),
        own<wire::WriteTxnMarkersRequest, &on_write_txn_markers>(1, 2),
        own<wire::FindCoordinatorRequest, &on_find_coordinator>(0, 6),
        own<wire::JoinGroupRequest, &on_join_group>(0, 9),
        own<wire::HeartbeatRequest, &on_heartbeat>(0, 4),
        own<wire::LeaveGroupRequest, &on_leave_group>(0, 5),
        own<wire::SyncGroupRequest, &on_sync_group>(0, 5),
        own<wire::DescribeGroupsRequest, &on_describe_groups>(0, 6),
        own<wire::ListGroupsRequest, &on_list_groups>(0, 5),
        sasl_row<BrokerServices, wire::SaslHandshakeRequest>(1),
        own<wire::ApiVersionsRequest, &on_api_versions>(0, 5),
        own<wire::DeleteRecordsRequest, &on_delete_records>(0, 2),
        own<wire::InitProducerIdRequest, &on_init_producer_id>(0, 5),
        own<wire::OffsetForLeaderEpochRequest, &on_offset_for_leader_epoch>(2, 4),
        {{wire::ApiKey::kAddPartitionsToTxn, 0, 5}, &on_add_partitions_to_txn},
        own<wire::AddOffsetsToTxnRequest, &on_add_offsets_to_txn>(0, 4),
        own<wire::EndTxnRequest, &on_end_txn>(0, 5),
        {{wire::ApiKey::kDescribeAcls, 1, 3}, &on_describe_acls},
        {{wire::ApiKey::kCreateAcls, 1, 3}, &on_create_acls},
        {{wire::ApiKey::kDeleteAcls, 1, 3}, &on_delete_acls},
        own<wire::DescribeConfigsRequest, &on_describe_configs>(1, 4),
        own<wire::AlterConfigsRequest, &on_alter_configs>(0, 2),
        own<wire::IncrementalAlterConfigsRequest, &on_incremental_alter_configs>(0, 1),
        own<wire::ListConfigResourcesRequest, &on_list_config_resources>(0, 1),
        own<wire::AlterReplicaLogDirsRequest, &on_alter_replica_log_dirs>(1, 2),
        own<wire::DescribeLogDirsRequest, &on_describe_log_dirs>(1, 5),
        sasl_row<BrokerServices, wire::SaslAuthenticateRequest>(2),
        own<wire::CreateDelegationTokenRequest, &on_create_delegation_token>(1, 3),
        own<wire::RenewDelegationTokenRequest, &on_renew_delegation_token>(1, 2),
        own<wire::ExpireDelegationTokenRequest, &on_expire_delegation_token>(1, 2),
        own<wire::DescribeDelegationTokenRequest, &on_describe_delegation_token>(1, 3),
        own<wire::DescribeClientQuotasRequest, &on_describe_client_quotas>(0, 1),
        own<wire::DescribeUserScramCredentialsRequest, &on_describe_user_scram_credentials>(0, 0),
        own<wire::DescribeClusterRequest, &on_describe_cluster>(0, 2),
        own<wire::DeleteGroupsRequest, &on_delete_groups>(0, 3),
        own<wire::ConsumerGroupHeartbeatRequest, &on_consumer_group_heartbeat>(0, 1),
        own<wire::ConsumerGroupDescribeRequest, &on_consumer_group_describe>(0, 1),
        own<wire::OffsetDeleteRequest, &on_offset_delete>(0, 0),
        own<wire::DescribeProducersRequest, &on_describe_producers>(0, 0),
        own<wire::DescribeTransactionsRequest, &on_describe_transactions>(0, 0),
        own<wire::ListTransactionsRequest, &on_list_transactions>(0, 2),
        own<wire::DescribeTopicPartitionsRequest, &on_describe_topic_partitions>(0, 0),
    };
    for (const auto& row : forwarded_requests()) table.push_back(row);
    return table;
}

RequestTable<BrokerServices> make_table_of_3_9() {
    RequestTable<BrokerServices> all = broker_requests();
    for (const auto& rows :
         {zookeeper_topic_requests(), zookeeper_config_requests(), zookeeper_offset_requests(),
          zookeeper_rejected_requests(), zookeeper_control_requests()}) {
        all = with_rows(std::move(all), rows);
    }
    RequestTable<BrokerServices> table;
    for (const config::OfferedApi& api : config::apis_of_3_9()) {
        const auto found =
            std::ranges::find(all, api.key, [](const auto& each) { return each.range.key; });
        if (found == all.end()) continue;
        const bool has_old_formats =
            api.key == wire::ApiKey::kProduce || api.key == wire::ApiKey::kFetch;
        table.push_back(
            {{api.key, has_old_formats ? found->range.min : api.min, api.max}, found->handle});
    }
    return table;
}

}  // namespace

const RequestTable<BrokerServices>& broker_requests(config::Release release) {
    if (release == config::Release::k3_9) {
        static const RequestTable<BrokerServices> table = make_table_of_3_9();
        return table;
    }
    static const RequestTable<BrokerServices> table = make_broker_table();
    return table;
}

const rpc::ApiVersionTable& offered_versions(const config::BrokerConfig& config) {
    if (config.release == config::Release::k3_9) {
        static const rpc::ApiVersionTable of_3_9 = versions_of(broker_requests(config.release));
        return of_3_9;
    }
    static const rpc::ApiVersionTable stable = versions_of(broker_requests());
    static const rpc::ApiVersionTable unstable = [] {
        const auto known = stable.ranges();
        std::vector<rpc::ApiVersionRange> ranges(known.begin(), known.end());
        for (rpc::ApiVersionRange& range : ranges) {
            if (range.key == wire::ApiKey::kInitProducerId) range.max = 6;  // KIP-939
        }
        return rpc::ApiVersionTable(std::move(ranges));
    }();
    return config.unstable_api_versions_enable ? unstable : stable;
}

}  // namespace assize::model::broker
