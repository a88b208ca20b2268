#pragma once

#include <filesystem>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/launch/load_plan.h"
#include "scenarios/search/hunt/hunt.h"
#include "sim/result.h"

namespace assize::scenarios {

/// The value of --shard that selects shard_of_environment().
inline constexpr std::string_view kAutoShard = "auto";

/// The options of `assize hunt` as the user wrote them. An empty string selects the default.
struct HuntSettings {
    std::vector<std::string> paths;
    std::string seed;
    std::string budget;
    std::string runs;
    std::string max_fail;
    std::string workers;
    std::string shard;
    std::string out;
    bool merges = false;  // If true, `paths` are the folders of shards.
    std::string corpus;
    std::string new_to;
    std::string junit;
    std::string bug;
    std::string speed;
    std::vector<std::string> command;  // The command that starts the application.
    bool has_sessions = false;         // False if the hunt uses simulated clients.
    std::vector<std::string> settings;
    std::optional<std::string> broker_config;
    checkers::CaveatPolicy caveats;
    bool strict = false;
    bool all_probes = false;
    bool no_shrink = false;
    bool systematic = false;
    std::string depth;
    std::string from_case;
    std::string only_case;
    bool virtual_time = false;
    std::optional<std::string> on;
    std::optional<std::string> clients;
    bool compare = false;
    bool coverage = false;
    std::optional<int> stalls;  // The most stalls of threads to draw for one run.
    static constexpr int kUsualScreen = 24;
    int screen = kUsualScreen;  // The number of simulated candidates for each real run.
    /// Replaces hunt_options() if is_real(). The command-line code sets it to real_hunt_options(),
    /// which belongs to a higher layer.
    sim::Result<HuntOptions, LoadError> (*real_options)(const HuntSettings&,
                                                        const CommonOptions&) = nullptr;
    /// Connects to the other MPI processes. The command-line code sets this to join_mpi_ranks().
    /// It is a pointer because only the full `assize` program links MPI.
    std::unique_ptr<Ranks> (*join_ranks)() = nullptr;

    bool is_systematic() const { return systematic || has_sessions; }
    bool is_real() const { return on || clients || compare; }
    /// Returns the folder for the results. This is `out` if it is set, and otherwise a folder for
    /// the shard below out/.
    std::filesystem::path folder(const Shard& part) const;
};

/// Returns " -- COMMAND ARG..." with shell quoting, or an empty string if there is no command.
std::string application_words(const HuntSettings& settings);

/// Returns a function for PlanSource::reproduce, whose commands are hunts with a single run.
std::function<std::string(std::uint64_t seed)> hunts_of_one_run(const HuntOptions& options);

/// Sets `seed`, `shard`, `limits` and `workers`. Returns an error for an invalid option.
std::optional<LoadError> take_limits(const HuntSettings& settings, HuntOptions& options);

/// Reads the files that the settings name, and returns the options of the hunt without callbacks.
/// Fails: the error is kUsage for an invalid option, and kBadInput for an invalid file.
sim::Result<HuntOptions, LoadError> hunt_options(const HuntSettings& settings);

}  // namespace assize::scenarios
