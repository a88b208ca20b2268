#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "checkers/contract/contract.h"

namespace assize::checkers {

/// Returns why the final check could not read a partition ("orders-0") to its end: "broker-1, the
/// only replica, is down (disk full)". Requires: the run is over.
std::string why_unread(std::string_view partition, const Contract& contract);

/// Returns the summary of a verdict that is undecided since acknowledged records could not be
/// checked. `why` may be empty.
std::string could_not_be_checked(std::int64_t records, const std::string& why);

}  // namespace assize::checkers
