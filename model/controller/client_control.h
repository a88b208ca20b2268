#pragma once

#include "model/controller/cluster_view.h"
#include "model/wire/messages/alter_client_quotas.h"
#include "model/wire/messages/alter_user_scram_credentials.h"

namespace assize::model::controller {

/// Sets and removes quotas of clients, with one result for each entity.
/// Source: ClientQuotaControlManager. Departs: the name of an ip entity has to be an address.
/// Codes: kInvalidRequest.
ControllerResult<wire::AlterClientQuotasResponse> alter_client_quotas(
    const ClusterView& view, const wire::AlterClientQuotasRequest& request);

/// Sets and removes credentials, with one result for each user.
/// Source: ScramControlManager.
/// Codes: kUnacceptableCredential, kUnsupportedSaslMechanism, kResourceNotFound,
/// kDuplicateResource.
ControllerResult<wire::AlterUserScramCredentialsResponse> alter_scram_credentials(
    const ClusterView& view, const wire::AlterUserScramCredentialsRequest& request);

}  // namespace assize::model::controller
