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
#include "model/wire/reader.h"
#include "sim/fiber.h"

namespace assize::model::broker {

/// Returns the brokers of the cluster from this broker's metadata, which may be stale.
wire::DescribeClusterResponse on_describe_cluster(sim::Fiber& fiber, BrokerServices& broker,
                                                  const rpc::RequestContext& context,
                                                  const wire::DescribeClusterRequest& request);

/// Returns the partitions of topics ordered by name, page by page (KIP-966).
/// Source: Kafka, DescribeTopicPartitionsRequestHandler.
wire::DescribeTopicPartitionsResponse on_describe_topic_partitions(
    sim::Fiber& fiber, BrokerServices& broker, const rpc::RequestContext& context,
    const wire::DescribeTopicPartitionsRequest& request);

/// Returns the active producers of each partition that this broker leads (KIP-664).
wire::DescribeProducersResponse on_describe_producers(
    sim::Fiber& fiber, BrokerServices& broker, const rpc::RequestContext& context,
    const wire::DescribeProducersRequest& request);

/// Advances the log start offsets, and waits until all live replicas have done the same.
wire::DeleteRecordsResponse on_delete_records(sim::Fiber& fiber, BrokerServices& broker,
                                              const rpc::RequestContext& context,
                                              const wire::DeleteRecordsRequest& request);

/// Returns the log directories of this broker with the sizes of the replicas in them.
wire::DescribeLogDirsResponse on_describe_log_dirs(sim::Fiber& fiber, BrokerServices& broker,
                                                   const rpc::RequestContext& context,
                                                   const wire::DescribeLogDirsRequest& request);

/// Departs: replicas cannot be moved. A move to another online directory fails with
/// KAFKA_STORAGE_ERROR.
wire::AlterReplicaLogDirsResponse on_alter_replica_log_dirs(
    sim::Fiber& fiber, BrokerServices& broker, const rpc::RequestContext& context,
    const wire::AlterReplicaLogDirsRequest& request);

/// Returns the configuration of topics and brokers, with the source of each value.
wire::DescribeConfigsResponse on_describe_configs(sim::Fiber& fiber, BrokerServices& broker,
                                                  const rpc::RequestContext& context,
                                                  const wire::DescribeConfigsRequest& request);

/// Describes one resource of a request, with the topics and the dynamic settings of `image`.
wire::DescribeConfigsResponse::Result describe_resource(
    const BrokerServices& broker, const metadata::MetadataImage& image,
    const wire::DescribeConfigsRequest& request,
    const wire::DescribeConfigsRequest::Resource& asked);

/// Returns the names of all configurable resources of the requested types. Version 0 lists only the
/// subscriptions to client metrics.
wire::ListConfigResourcesResponse on_list_config_resources(
    sim::Fiber& fiber, BrokerServices& broker, const rpc::RequestContext& context,
    const wire::ListConfigResourcesRequest& request);

/// Checks that a resource is this broker: a broker cannot describe or check the settings of
/// another.
/// Returns an error message, or none if `name` is this broker's id.
std::optional<std::string> check_is_self(const BrokerServices& broker, std::string_view name);

// Both handlers below check everything that depends on this broker's own configuration, and forward
// the rest to the controller. Source: ConfigAdminManager.preprocess.

/// Changes single keys of topics, brokers, groups and subscriptions to client metrics.
wire::IncrementalAlterConfigsResponse on_incremental_alter_configs(
    sim::Fiber& fiber, BrokerServices& broker, const rpc::RequestContext& context,
    const wire::IncrementalAlterConfigsRequest& request);

/// Like on_incremental_alter_configs(), but removes the keys that the request does not list.
wire::AlterConfigsResponse on_alter_configs(sim::Fiber& fiber, BrokerServices& broker,
                                            const rpc::RequestContext& context,
                                            const wire::AlterConfigsRequest& request);

/// A handler for the resources that the checks of this broker leave open.
template <class Request>
using AlterResources = typename Request::Response (*)(sim::Fiber&, BrokerServices&,
                                                      const rpc::RequestContext&, const Request&);
/// Like the handlers above, with `decide` in place of the controller. Request: either of the two.
template <class Request>
typename Request::Response check_and_alter(sim::Fiber& fiber, BrokerServices& broker,
                                           const rpc::RequestContext& context,
                                           const Request& request, AlterResources<Request> decide);

// ACLs. A broker describes those that it has applied, and forwards changes to the controller.
// Without an authorizer, each of these returns SECURITY_DISABLED. A request with an unknown (0)
// type of resource, pattern, operation or permission closes the connection.

rpc::HandlerResult on_describe_acls(sim::Fiber& fiber, BrokerServices& broker,
                                    const rpc::RequestContext& context, wire::Reader& body);
rpc::HandlerResult on_create_acls(sim::Fiber& fiber, BrokerServices& broker,
                                  const rpc::RequestContext& context, wire::Reader& body);
rpc::HandlerResult on_delete_acls(sim::Fiber& fiber, BrokerServices& broker,
                                  const rpc::RequestContext& context, wire::Reader& body);

/// Returns the quotas of the entities that match a filter (KIP-546).
wire::DescribeClientQuotasResponse on_describe_client_quotas(
    sim::Fiber& fiber, BrokerServices& broker, const rpc::RequestContext& context,
    const wire::DescribeClientQuotasRequest& request);

/// Returns the SCRAM mechanisms of users (KIP-554).
wire::DescribeUserScramCredentialsResponse on_describe_user_scram_credentials(
    sim::Fiber& fiber, BrokerServices& broker, const rpc::RequestContext& context,
    const wire::DescribeUserScramCredentialsRequest& request);

// Delegation tokens, as in a cluster without delegation.token.secret.key: each of these returns
// DELEGATION_TOKEN_REQUEST_NOT_ALLOWED to an anonymous client, and DELEGATION_TOKEN_AUTH_DISABLED
// to others. Departs: the broker answers itself, where Kafka forwards three of them.

wire::CreateDelegationTokenResponse on_create_delegation_token(
    sim::Fiber& fiber, BrokerServices& broker, const rpc::RequestContext& context,
    const wire::CreateDelegationTokenRequest& request);
wire::RenewDelegationTokenResponse on_renew_delegation_token(
    sim::Fiber& fiber, BrokerServices& broker, const rpc::RequestContext& context,
    const wire::RenewDelegationTokenRequest& request);
wire::ExpireDelegationTokenResponse on_expire_delegation_token(
    sim::Fiber& fiber, BrokerServices& broker, const rpc::RequestContext& context,
    const wire::ExpireDelegationTokenRequest& request);
wire::DescribeDelegationTokenResponse on_describe_delegation_token(
    sim::Fiber& fiber, BrokerServices& broker, const rpc::RequestContext& context,
    const wire::DescribeDelegationTokenRequest& request);

}  // namespace assize::model::broker
