#pragma once

#include <span>
#include <string>

#include "scenarios/audit/search/run_harm.h"

namespace assize::scenarios::audit {

/// Returns a sentence with the differences between runs before and after a change: in the latency
/// of sends, failed sends and the longest outages, and any harm to records that is new.
std::string price_of(std::span<const RunHarm* const> before, std::span<const RunHarm* const> after);

}  // namespace assize::scenarios::audit
