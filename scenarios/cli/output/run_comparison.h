#pragma once

#include <cstddef>
#include <optional>
#include <vector>

#include "checkers/verdict.h"
#include "scenarios/cli/examined_run.h"
#include "scenarios/cli/output/aligned_runs.h"

namespace assize::scenarios {

/// The first difference of two runs, and what both say about the same subject.
struct RunComparison {
    std::optional<std::size_t> first_difference;        // Place in both logs. None: they are equal.
    std::vector<checkers::SubjectRange> subjects = {};  // Empty: the faults and their effects.
    /// The events of both timelines: a few from before the first difference, then all.
    std::vector<AlignedRow> rows = {};
};

/// `rows_most`: for each timeline.
RunComparison compare(const ExaminedRun& one, const ExaminedRun& other, std::size_t rows_most);

}  // namespace assize::scenarios
