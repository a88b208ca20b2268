#pragma once

#include <nlohmann/json.hpp>

#include "reports/timeline/sources.h"

namespace assize::reports {

// These functions describe the lanes of the HTML report, which match the lanes in pictures.

/// Returns the periods of the lanes as ranges of event indexes. These are group generations,
/// partition assignments of consumers, and terms of controllers. Transactions are numerous, so
/// transactions_data() returns their periods separately as columns.
nlohmann::ordered_json periods_data(const TimelineSources& sources);

/// Returns the transactions in focus as four columns for each lane: start, number, length and kind.
/// Starts and numbers are stored as differences.
nlohmann::ordered_json transactions_data(const TimelineSources& sources);

/// Returns the events of each lane that is not a process. Each event index is stored as the
/// difference from the previous index.
nlohmann::ordered_json lanes_data(const TimelineSources& sources);

}  // namespace assize::reports
