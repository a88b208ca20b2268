#pragma once

#include "model/metadata/refusal.h"
#include "model/wire/messages/alter_client_quotas.h"
#include "model/wire/messages/alter_configs.h"
#include "model/wire/messages/alter_partition_reassignments.h"
#include "model/wire/messages/alter_user_scram_credentials.h"
#include "model/wire/messages/create_acls.h"
#include "model/wire/messages/create_partitions.h"
#include "model/wire/messages/create_topics.h"
#include "model/wire/messages/delete_acls.h"
#include "model/wire/messages/delete_topics.h"
#include "model/wire/messages/elect_leaders.h"
#include "model/wire/messages/incremental_alter_configs.h"
#include "model/wire/messages/list_partition_reassignments.h"

namespace assize::model::metadata {

// Responses to requests that are rejected as a whole. They contain all items of the request, each
// with the error.

wire::CreateTopicsResponse refused(const wire::CreateTopicsRequest& request,
                                   const Refusal& refusal);
wire::DeleteTopicsResponse refused(const wire::DeleteTopicsRequest& request,
                                   const Refusal& refusal);
wire::CreatePartitionsResponse refused(const wire::CreatePartitionsRequest& request,
                                       const Refusal& refusal);
wire::AlterConfigsResponse refused(const wire::AlterConfigsRequest& request,
                                   const Refusal& refusal);
wire::IncrementalAlterConfigsResponse refused(const wire::IncrementalAlterConfigsRequest& request,
                                              const Refusal& refusal);
wire::ElectLeadersResponse refused(const wire::ElectLeadersRequest& request,
                                   const Refusal& refusal);
wire::AlterPartitionReassignmentsResponse refused(
    const wire::AlterPartitionReassignmentsRequest& request, const Refusal& refusal);
wire::ListPartitionReassignmentsResponse refused(
    const wire::ListPartitionReassignmentsRequest& request, const Refusal& refusal);
wire::AlterClientQuotasResponse refused(const wire::AlterClientQuotasRequest& request,
                                        const Refusal& refusal);
wire::AlterUserScramCredentialsResponse refused(
    const wire::AlterUserScramCredentialsRequest& request, const Refusal& refusal);
wire::CreateAclsResponse refused(const wire::CreateAclsRequest& request, const Refusal& refusal);
wire::DeleteAclsResponse refused(const wire::DeleteAclsRequest& request, const Refusal& refusal);

template <class Request>
typename Request::Response refused(const Request&, const Refusal& refusal) {
    typename Request::Response response;
    response.error_code = refusal.code;
    if constexpr (requires { response.error_message; }) response.error_message = refusal.message;
    return response;
}

}  // namespace assize::model::metadata
