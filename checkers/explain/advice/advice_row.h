#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "checkers/core/run_config.h"
#include "checkers/core/run_impact.h"
#include "checkers/explain/advice/affected_sends.h"
#include "checkers/properties/run_state.h"
#include "checkers/verdict.h"

namespace assize::checkers {

class ImpactCollector;

/// A run with an impact, as the table of advice looks at it.
struct Situation {
    const Verdict& verdict;
    const RunConfig& setup;
    const AffectedSends& affected;
    const RunState& state;
    const ImpactCollector& impacts;
    std::string_view key;  // Of the row.
};

/// A key with a value that made an impact possible, and a better one.
struct Change {
    std::string where;  // As in Advice.
    std::string present;
    std::string proposed;
};

/// A row of the table: for this impact, with this configuration, another value of the key would
/// have prevented it.
struct AdviceRow {
    Impact impact;
    std::optional<Property> property;  // That would have held.
    std::string_view key;
    std::string_view cost;
    /// Returns a change for each client, topic or cluster whose value made the impact possible.
    std::vector<Change> (*find)(const Situation& run);
};

/// The table, sorted by impact. Each row is tested by tests/scenarios/advice.
std::span<const AdviceRow> advice_table();

}  // namespace assize::checkers
