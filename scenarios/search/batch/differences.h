#pragma once

// Differential testing, which compares a run on real processes with the model's runs of the same
// plan. See docs/hunt.md#comparing-the-model-with-kafka.

#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/search/batch/outcome.h"

namespace assize::scenarios {

/// The value of Failure::property for a difference between the model and real processes.
inline constexpr const char* kDifferenceProperty = "difference";

/// The kinds of events whose field `error` is an error that a client has received.
/// The errors of commits are taken from the OffsetCommit responses instead. The Java consumer has
/// an event for each request of a commit, whereas the model has one event for all of them.
inline constexpr std::string_view kEventsWithClientErrors[] = {
    "call_failed",           "operator_answered", "producer_batch_retried",
    "producer_batch_failed", "producer_failed",   "transaction_ended"};

/// The names of the guarantees that a run has violated, and the errors that its clients got after
/// the warm-up. An error has the form "REQUEST_TIMED_OUT in producer_batch_retried".
using Symptoms = std::set<std::string>;

/// Like run(), but also adds the symptoms of the run to `symptoms`.
RunResult run_for_symptoms(const Plan& plan, RunOptions options, Symptoms& symptoms);

/// The number of simulated runs that must all disagree with the real runs.
inline constexpr std::uint64_t kSeedsOfComparison = 32;

/// Runs the plan again, on real processes or on the model, after adding `offset` to its seed.
/// Returns std::nullopt if the run has no complete verdict.
using RunAgain = std::function<std::optional<Symptoms>(bool is_real, std::uint64_t offset)>;

/// Returns a failure for each symptom that two real runs have and no simulated run has, or the
/// other way round. `real` belongs to the first real run. Further runs are made only while such a
/// symptom is possible. Returns std::nullopt if one of them has no verdict.
std::optional<std::vector<Failure>> differences_from_model(const Symptoms& real,
                                                           const RunAgain& run_again);

}  // namespace assize::scenarios
