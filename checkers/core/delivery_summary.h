#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace assize::checkers {

/// The records that a real application had to deliver, and the result (docs/applications.md).
/// Invariant: records = once + repeated + lost + behind + unchecked.
struct DeliverySummary {
    std::string from;       // A topic. Empty: the IDs that were reported as accepted.
    std::string to;         // A topic. Empty: `group` had to process them.
    std::string group;      // group.id
    std::string guarantee;  // "exactly-once", "at-least-once" or "at-most-once".
    std::int64_t records = 0;
    std::int64_t once = 0;
    std::int64_t repeated = 0;
    std::int64_t lost = 0;       // Skipped, for a group.
    std::int64_t behind = 0;     // The application may still have delivered them.
    std::int64_t unchecked = 0;  // Deleted, not readable at the end, or without identity.

    std::int64_t extra_copies = 0;      // Of the repeated ones.
    std::int64_t lost_by_cluster = 0;   // Of the lost ones: a broker had acknowledged the output.
    std::int64_t without_identity = 0;  // Inputs and outputs.
    std::int64_t without_input = 0;     // Outputs.
    std::vector<std::string> causes = {};  // Sentences with the likely causes and their remedies.
};

/// A check that a session did not ask for, or that a run has no facts for.
struct MissingCheck {
    std::string sentence;                 // "whether each record of orders reached invoices ..."
    std::vector<std::string> lines = {};  // Of TOML, for the scenario.
};

}  // namespace assize::checkers
