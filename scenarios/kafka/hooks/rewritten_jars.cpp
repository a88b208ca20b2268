#include "scenarios/kafka/hooks/rewritten_jars.h"

#include <fmt/format.h>

#include <algorithm>
#include <fstream>

#include "scenarios/kafka/nodes/java.h"
#include "sim/native/os/output_file.h"

namespace assize::scenarios::real {

namespace {

constexpr std::string_view kSourceOfHooks =
#include "scenarios/kafka/hooks/Hooks.java.inc"
    ;
constexpr std::string_view kSourceOfReport =
#include "scenarios/kafka/hooks/Report.java.inc"
    ;
constexpr std::string_view kSourceOfRewriter =
#include "scenarios/kafka/hooks/Rewriter.java.inc"
    ;
constexpr std::string_view kPomOfJacoco =
#include "scenarios/kafka/hooks/pom.xml.inc"
    ;
constexpr std::string_view kSumOfJacoco =
    "ac36d1335bc50eee129b394abebac35f8d2acbb7d5a28b2bd61f6a2024e161c9";

/// Parts of the names of Kafka's jars whose code no node and no client executes.
constexpr std::string_view kUnusedJars[] = {"-streams", "-tools",   "-test",     "-shell",
                                            "-sources", "-javadoc", "-scaladoc", "-log4j"};

bool is_rewritten(const std::filesystem::path& jar) {
    const std::string name = jar.filename().string();
    return name.starts_with("kafka") && std::ranges::none_of(kUnusedJars, [&](auto part) {
               return name.find(part) != name.npos;
           });
}

/// Returns the release's Java with the class path of Rewriter and Report.
sim::Result<Distribution, std::string> tools_for(Distribution kafka, const Progress& progress) {
    const std::filesystem::path libraries = cache_folder() / "jars-jacoco-0.8.12";
    TRY(make_once(libraries, [&](const std::filesystem::path& part) {
        if (progress) progress("fetching ASM and JaCoCo with Maven");
        return fetch_jars({kPomOfJacoco, "ASM and JaCoCo",
                           "do without stalls and coverage (a hunt needs --stalls 0)"},
                          part);
    }));
    kafka.jars = jars_in(libraries);
    if (sum_of(kafka.named_jars()) != kSumOfJacoco) {
        return sim::Failure(fmt::format(
            "the jars in `{}` have the wrong SHA-256 sum. Delete the folder to fetch them again",
            libraries.string()));
    }
    const std::filesystem::path compiled = kafka.derived / "rewriter";
    TRY(make_once(compiled, [&](const std::filesystem::path& part) {
        return compile_java(kafka,
                            {{"Hooks.java", kSourceOfHooks},
                             {"Report.java", kSourceOfReport},
                             {"Rewriter.java", kSourceOfRewriter}},
                            part);
    }));
    kafka.jars.push_back(compiled / "classes");
    return kafka;
}

/// Runs a tool in `folder`. The jars to rewrite follow its other arguments.
sim::Result<void, std::string> run_tool(const Distribution& kafka,
                                        std::vector<std::string> arguments,
                                        const std::filesystem::path& folder,
                                        const Progress& progress = {}) {
    for (const std::filesystem::path& jar : kafka.jars) {
        if (is_rewritten(jar)) arguments.push_back(jar.string());
    }
    const Distribution tools = TRY(tools_for(kafka, progress));
    return run_to_end(java_command(tools, arguments), logging_to(folder / "java.log"))
        .map_error([&](const std::string& output) {
            return fmt::format("ASM or JaCoCo failed for Kafka {}:\n{}", kafka.version, output);
        });
}

}  // namespace

sim::Result<Distribution, std::string> with_jars(Distribution original, Jars jars,
                                                 const Progress& progress) {
    if (jars == Jars::kOriginal) return original;
    const std::string kind = kJarsWords[static_cast<std::size_t>(jars)];
    const std::filesystem::path folder = original.derived / ("with-" + kind);
    TRY(make_once(folder, [&](const std::filesystem::path& part) {
        return run_tool(original, {"Rewriter", kind}, part, progress);
    }));
    Distribution copy = std::move(original);
    for (std::filesystem::path& jar : copy.jars) {
        if (is_rewritten(jar)) jar = folder / "jars" / jar.filename();
    }
    copy.rewritten = folder;
    copy.derived = folder / "derived";
    return copy;
}

bool may_replace_with_report(const std::filesystem::path& folder) {
    std::error_code ignored;
    return !exists(folder, ignored) || std::filesystem::is_empty(folder, ignored) ||
           exists(folder / "lines.tsv", ignored) || exists(folder / "probes", ignored);
}

sim::Result<std::vector<CoveredLines>, std::string> write_coverage_report(
    const Distribution& original, const std::string& probes, const std::filesystem::path& folder) {
    const Distribution probed = TRY(with_jars(original, Jars::kCoverage));
    std::error_code ignored;
    std::filesystem::remove_all(folder, ignored);
    TRY(os::write_whole_file(folder / "probes", probes));
    TRY(run_tool(original, {"Report", probed.rewritten / "probes.tsv"},
                 std::filesystem::absolute(folder)));
    std::vector<CoveredLines> all;
    std::ifstream table(folder / "lines.tsv");
    for (CoveredLines each; table >> each.jar >> each.executed >> each.all;) all.push_back(each);
    for (const char* name : {"probes", "java.log"}) std::filesystem::remove(folder / name, ignored);
    return all;
}

}  // namespace assize::scenarios::real
