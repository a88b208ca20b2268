#pragma once

#include <optional>
#include <string>
#include <vector>

#include "checkers/app/traffic.h"
#include "checkers/verdict.h"

namespace assize::checkers::app {

/// An input and the outputs that have the same identity.
struct Case {
    Item input;  // If the application reported no inputs, this is the first output instead.
    std::vector<Item> outputs;
    /// A second copy of the input, if the copies of the input account for all outputs.
    std::optional<Item> duplicate = std::nullopt;
};

/// The result of comparing the inputs of a Delivery with its outputs.
struct Comparison {
    DeliverySummary summary;  // The causes in the summary are not filled in.
    /// The first lost input. Inputs that the application lost take priority.
    std::optional<Case> first_lost = std::nullopt;
    std::optional<Case> first_repeated = std::nullopt;
    /// The number of identities that have an output although all their inputs are in aborted
    /// transactions (Adya's anomaly G1a).
    std::int64_t aborted = 0;
    std::optional<Case> first_aborted = std::nullopt;
    /// If no violation was found, these two fields say why at-least-once (`doubt_of_loss`) or
    /// at-most-once (`doubt_of_repeat`) is undecided. An empty string means that the guarantee
    /// held.
    std::string doubt_of_loss = {};
    std::string doubt_of_repeat = {};
};

/// Counts the inputs of a delivery that have no output or too many outputs
/// (docs/guides/applications.md#declaring-guarantees).
///
/// Each send that wrote an identity to the input requires one output with that identity, unless it
/// may be a duplicate. A duplicate may have its own output with DeliveryRule::keeps_duplicates, if
/// the identities of the input are not unique anyway, or if there is no evidence that it is one.
///
/// An input without an output counts as lost only if the output can no longer arrive. That is the
/// case when the group has committed an offset past the input, or when the application has finished
/// all its work. If the application was stopped early, DeliveryRule::within must also have passed
/// since that commit. The absence of repeats is certain only if that time has passed since the last
/// fault and the last input.
/// Requires: `delivery` is an element of `all`.
Comparison compare(const DeliveryRule& delivery, const std::vector<DeliveryRule>& all,
                   const Traffic& traffic);

/// Returns an output that a broker acknowledged but that is missing from all logs. Returns null if
/// the case has no such output, or if a breach of client.protocol caused the loss.
const Item* lost_by_cluster(const Case& lost, const Traffic& traffic);

/// Returns true if the application has passed over an input although nothing went wrong: the run
/// had no fault, and no output of the input has failed. A filter does this on purpose.
bool is_passed_over(const Case& lost, const DeliveryRule& delivery, const Traffic& traffic);

}  // namespace assize::checkers::app
