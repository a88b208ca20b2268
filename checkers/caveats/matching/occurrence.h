#pragma once

#include <cstdint>
#include <limits>
#include <string>
#include <vector>

#include "checkers/core/caveat_info.h"
#include "checkers/core/violation.h"

namespace assize::checkers {

inline constexpr sim::EventId kEndOfRun{std::numeric_limits<std::uint64_t>::max()};

/// An event of a run that can lead to violations.
struct Cause {
    sim::EventId event;
    std::string text;                       // A sentence without a full stop.
    std::vector<WitnessStep> witness = {};  // Steps to add to those of a violation.
};

/// The cause of a caveat in one run, and a part of the run that it has touched.
struct Occurrence {
    const CaveatInfo* caveat;
    Anomalies explains;
    Scope scope;
    Cause cause;
    sim::EventId until = kEndOfRun;
};

/// Returns true if the anomaly of the violation is listed, its time is between the cause and
/// `until`, and its scope is within that of the occurrence. Nothing else compares these.
bool explains(const Occurrence& occurrence, const Violation& violation);

}  // namespace assize::checkers
