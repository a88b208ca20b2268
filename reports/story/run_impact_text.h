#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "checkers/verdict.h"

namespace assize::reports {

/// One line of the summary of a run: "records" and "205 acknowledged, 113 lost".
struct ImpactLine {
    std::string of;
    std::vector<std::string> phrases;
};

/// A page that explains a violation has room for the longest outage only.
enum class OutageLines : bool { kLongest, kAll };

/// Returns what users saw of a run, in a few lines: their records, the sends that failed, the
/// outages with their causes, and the latency of sends. Only the first line is always there; the
/// others are left out if they would say nothing.
std::vector<ImpactLine> in_lines(const checkers::RunImpact& run_impact,
                                 OutageLines outages = OutageLines::kAll);

/// Returns a sentence for each kind of error that clients returned to their applications, with its
/// cause. Leaves out those that the text `told` or the other lines already explain.
std::vector<std::string> errors_in_words(const checkers::RunImpact& run_impact,
                                         std::string_view told);

/// Returns the changes of the configuration that would have prevented the impacts, one each:
/// "acks=all instead of 1 at producer-1: a send waits for all in-sync replicas". The same change at
/// several clients is one.
std::vector<std::string> in_words(const std::vector<checkers::Advice>& advice);

/// Returns "write_outage was 9.812 s (limit: 5 s)".
std::string in_words(const checkers::LimitVerdict& verdict);

}  // namespace assize::reports
