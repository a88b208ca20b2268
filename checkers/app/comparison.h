#pragma once

#include <optional>
#include <string>
#include <vector>

#include "checkers/app/traffic.h"
#include "checkers/verdict.h"

namespace assize::checkers::app {

/// The inputs and outputs with one identity.
struct Case {
    Item input;  // For a delivery without a report, the first output.
    std::vector<Item> outputs;
};

/// The result of one delivery.
struct Comparison {
    DeliverySummary summary;                        // Without causes.
    std::optional<Case> first_lost = std::nullopt;  // Of those lost by the application, if any.
    std::optional<Case> first_repeated = std::nullopt;
    /// Identities with outputs that the input has only in aborted transactions (Adya's G1a).
    std::int64_t aborted = 0;
    std::optional<Case> first_aborted = std::nullopt;
    /// The reasons why a guarantee without a violation is undecided. Empty: it held.
    std::string doubt_of_loss = {};
    std::string doubt_of_repeat = {};
};

/// Counts the inputs of a delivery that have no output, or too many (docs/applications.md).
///
/// An identity belongs in the output once for each send that has it in the input, and may be there
/// once for each copy in the log. An input without output is lost only if none can come any more:
/// its group has committed an offset past it, or the application has done all its work.
/// Requires: `delivery` is one of `all`.
Comparison compare(const Delivery& delivery, const std::vector<Delivery>& all,
                   const Traffic& traffic);

/// Returns the output that a broker had acknowledged and that is in no log, or null.
const Item* lost_by_cluster(const Case& lost, const Traffic& traffic);

}  // namespace assize::checkers::app
