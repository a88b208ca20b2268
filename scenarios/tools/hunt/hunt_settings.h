#pragma once

#include <filesystem>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "scenarios/tools/hunt/hunt.h"
#include "scenarios/tools/run/load_plan.h"
#include "sim/result.h"

namespace assize::scenarios {

/// The options of `assize hunt` as the user wrote them. Empty: the default.
struct HuntSettings {
    std::vector<std::string> paths;
    std::string seed;
    std::string budget;
    std::string runs;
    std::string max_fail;
    std::string workers;
    std::string shard;
    std::string out;
    std::string corpus;
    std::string new_to;
    std::string junit;
    std::string bug;
    std::string speed;
    std::vector<std::string> command;  // The application; empty: simulated clients.
    std::vector<std::string> settings;
    std::optional<std::string> broker_config;
    checkers::CaveatPolicy caveats;
    bool strict = false;
    bool all_probes = false;
    bool no_shrink = false;
    /// Only the full program links MPI, so it supplies join_mpi_ranks().
    std::unique_ptr<Ranks> (*join_ranks)() = nullptr;

    /// Returns the folder for the results: `out`, or a folder of the shard below out/.
    std::filesystem::path folder(const Shard& part) const;
};

/// Returns " -- COMMAND ARG..." for a shell, or nothing if there is no command.
std::string application_words(const HuntSettings& settings);

/// Sets `seed`, `shard`, `limits` and `workers`. Returns an error for an invalid option.
std::optional<LoadError> take_limits(const HuntSettings& settings, HuntOptions& options);

/// Reads the files that the options name, and returns the hunt without its callbacks.
/// Fails: kUsage for an invalid option, kBadInput for an invalid file.
sim::Result<HuntOptions, LoadError> hunt_options(const HuntSettings& settings);

}  // namespace assize::scenarios
