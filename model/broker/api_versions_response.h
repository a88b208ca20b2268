#pragma once

#include <cstdint>
#include <string_view>

#include "model/metadata/image.h"
#include "model/rpc/api_versions.h"
#include "model/types.h"
#include "model/wire/messages/api_versions.h"

namespace assize::model::broker {

/// The identity of a node that clients can check (KIP-1242).
struct NodeIdentity {
    std::string_view cluster_id;
    BrokerId node;
    config::Release release = config::Release::k4_4;
};

/// Answers ApiVersions for a broker or a controller: its APIs, and the features of the cluster.
/// Codes: kInvalidRequest; kRebootstrapRequired when the client expects another node (KIP-1242).
wire::ApiVersionsResponse api_versions_response_to(const wire::ApiVersionsRequest& request,
                                                   std::int16_t version, const NodeIdentity& self,
                                                   const rpc::ApiVersionTable& offered,
                                                   const metadata::MetadataImage& image);

}  // namespace assize::model::broker
