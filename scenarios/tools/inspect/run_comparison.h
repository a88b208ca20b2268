#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "checkers/verdict.h"
#include "scenarios/tools/inspect/aligned_runs.h"
#include "scenarios/tools/inspect/examined_run.h"

namespace assize::scenarios {

/// The first difference of two runs, and what both say about the same subject.
struct RunComparison {
    std::optional<std::size_t> first_difference;        // The number of events before it, if any.
    std::vector<checkers::SubjectRange> subjects = {};  // Empty: the faults and their effects.
    /// The events of both timelines: a few from before the first difference, then all.
    std::vector<AlignedRow> rows = {};
};

/// `rows_most`: for each timeline. The log of a long run is read again, with the events that the
/// comparison is about. Fails: a trace cannot be read.
sim::Result<RunComparison, std::string> compare(ExaminedRun& one, ExaminedRun& other,
                                                std::size_t rows_most);

/// Returns the place in a log of the event that follows so many; none if the run has ended there.
std::optional<std::size_t> place_after(const reports::EventLog& log, std::size_t events);

}  // namespace assize::scenarios
