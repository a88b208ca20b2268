#pragma once

#include <span>
#include <string>

#include "scenarios/audit/search/run_harm.h"

namespace assize::scenarios::audit {

/// Returns a sentence that compares runs before and after a change: the latency of sends, the sends
/// that failed, the longest outages, and any harm to records that only the runs after it have.
std::string price_of(std::span<const RunHarm* const> before, std::span<const RunHarm* const> after);

}  // namespace assize::scenarios::audit
