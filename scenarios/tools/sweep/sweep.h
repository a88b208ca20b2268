#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "scenarios/batch/outcome.h"
#include "sim/result.h"

namespace assize::scenarios {

/// The run of one combination of values.
struct SweepRun {
    std::vector<std::string> values;  // One for each of Sweep::keys, as the user wrote it.
    std::string reproduce = {};       // The command that runs it alone.
    std::optional<Outcome> outcome = std::nullopt;  // None until it has ended.
};

/// The runs of one scenario with all combinations of some settings.
struct Sweep {
    std::string scenario = {};
    std::vector<std::string> keys = {};  // As for --set.
    std::vector<SweepRun> runs = {};     // The value of the first key changes fastest.

    /// Returns "key=value" for each key.
    std::vector<std::string> settings_of(const SweepRun& run) const;
};

inline constexpr std::size_t kSweepRunsMost = 10'000;

/// Returns the combinations of options such as "cluster.brokers=3,5". A comma within brackets,
/// braces or quotes belongs to a value. Does not check that a scenario accepts keys and values.
/// Fails: with a message, for another form, a repeated key or value, a password, or too many runs.
sim::Result<Sweep, std::string> sweep_of(const std::vector<std::string>& options);

}  // namespace assize::scenarios
