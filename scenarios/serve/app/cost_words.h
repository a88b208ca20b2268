#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "reports/trace/run_summary.h"

namespace assize::scenarios::serve {

/// Returns the sentence about a program that keeps the clock from jumping.
std::string restless_in_words(const reports::ProgramCost& cost);
/// Returns a sentence with the largest shares of the CPU time.
/// Requires: `cpu_ns`, whose keys are programs, has a value above zero.
std::string cpu_shares_in_words(const std::map<std::string, std::int64_t>& cpu_ns);

}  // namespace assize::scenarios::serve
