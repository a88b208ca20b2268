#pragma once

#include "model/controller/cluster_view.h"
#include "model/wire/messages/create_acls.h"
#include "model/wire/messages/delete_acls.h"
#include "sim/random.h"

namespace assize::model::controller {

// Source: AclControlManager. Both fail with kSecurityDisabled if there is no authorizer, and with
// kPolicyViolation if they need more than 10,000 records.

/// Adds the valid ACLs that do not exist yet, with one result for each.
/// Codes: kInvalidRequest. Fails: kUnknownServerError, see metadata::check_new_acl().
Decision<ControllerResult<wire::CreateAclsResponse>> create_acls(
    const ClusterView& view, const wire::CreateAclsRequest& request, sim::Random& random);

/// Removes the ACLs that a filter matches. The result of each filter lists all its matches.
Decision<ControllerResult<wire::DeleteAclsResponse>> delete_acls(
    const ClusterView& view, const wire::DeleteAclsRequest& request);

}  // namespace assize::model::controller
