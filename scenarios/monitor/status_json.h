#pragma once

#include <string>

#include "scenarios/monitor/cluster_status.h"
#include "scenarios/monitor/last_records.h"

namespace assize::scenarios::monitor {

// The bodies of GET /api/cluster and GET /api/records: see docs/control.md. Always valid UTF-8.
// Any thread may call these.

std::string to_json(const ClusterStatus& status);
std::string to_json(const LastRecords& last);

}  // namespace assize::scenarios::monitor
