#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace assize::checkers {

/// Counts what happened to the records that a real application had to deliver. See
/// docs/guides/applications.md#declaring-guarantees.
/// Invariant: records = once + repeated + lost + behind + unchecked.
struct DeliverySummary {
    /// The name of the input topic, or an empty string if the application has no input topic. Such
    /// an application instead reports the ID of each input that it has accepted.
    std::string from;
    std::string to;  // The output topic. If it is empty, `group` only had to process the records.
    std::string group;      // group.id
    std::string guarantee;  // "exactly-once", "at-least-once" or "at-most-once".
    std::int64_t records = 0;
    std::int64_t once = 0;
    std::int64_t repeated = 0;
    /// Records that have no output. If `to` is empty, these are the records that `group` skipped.
    std::int64_t lost = 0;
    /// Records that have no output yet, but might have got one if the application had run longer.
    std::int64_t behind = 0;
    /// Records that were deleted, could not be read at the end, or could not be identified.
    std::int64_t unchecked = 0;

    std::int64_t extra_copies = 0;      // The number of extra copies of the repeated records.
    std::int64_t lost_by_cluster = 0;   // Records lost after a broker acknowledged their output.
    std::int64_t without_identity = 0;  // Inputs and outputs that could not be identified.
    std::int64_t without_input = 0;     // Outputs that match no input.
    /// Sentences that describe the likely causes and how to fix them.
    std::vector<std::string> causes = {};
};

/// A record of a result, in printable form. A line of a command has an empty key, unless the last
/// value of each key is compared.
struct ResultRecord {
    std::string key;
    std::string value;
    auto operator<=>(const ResultRecord&) const = default;
};

/// The results of a real application in one run (see [[app.result]] in docs/guides/services.md).
struct ObservedResults {
    std::string problem = {};  // The reason why the results are not known, or an empty string.
    std::uint64_t input = 0;   // A hash of the records that the scenario's producers have written.
    std::vector<std::vector<ResultRecord>> results = {};  // Each result is sorted.
};

/// The comparison of one result with the result of the runs without faults.
struct ResultSummary {
    std::string of;            // A topic, or a command in backticks.
    std::int64_t records = 0;  // The number of records that were expected, or of keys.
    std::int64_t differing = 0;
    std::vector<std::string> examples = {};  // Sentences about the first differences.
    /// The table with which `of` must agree. If it is set, it takes the place of those runs.
    std::string table = {};
};

/// A check that was not performed, because the session did not ask for it or because the run is
/// missing the necessary events.
struct MissingCheck {
    std::string sentence;                 // "whether each record of orders reached invoices ..."
    std::vector<std::string> lines = {};  // The TOML lines that add the check to the scenario.
};

}  // namespace assize::checkers
