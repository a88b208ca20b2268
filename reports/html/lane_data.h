#pragma once

#include <nlohmann/json.hpp>

#include "reports/timeline/sources.h"

namespace assize::reports {

// These functions describe the lanes of the HTML report, which match the lanes in pictures.

/// Returns the periods of the lanes as ranges of event indexes. A period is a generation of a
/// group, a partition assignment of a consumer, or the term of a controller. The periods of
/// transactions are not included. There are many of them, so transactions_data() returns them in a
/// compact form.
nlohmann::ordered_json periods_data(const TimelineSources& sources);

/// Returns the periods of the transactions that the timeline is about. Each lane has four parallel
/// JSON arrays, with one entry for each period: "from" (the first event), "length", "kind" and
/// "number" (of the transaction). The entries of "from" and "number" are stored as the difference
/// from the previous entry.
nlohmann::ordered_json transactions_data(const TimelineSources& sources);

/// Returns the events of the role lanes. A role lane shows a role, such as a group's coordinator,
/// and not one process. Each event index is stored as the difference from the previous index.
nlohmann::ordered_json lanes_data(const TimelineSources& sources);

/// Returns pairs of a partition and the spans of its processes, as process_spans_by_partition()
/// has them. A span is its first event and its state.
nlohmann::ordered_json states_data(const TimelineSources& sources);

}  // namespace assize::reports
