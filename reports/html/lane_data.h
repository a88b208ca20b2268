#pragma once

#include <nlohmann/json.hpp>

#include "reports/timeline/sources.h"

namespace assize::reports {

// The lanes of the page. They are the same as in pictures.

/// Returns the periods of lanes, by places in the log: generations, partitions of consumers, and
/// controllers. Those of transactions are many, and come as columns (transactions_data).
nlohmann::ordered_json periods_data(const TimelineSources& sources);

/// Returns the transactions in focus, by lane: columns of begins and numbers, as differences, and
/// of lengths and kinds.
nlohmann::ordered_json transactions_data(const TimelineSources& sources);

/// Returns the events on lanes that are no processes, by lane: differences of places in the log.
nlohmann::ordered_json lanes_data(const TimelineSources& sources);

}  // namespace assize::reports
