#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/planted_bug.h"
#include "scenarios/console/print_error.h"
#include "scenarios/format/java_properties.h"
#include "scenarios/plan/plan.h"
#include "scenarios/plan/secrets.h"
#include "scenarios/run/exit_code.h"
#include "sim/result.h"

namespace assize::scenarios {

/// Stands for the default swarm of `assize hunt` instead of a path: its seeds can be run alone.
inline constexpr const char* kSwarmPath = "swarm";

/// The plan selected by the command line.
struct PlanChoice {
    std::string path;  // Of a scenario or a plan; or kSwarmPath.
    std::optional<std::uint64_t> seed = std::nullopt;
    std::vector<std::string> settings = {};  // "key=value"; shown only by set_options().
    std::optional<model::PlantedBug> bug = std::nullopt;
    std::optional<std::string> broker_config = std::nullopt;  // The path of a server.properties.
    checkers::CaveatPolicy caveats = {};  // Part of the command, but not of the plan.
    bool strict = false;                  // Likewise.
};

/// The reason why a plan could not be loaded, one error per line.
struct LoadError {
    ExitCode code;
    std::string why;
};

inline LoadError bad_input(std::string why) {
    return {ExitCode::kBadInput, std::move(why)};
}

inline LoadError bad_usage(std::string why) {
    return {ExitCode::kUsage, std::move(why)};
}

/// Prints each line of the error to standard error, and returns its code.
inline ExitCode print_error(const LoadError& error) {
    return print_error_lines(error.code, error.why);
}

/// Returns the content of a file. Fails: kBadInput.
sim::Result<std::string, LoadError> read_text(const std::string& path);

/// Returns the content of a file, or of the library's scenario of that name. Fails: kBadInput.
sim::Result<std::string, LoadError> read_scenario_text(const std::string& name_or_path);

/// Reads the file of --broker-config; an empty one if there is no path. Fails: kBadInput.
sim::Result<BrokerFile, LoadError> read_broker_file(const std::optional<std::string>& path);

/// Draws the plan of a seed of the default swarm. Fails: kUsage for a setting that it does not
/// take.
sim::Result<Plan, LoadError> draw_chosen(const PlanChoice& choice);

/// Plants the bug of `--bug`, if any. Fails: kBadInput if it needs the other mode of the cluster.
sim::Result<Plan, LoadError> with_bug(Plan plan, std::optional<model::PlantedBug> bug);

/// Reads the file and draws the random parts of a scenario. The seed and planted bug of a plan are
/// kept unless others are given. `secrets`, unless it is null, gets the real passwords.
sim::Result<Plan, LoadError> load_plan(const PlanChoice& choice, Secrets* secrets = nullptr);
/// Does the same with the text of the file.
sim::Result<Plan, LoadError> load_plan(const PlanChoice& choice, std::string_view text,
                                       Secrets* secrets = nullptr);

/// Returns " --set key=value" for each setting, with the plan's stand-ins in place of passwords.
std::string set_options(const PlanChoice& choice);

/// Returns the command that creates this plan: "assize run scenarios/x.toml --seed 0x5eed41".
std::string command_for(const PlanChoice& choice, std::uint64_t seed);

/// The options that `run` and `serve` share.
struct PlanOptions {
    std::string path;
    std::string seed;
    std::vector<std::string> settings;
    std::string out = "out";
    std::optional<std::string> bug = std::nullopt;
    std::optional<std::string> broker_config = std::nullopt;
    bool strict = false;
    checkers::CaveatPolicy caveats = {};
};

/// Fails: with a message, if the seed or the planted bug is invalid.
sim::Result<PlanChoice, std::string> choice_of(const PlanOptions& options);

/// Parses a decimal or, after 0x, hexadecimal seed. Returns nothing if it is not a 64-bit number.
std::optional<std::uint64_t> parse_seed(std::string_view text);

/// Returns "42" for a small seed, and a text such as "0x5eed41" for a large one.
std::string seed_text(std::uint64_t seed);

/// Returns the planted bug of that name. Fails: with an error message that suggests another name.
sim::Result<model::PlantedBug, std::string> parse_bug(const std::string& name);

}  // namespace assize::scenarios
