// Plays scripts to a real Kafka: random ones, to compare it with the model, and given ones, to
// record their transcripts.

#include <fmt/format.h>
#include <fnmatch.h>

#include <CLI/CLI.hpp>
#include <filesystem>
#include <fstream>
#include <map>
#include <sstream>
#include <string>
#include <vector>

#include "sim/native/os/stopwatch.h"
#include "tests/conformance/player.h"
#include "tests/conformance/real/comparison.h"
#include "tests/conformance/real/random_script.h"
#include "tests/conformance/real/real_node.h"
#include "tests/source_path.h"

namespace assize::conformance {
namespace {

constexpr int kNothingNew = 0;
constexpr int kNewDifference = 1;
constexpr int kWrongUse = 64;
constexpr int kBadFile = 65;
constexpr int kNoNode = 70;

const std::filesystem::path kToolFolder = source_path("tests/conformance/real");

struct RealOptions {
    std::uint64_t seed = 1;
    std::uint64_t scripts = 100;
    std::string on = "kafka:4.4.0";
    std::filesystem::path out = "out/conformance";
    std::string file;
};

int fail_with(int code, const std::string& message) {
    fmt::print(stderr, "{}\n", message);
    return code;
}

/// Returns true if a line of known_differences.txt has a pattern for this kind.
bool is_known_kind(const std::string& kind) {
    std::ifstream file(kToolFolder / "known_differences.txt");
    for (std::string line; std::getline(file, line);) {
        if (!line.starts_with('#') && fnmatch(line.c_str(), kind.c_str(), FNM_EXTMATCH) == 0) {
            return true;
        }
    }
    return false;
}

void report_new(const Divergence& found, std::uint64_t seed, const std::filesystem::path& out) {
    const std::filesystem::path path = out / fmt::format("seed_{}.transcript", seed);
    std::ofstream file(path);
    file << "# " << found.kind << "\n";
    for (const auto& [key, value] : found.transcript.cluster.settings) {
        file << "# node: " << key << "=" << value << "\n";
    }
    for (const Step& step : found.transcript.steps) file << to_line(step.keys) << "\n";
    fmt::print("new: {}\n  {}: {:.100}, {:.100}\n  {} steps in {}\n", found.kind,
               found.difference.path, found.difference.expected, found.difference.actual,
               found.script.steps.size(), path.string());
    std::fflush(stdout);
}

int play_random(const RealOptions& options) {
    const Json rules = Json::parse(std::ifstream(kToolFolder / "requests.json"));
    const auto node = start_real_node(options.on, opening(rules).cluster, options.out / "nodes");
    if (!node) return fail_with(kNoNode, node.error());
    BothTargets both(rules, node->address, static_cast<std::uint32_t>(os::seed_of_now()));
    std::map<std::string, std::size_t> kinds;  // The number of scripts of each.
    std::size_t responses = 0;
    std::size_t different = 0;
    std::size_t unrepeated = 0;
    bool has_new = false;
    for (std::uint64_t seed = options.seed; seed - options.seed < options.scripts; ++seed) {
        const auto script = draw_script(rules, seed);
        if (!script) return fail_with(kBadFile, "requests.json: " + script.error());
        if (!both.is_ready()) return fail_with(kNoNode, "the node does not answer");
        const std::size_t before = both.responses();
        auto found = both.compare(*script, Pace::kQuick);
        responses += both.responses() - before;
        if (!found) continue;
        if (!kinds.contains(found->kind)) found = both.confirm(*script);
        ++(found ? different : unrepeated);
        if (!found || kinds[found->kind]++ > 0 || is_known_kind(found->kind)) continue;
        has_new = true;
        report_new(both.shrink(*found), seed, options.out);
    }
    for (const auto& [kind, count] : kinds) {
        fmt::print("{:5}  {}  {}\n", count, is_known_kind(kind) ? "known" : "new  ", kind);
    }
    fmt::print(
        "{} scripts, {} answers: {} same, {} with a difference that did not repeat, {} "
        "different, of {} kinds\n",
        options.scripts, responses, options.scripts - different - unrepeated, unrepeated, different,
        kinds.size());
    return has_new ? kNewDifference : kNothingNew;
}

int record_file(const RealOptions& options) {
    std::stringstream text;
    text << std::ifstream(options.file).rdbuf();
    const auto at_line = [&](const ScriptError& error) {
        return fail_with(kBadFile,
                         fmt::format("{}:{}: {}", options.file, error.line, error.message));
    };
    const auto script = parse_script(text.str(), Responses::kOptional);
    if (!script) return at_line(script.error());
    const WantedCluster& wanted = script->cluster;
    if (wanted.nodes > 1 || wanted.has_zookeeper || !wanted.features.empty()) {
        return at_line({1, "expected a script for one node, without ZooKeeper or features"});
    }
    const auto node = start_real_node(options.on, wanted, options.out / "nodes");
    if (!node) return fail_with(kNoNode, node.error());
    SocketCluster cluster(node->address);
    const auto recorded = record(*script, cluster);
    if (!recorded) return at_line(recorded.error());
    auto step = recorded->steps.begin();
    std::size_t number = 0;
    for (std::string line; std::getline(text, line);) {
        const bool is_step = step != recorded->steps.end() && step->line == ++number;
        fmt::print("{}\n", is_step ? to_line(step++->keys) : line);
    }
    return kNothingNew;
}

int run_real(int argc, char** argv) {
    RealOptions options;
    CLI::App app(
        "Plays random scripts to a real Kafka and to the model, and shrinks each new kind "
        "of difference.\nExit code: 0 nothing new, 1 a new kind, 64 wrong use, 65 a bad "
        "file, 70 no node");
    app.option_defaults()->always_capture_default();
    app.add_option("--seed", options.seed, "The seed of the first script; the next ones count up");
    app.add_option("--scripts", options.scripts, "The number of scripts");
    app.add_option("--on", options.on,
                   "kafka:VERSION or kafka:FOLDER starts a node; port:N is one on 127.0.0.1");
    app.add_option("--out", options.out, "The folder for transcripts and the node's files");
    app.add_option("--record", options.file, "Only print this script with the node's answers")
        ->check(CLI::ExistingFile);
    try {
        app.parse(argc, argv);
        std::filesystem::create_directories(options.out);
        return options.file.empty() ? play_random(options) : record_file(options);
    } catch (const CLI::ParseError& error) {
        return app.exit(error) == 0 ? kNothingNew : kWrongUse;
    } catch (const Json::exception& error) {
        return fail_with(kBadFile, fmt::format("requests.json: {}", error.what()));
    } catch (const std::filesystem::filesystem_error& error) {
        return fail_with(kBadFile, error.what());
    }
}

}  // namespace
}  // namespace assize::conformance

int main(int argc, char** argv) {
    return assize::conformance::run_real(argc, argv);
}
