#pragma once

#include "model/metadata/rejection.h"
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

wire::CreateTopicsResponse rejected(const wire::CreateTopicsRequest& request,
                                    const Rejection& rejection);
wire::DeleteTopicsResponse rejected(const wire::DeleteTopicsRequest& request,
                                    const Rejection& rejection);
wire::CreatePartitionsResponse rejected(const wire::CreatePartitionsRequest& request,
                                        const Rejection& rejection);
wire::AlterConfigsResponse rejected(const wire::AlterConfigsRequest& request,
                                    const Rejection& rejection);
wire::IncrementalAlterConfigsResponse rejected(const wire::IncrementalAlterConfigsRequest& request,
                                               const Rejection& rejection);
wire::ElectLeadersResponse rejected(const wire::ElectLeadersRequest& request,
                                    const Rejection& rejection);
wire::AlterPartitionReassignmentsResponse rejected(
    const wire::AlterPartitionReassignmentsRequest& request, const Rejection& rejection);
wire::ListPartitionReassignmentsResponse rejected(
    const wire::ListPartitionReassignmentsRequest& request, const Rejection& rejection);
wire::AlterClientQuotasResponse rejected(const wire::AlterClientQuotasRequest& request,
                                         const Rejection& rejection);
wire::AlterUserScramCredentialsResponse rejected(
    const wire::AlterUserScramCredentialsRequest& request, const Rejection& rejection);
wire::CreateAclsResponse rejected(const wire::CreateAclsRequest& request,
                                  const Rejection& rejection);
wire::DeleteAclsResponse rejected(const wire::DeleteAclsRequest& request,
                                  const Rejection& rejection);

template <class Request>
typename Request::Response rejected(const Request&, const Rejection& rejection) {
    typename Request::Response response;
    response.error_code = rejection.code;
    if constexpr (requires { response.error_message; }) response.error_message = rejection.message;
    return response;
}

}  // namespace assize::model::metadata
