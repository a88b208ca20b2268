#pragma once

// The runs without faults, with which the results of an application are compared. See
// docs/guides/services.md.

#include <string>
#include <string_view>
#include <vector>

#include "checkers/core/delivery_summary.h"
#include "scenarios/plan/plan.h"

namespace assize::scenarios::serve {

/// Returns the content of kResultsFile.
std::string to_results_json(const checkers::ObservedResults& observed);

/// Runs the plan twice without its faults, with the same input and with two seeds. Returns the
/// results as a JSON array. Each run is a child `assize serve`, which gets `options` and `command`.
/// A run that fails has a problem in the place of its results.
std::string run_references(const Plan& plan, const std::vector<std::string>& options,
                           const std::vector<std::string>& command, bool has_virtual_time);

/// Reads the result of run_references(). Each element has `results` results, or a problem.
std::vector<checkers::ObservedResults> references_in(std::string_view json, std::size_t results);

}  // namespace assize::scenarios::serve
