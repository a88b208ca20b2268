#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/planted_bug.h"
#include "scenarios/console/print_error.h"
#include "scenarios/plan/format/java_properties.h"
#include "scenarios/plan/plan.h"
#include "scenarios/plan/secrets.h"
#include "scenarios/run/exit_code.h"
#include "sim/result.h"

namespace assize::scenarios {

/// The user can give this word instead of a scenario's path. The plan then comes from the default
/// random generator of `assize hunt` (the "swarm"), so that one seed of a hunt can be run
/// separately.
inline constexpr const char* kSwarmPath = "swarm";

/// The plan selected by the command line.
struct PlanChoice {
    std::string path;  // The path of a scenario or a plan, or kSwarmPath.
    std::optional<std::uint64_t> seed = std::nullopt;
    /// Settings in the form "key=value". Print them only with set_options(), which hides passwords.
    std::vector<std::string> settings = {};
    std::optional<model::PlantedBug> bug = std::nullopt;
    std::optional<std::string> broker_config = std::nullopt;  // The path of a server.properties.
    /// The known causes of violations that the user has allowed or denied. This field and `strict`
    /// are not stored in the plan.
    checkers::CaveatPolicy caveats = {};
    bool strict = false;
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

/// Returns the content of a file.
/// Fails: the error is kBadInput if the file cannot be read.
sim::Result<std::string, LoadError> read_text(const std::string& path);

/// Returns the content of a file, or of the library scenario with this name.
/// Fails: the error is kBadInput if the scenario cannot be found or read.
sim::Result<std::string, LoadError> read_scenario_text(const std::string& name_or_path);

/// Like read_scenario_text(), but also accepts kSwarmPath, whose text is empty.
sim::Result<std::string, LoadError> read_chosen_text(const PlanChoice& choice);

/// Reads the file that --broker-config names. Returns an empty BrokerFile if there is no path.
/// Fails: the error is kBadInput if the file cannot be read or is invalid.
sim::Result<BrokerFile, LoadError> read_broker_file(const std::optional<std::string>& path);

/// Generates the plan for one seed with the default random generator of `assize hunt` (the
/// "swarm").
/// Fails: the error is kUsage if the swarm does not accept a setting.
sim::Result<Plan, LoadError> draw_chosen(const PlanChoice& choice);

/// Enables the planted bug that `--bug` names, if any.
/// Fails: the error is kBadInput if the bug requires the other cluster mode (KRaft or ZooKeeper).
sim::Result<Plan, LoadError> with_bug(Plan plan, std::optional<model::PlantedBug> bug);

/// Reads a scenario or a plan. For a scenario, chooses the values of its random parts. A plan keeps
/// its own seed and planted bug, unless `choice` overrides them. If `secrets` is not null, it
/// receives the real passwords.
sim::Result<Plan, LoadError> load_plan(const PlanChoice& choice, Secrets* secrets = nullptr);
/// Like load_plan() above, but takes the content of the file as `text`.
sim::Result<Plan, LoadError> load_plan(const PlanChoice& choice, std::string_view text,
                                       Secrets* secrets = nullptr);

/// Returns " --set key=value" for each setting. Passwords are replaced with the placeholders that
/// the plan uses.
std::string set_options(const PlanChoice& choice);

/// Returns the command that creates this plan, such as "assize run scenarios/x.toml --seed
/// 0x5eed41".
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

/// Parses the options. Fails: the seed or the name of the planted bug is invalid.
sim::Result<PlanChoice, std::string> choice_of(const PlanOptions& options);

/// Parses a decimal seed, or a hexadecimal seed with the prefix 0x. Returns std::nullopt if the
/// text is not a 64-bit number.
std::optional<std::uint64_t> parse_seed(std::string_view text);

/// Returns "42" for a small seed, and a text such as "0x5eed41" for a large one.
std::string seed_text(std::uint64_t seed);

/// Returns the planted bug with this name.
/// Fails: the name is unknown. The error message suggests a similar name.
sim::Result<model::PlantedBug, std::string> parse_bug(const std::string& name);

}  // namespace assize::scenarios
