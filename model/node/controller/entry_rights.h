#pragma once

#include <functional>

#include "model/broker/rights.h"
#include "model/controller/cluster_view.h"
#include "model/wire/messages/alter_configs.h"
#include "model/wire/messages/create_partitions.h"
#include "model/wire/messages/create_topics.h"
#include "model/wire/messages/delete_topics.h"
#include "model/wire/messages/incremental_alter_configs.h"

namespace assize::model::broker {

/// Handles a request to a controller that needs a right for each of its entries: passes the allowed
/// entries to `decide`, and adds an error for each other one to its response.
/// Requires: `decide` does not wait before it decides, so that `view` is the one that it sees.
/// Source: ControllerApis.
struct EntryRights {
    template <class Request>
    using Decide = std::function<typename Request::Response(const Request&)>;

    const Rights& rights;
    const controller::ClusterView view;

    /// The response has the settings of a new topic only if they may be described.
    wire::CreateTopicsResponse respond(wire::CreateTopicsRequest request,
                                       const Decide<wire::CreateTopicsRequest>& decide) const;
    /// The response reveals the name or the absence of a topic only if it may be described.
    wire::DeleteTopicsResponse respond(wire::DeleteTopicsRequest request,
                                       const Decide<wire::DeleteTopicsRequest>& decide) const;
    wire::CreatePartitionsResponse respond(
        wire::CreatePartitionsRequest request,
        const Decide<wire::CreatePartitionsRequest>& decide) const;
    wire::AlterConfigsResponse respond(wire::AlterConfigsRequest request,
                                       const Decide<wire::AlterConfigsRequest>& decide) const;
    wire::IncrementalAlterConfigsResponse respond(
        wire::IncrementalAlterConfigsRequest request,
        const Decide<wire::IncrementalAlterConfigsRequest>& decide) const;
};

}  // namespace assize::model::broker
