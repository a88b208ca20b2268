#pragma once

// The inputs of a verdict, apart from the trace. CheckerSet turns them into the verdict, and
// nothing changes the verdict afterwards
// (docs/internals/decisions.md#detect-then-judge-then-explain).

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "checkers/properties/property.h"
#include "checkers/verdict.h"

namespace assize::checkers {

/// The user's requirements for a run, in addition to Kafka's guarantees.
struct Requirements {
    /// An expectation about an unknown guarantee is never met.
    std::vector<Expectation> expectations = {};
    CaveatPolicy policy = {};
    bool is_strict = false;  // See Verdict::is_strict.
    bool has_limits = true;  // If false, RunConfig::limits do not apply.
    /// True if a test requires that acknowledged records are lost. This becomes an expectation
    /// about the guarantee that reports the loss.
    bool expects_loss = false;
    /// True if the run is undecided when its first record is sent after the end of its faults.
    bool needs_records_in_faults = false;
};

/// The results of the checks that need more than the trace, such as the report of a real
/// application or the files of a real node. The members without a comment are added to the
/// verdict's members of the same names.
struct OutsideEvidence {
    /// False if the run has not got to the end of its plan. It then cannot show that an expected
    /// violation does not happen, or that a limit is met.
    bool is_complete = true;
    /// At most one entry for each guarantee. The trace must not be sufficient to check it.
    std::vector<Findings> findings = {};
    /// The guarantees of the cluster that also depend on an application whose checks did not pass.
    std::vector<Property> unproven = {};
    /// Returns the party that is responsible for a violated guarantee. Set only with real clients.
    std::function<Responsibility(const PropertyVerdict&)> party_for = {};

    std::vector<ImpactTotal> impacts = {};
    std::vector<ReaderAccount> readers = {};
    std::vector<DeliverySummary> deliveries = {};
    std::vector<Advice> advice = {};
    std::vector<MissingCheck> missing_checks = {};
    std::vector<std::string> unknowns = {};
    /// An entry for `unknowns` that is left out if the checkers find a loss, or empty.
    std::string suspected_loss = {};
    std::optional<ClientsSummary> clients = std::nullopt;
    std::optional<CommandFailure> command_failure = std::nullopt;
    std::vector<ResultSummary> results = {};
    bool is_app_unchecked = false;
    /// The results of the application, with which other runs can be compared. They are not a part
    /// of the verdict.
    ObservedResults observed = {};
};

}  // namespace assize::checkers
