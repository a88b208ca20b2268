#pragma once

#include <librdkafka/rdkafka.h>

#include "scenarios/audit/live/broker_login.h"
#include "scenarios/audit/read/reader.h"

namespace assize::scenarios::audit {

/// Adds the sizes, the running reassignments, the ELRs and the quorum to Deployment::state, because
/// librdkafka has no requests for them. A part that cannot be read stays unknown, and gets a note.
/// Requires: The state has the partitions of `metadata`.
void read_details(AdminSettings settings, const rd_kafka_metadata_t& metadata, Reading& reading);

}  // namespace assize::scenarios::audit
