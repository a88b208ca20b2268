#pragma once

#include <span>
#include <string>

#include "scenarios/tools/audit/search/run_harm.h"

namespace assize::scenarios::audit {

/// Returns sentences on the figures that are worse after a change than before it: new impacts, the
/// latency of sends, failed sends, and the longest outages.
std::string price_of(std::span<const RunHarm* const> before, std::span<const RunHarm* const> after);

}  // namespace assize::scenarios::audit
