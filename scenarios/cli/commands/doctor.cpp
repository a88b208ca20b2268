#include <fmt/format.h>

#include <algorithm>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "reports/drawing/graphviz.h"
#include "reports/json/json_text.h"
#include "scenarios/cli/build_info.h"
#include "scenarios/cli/command.h"
#include "scenarios/cli/machine_info.h"
#include "scenarios/cli/options/scenario_library.h"
#include "scenarios/cli/output/print_error.h"

namespace assize::scenarios {

namespace {

struct Report {
    const BuildInfo& build;
    Machine machine;
    std::string picture_error;                     // Empty if all formats can be drawn.
    std::optional<std::vector<Package>> packages;  // Those of a build: none if it is installed.
    std::vector<std::string> missing;              // Names of packages.
};

// Graphviz loads its renderers at run time, so only a drawing shows that they are there.
std::string try_to_draw() {
    using Format = reports::Graphviz::Format;
    reports::Graphviz graphviz;
    for (const Format format : {Format::kSvg, Format::kPng, Format::kPdf}) {
        const auto drawing = graphviz.draw(R"(graph { a [pos="0,0"] })", format);
        if (!drawing) return drawing.error();
    }
    return "";
}

Report examine() {
    Report report{
        .build = build_info(),
        .machine = inspect_machine(),
        .picture_error = try_to_draw(),
        .packages = is_installed() ? std::vector<Package>{} : inspect_packages(),
        .missing = {},
    };
    if (report.packages) {
        for (const Package& package : *report.packages) {
            if (!package.version) report.missing.push_back(package.name);
        }
    }
    return report;
}

std::string_view or_else(std::string_view text, std::string_view when_empty) {
    return text.empty() ? when_empty : text;
}

void print_text(const Report& report) {
    fmt::print("{}\n\n", version_line());
    fmt::print("{:<12}{}\n", "compiler", report.build.compiler);
    fmt::print("{:<12}{}\n", "build", report.build.build_type);
    fmt::print("{:<12}{}\n", "kernel", report.machine.kernel);
    fmt::print("{:<12}{}, {} cores\n", "processor", report.machine.processor, report.machine.cores);
    fmt::print("{:<12}{}\n", "scenarios", or_else(library_folder().string(), "not found"));
    fmt::print("{:<12}{}\n", "pictures", or_else(report.picture_error, "svg, png, pdf"));

    fmt::print("\n{:<26}{:<12}{}\n", "dependency", "found", "needs");
    for (const Dependency& each : report.build.dependencies) {
        fmt::print("{:<26}{:<12}{}\n", each.name, or_else(each.found, "unnumbered"),
                   or_else(each.required, "any"));
    }
    if (is_installed()) {
        fmt::print("\nthis program is installed: the versions above are those of its build\n");
        return;
    }

    fmt::print("\n{:<26}{}\n", "package", "installed");
    if (!report.packages) fmt::print("unknown: dpkg-query is not installed\n");
    for (const Package& each : report.packages.value_or(std::vector<Package>{})) {
        fmt::print("{:<25} {}\n", each.name, each.version.value_or("MISSING"));
    }

    fmt::print("\n{}\n", report.missing.empty()
                             ? "no package is missing"
                             : fmt::format("missing; run: sudo apt-get install {}",
                                           fmt::join(report.missing, " ")));
}

using Json = nlohmann::ordered_json;

Json or_null(std::string_view text) {
    return text.empty() ? Json() : Json(text);
}

void print_json(const Report& report) {
    Json dependencies = Json::array();
    for (const Dependency& each : report.build.dependencies) {
        dependencies.push_back({{"name", each.name},
                                {"required", or_null(each.required)},
                                {"found", or_null(each.found)}});
    }
    Json packages;  // Null if unknown.
    if (report.packages) {
        packages = Json::array();
        for (const Package& each : *report.packages) {
            packages.push_back({{"name", each.name},
                                {"installed", each.version.has_value()},
                                {"version", or_null(each.version.value_or(""))}});
        }
    }
    const Json document{
        {"version", report.build.version},
        {"git", report.build.git_revision},
        {"compiler", report.build.compiler},
        {"build_type", report.build.build_type},
        {"kernel", report.machine.kernel},
        {"processor", report.machine.processor},
        {"cores", report.machine.cores},
        {"installed", is_installed()},
        {"scenarios", or_null(library_folder().string())},
        {"picture_error", or_null(report.picture_error)},
        {"dependencies", dependencies},
        {"packages", packages},
        {"missing", report.missing},
    };
    fmt::print("{}", reports::json_text(document, reports::JsonLayout::kDocument));
}

}  // namespace

Command add_doctor(CLI::App& line, const CommonOptions& common) {
    CLI::App* parser = line.add_subcommand("doctor", "Show build information and missing packages");
    return Command{.parser = parser, .run = [&common] {
                       const Report report = examine();
                       common.json ? print_json(report) : print_text(report);
                       const bool is_well = report.missing.empty() && report.picture_error.empty();
                       return is_well ? ExitCode::kHeld : ExitCode::kInternal;
                   }};
}

}  // namespace assize::scenarios
