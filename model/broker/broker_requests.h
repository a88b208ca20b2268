#pragma once

#include "model/broker/request_table.h"
#include "model/broker/services.h"

namespace assize::model::broker {

/// Returns the APIs that a broker of that release supports, with their versions and handlers.
/// Departs: a broker of 3.9 lists, but refuses, the versions for record formats before Kafka 0.11:
/// Produce before 3, Fetch before 4 and ListOffsets 0.
const RequestTable<BrokerServices>& broker_requests(
    config::Release release = config::Release::k4_4);

/// Returns the API versions that a broker supports; with `unstable.api.versions.enable` also
/// unreleased ones.
const rpc::ApiVersionTable& offered_versions(const config::BrokerConfig& config);

}  // namespace assize::model::broker
