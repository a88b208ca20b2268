#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "model/broker/services.h"
#include "model/rpc/server.h"
#include "model/wire/messages/alter_configs.h"
#include "model/wire/messages/alter_replica_log_dirs.h"
#include "model/wire/messages/create_delegation_token.h"
#include "model/wire/messages/delete_records.h"
#include "model/wire/messages/describe_client_quotas.h"
#include "model/wire/messages/describe_cluster.h"
#include "model/wire/messages/describe_configs.h"
#include "model/wire/messages/describe_delegation_token.h"
#include "model/wire/messages/describe_log_dirs.h"
#include "model/wire/messages/describe_producers.h"
#include "model/wire/messages/describe_topic_partitions.h"
#include "model/wire/messages/describe_user_scram_credentials.h"
#include "model/wire/messages/expire_delegation_token.h"
#include "model/wire/messages/incremental_alter_configs.h"
#include "model/wire/messages/list_config_resources.h"
#include "model/wire/messages/renew_delegation_token.h"
#include "sim/fiber.h"

namespace assize::model::broker {

/// Returns the brokers of the cluster from this broker's metadata, which may be stale.
HandlerOf<wire::DescribeClusterRequest> on_describe_cluster;

/// Returns the partitions of topics ordered by name, page by page (KIP-966).
/// Source: Kafka, DescribeTopicPartitionsRequestHandler.
HandlerOf<wire::DescribeTopicPartitionsRequest> on_describe_topic_partitions;

/// Returns the active producers of each partition that this broker leads (KIP-664).
HandlerOf<wire::DescribeProducersRequest> on_describe_producers;

/// Advances the log start offsets, and waits until all live replicas have done the same.
HandlerOf<wire::DeleteRecordsRequest> on_delete_records;

/// Returns the log directories of this broker with the sizes of the replicas in them.
HandlerOf<wire::DescribeLogDirsRequest> on_describe_log_dirs;

/// Departs: replicas cannot be moved. A move to another online directory fails with
/// KAFKA_STORAGE_ERROR.
HandlerOf<wire::AlterReplicaLogDirsRequest> on_alter_replica_log_dirs;

/// Returns the configuration of topics and brokers, with the source of each value.
HandlerOf<wire::DescribeConfigsRequest> on_describe_configs;

/// Describes one resource of a request, with the topics and the dynamic settings of `image`.
wire::DescribeConfigsResponse::Result describe_resource(
    const BrokerServices& broker, const metadata::MetadataImage& image,
    const wire::DescribeConfigsRequest& request,
    const wire::DescribeConfigsRequest::Resource& asked);

/// Returns the names of all configurable resources of the requested types. Version 0 lists only the
/// subscriptions to client metrics.
HandlerOf<wire::ListConfigResourcesRequest> on_list_config_resources;

/// Checks that a resource is this broker: a broker cannot describe or check the settings of
/// another.
/// Returns an error message, or none if `name` is this broker's id.
std::optional<std::string> check_is_self(const BrokerServices& broker, std::string_view name);

// Both handlers below check everything that depends on this broker's own configuration, and forward
// the rest to the controller. Source: ConfigAdminManager.preprocess.

/// Changes single keys of topics, brokers, groups and subscriptions to client metrics.
HandlerOf<wire::IncrementalAlterConfigsRequest> on_incremental_alter_configs;

/// Like on_incremental_alter_configs(), but removes the keys that the request does not list.
HandlerOf<wire::AlterConfigsRequest> on_alter_configs;

/// A handler for the resources that the checks of this broker leave open.
template <class Request>
using AlterResources = HandlerOf<Request>*;
/// Like the handlers above, with `decide` in place of the controller. Request: either of the two.
template <class Request>
typename Request::Response check_and_alter(sim::Fiber& fiber, BrokerServices& broker,
                                           const rpc::RequestContext& context,
                                           const Request& request, AlterResources<Request> decide);

// ACLs. A broker describes those that it has applied, and forwards changes to the controller.
// Without an authorizer, each of these returns SECURITY_DISABLED. A request with an unknown (0)
// type of resource, pattern, operation or permission closes the connection.

RawHandler on_describe_acls;
RawHandler on_create_acls;
RawHandler on_delete_acls;

/// Returns the quotas of the entities that match a filter (KIP-546).
HandlerOf<wire::DescribeClientQuotasRequest> on_describe_client_quotas;

/// Returns the SCRAM mechanisms of users (KIP-554).
HandlerOf<wire::DescribeUserScramCredentialsRequest> on_describe_user_scram_credentials;

// Delegation tokens, as in a cluster without delegation.token.secret.key: each of these returns
// DELEGATION_TOKEN_REQUEST_NOT_ALLOWED to an anonymous client, and DELEGATION_TOKEN_AUTH_DISABLED
// to others. Departs: the broker answers itself, where Kafka forwards three of them.

HandlerOf<wire::CreateDelegationTokenRequest> on_create_delegation_token;
HandlerOf<wire::RenewDelegationTokenRequest> on_renew_delegation_token;
HandlerOf<wire::ExpireDelegationTokenRequest> on_expire_delegation_token;
HandlerOf<wire::DescribeDelegationTokenRequest> on_describe_delegation_token;

}  // namespace assize::model::broker
