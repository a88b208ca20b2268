#pragma once

#include <string>

#include "scenarios/run/monitor/cluster_status.h"
#include "scenarios/run/monitor/last_records.h"

namespace assize::scenarios::monitor {

// Return the response bodies of GET /api/cluster and GET /api/records (see
// docs/reference/http-api.md). The result is always valid UTF-8. Any thread may call these
// functions.

std::string to_json(const ClusterStatus& status);
std::string to_json(const LastRecords& last);

}  // namespace assize::scenarios::monitor
