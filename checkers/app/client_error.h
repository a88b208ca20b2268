#pragma once

#include "checkers/core/violation.h"
#include "checkers/core/witness.h"

namespace assize::checkers::app {

/// Returns a violation or a doubt about a real client, with the description in `reported`. It
/// precedes all events, so that no known cause in the cluster excuses the client.
inline Violation client_error(const PropertyVerdict& reported, const Guarantee& guarantee,
                              std::int64_t cases) {
    return {.anomaly = Anomaly::kClientError,
            .scope = {},
            .at = sim::EventId(0),
            .describe = describe_as(reported),
            .cases = cases,
            .guarantee = guarantee};
}

}  // namespace assize::checkers::app
