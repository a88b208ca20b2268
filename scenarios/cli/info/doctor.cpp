#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <nlohmann/json.hpp>
#include <optional>
#include <sstream>
#include <string>
#include <string_view>
#include <vector>

#include "reports/drawing/draw.h"
#include "scenarios/cli/info/info_commands.h"
#include "scenarios/console/build_info.h"
#include "scenarios/console/machine_info.h"
#include "scenarios/console/print_document.h"
#include "scenarios/launch/scenario_library.h"
#include "sim/native/os/subprocess.h"
#include "sim/native/supervisor/sandbox.h"

namespace assize::scenarios {
namespace {

/// A Debian package that the build requires.
struct Package {
    std::string name;
    /// The installed version, or std::nullopt if the package is not installed.
    std::optional<std::string> version;
};

/// Returns the packages in packages.txt, or std::nullopt if dpkg is not available.
std::optional<std::vector<Package>> inspect_packages() {
    std::vector<std::string> command{"dpkg-query", "--show",
                                     "--showformat=${db:Status-Status} ${Package} ${Version}\n"};
    std::vector<Package> packages;
    for (const std::string_view name : build_info().packages) {
        command.emplace_back(name);
        packages.push_back(Package{.name = std::string(name), .version = std::nullopt});
    }

    // Discard dpkg's errors about unknown packages. Such packages are recognized by their absence
    // from the output.
    const auto response = os::run_and_capture(command, os::StandardError::kDropped);
    if (!response) return std::nullopt;

    std::istringstream lines(response->standard_output);
    for (std::string status, name, version; lines >> status >> name && lines.get() == ' ';) {
        std::getline(lines, version);
        const auto package = std::ranges::find(packages, name, &Package::name);
        if (status == "installed" && package != packages.end()) package->version = version;
    }
    return packages;
}

struct DoctorReport {
    const BuildInfo& build;
    Machine machine;
    /// The error from drawing a test picture, or an empty string if all picture formats work.
    std::string picture_error;
    /// The Debian packages that are needed to build Assize. The list is empty if this program is an
    /// installed binary. It is std::nullopt if dpkg is not available.
    std::optional<std::vector<Package>> packages;
    std::vector<std::string> missing;  // The names of the missing packages.
    /// The reason why real Kafka cannot run in virtual time on this machine, if there is one.
    std::optional<std::string> obstacle = supervisor::find_obstacle();
};

// Draws a test picture in each format, and returns the error or an empty string. Graphviz loads its
// renderers at run time, so only drawing shows whether they are installed.
std::string try_to_draw() {
    using Format = reports::PictureFormat;
    for (const Format format : {Format::kSvg, Format::kPng, Format::kPdf}) {
        const auto drawing = reports::draw_dot(R"(graph { a [pos="0,0"] })", format);
        if (!drawing) return drawing.error();
    }
    return "";
}

DoctorReport examine_installation() {
    DoctorReport report{
        .build = build_info(),
        .machine = inspect_machine(),
        .picture_error = try_to_draw(),
        .packages = is_installed() ? std::vector<Package>{} : inspect_packages(),
        .missing = {},
    };
    for (const Package& package : report.packages.value_or(std::vector<Package>{})) {
        if (!package.version) report.missing.push_back(package.name);
    }
    return report;
}

std::string or_else(std::string_view text, std::string_view when_empty) {
    return std::string(text.empty() ? when_empty : text);
}

reports::Document doctor_document(const DoctorReport& report) {
    using reports::Document;
    const char* const problem = !report.missing.empty()         ? "some packages are not installed"
                                : !report.picture_error.empty() ? "Assize cannot draw pictures"
                                                                : nullptr;
    Document document = problem ? Document(reports::Tone::kBad, "PROBLEM", problem)
                                : Document(reports::Tone::kGood, "READY",
                                           "nothing that Assize needs is known to be missing");
    if (!report.missing.empty())
        document.code("Install them",
                      fmt::format("sudo apt-get install {}", fmt::join(report.missing, " ")));
    if (!report.packages)
        document.paragraph(
            "The packages could not be checked, because dpkg-query is not installed.");
    if (report.obstacle) {
        document.paragraph(
            "A real Kafka can run only in real time here. Assize " + *report.obstacle,
            reports::Tone::kUnsure);
    }
    document.footer();
    document.table(
        {},
        {{"Version", version_line()},
         {"Build", fmt::format("{}, with {}", report.build.build_type, report.build.compiler)},
         {"Kernel", report.machine.kernel},
         {"Processor", fmt::format("{}, {} cores", report.machine.processor, report.machine.cores)},
         {"Scenarios", or_else(library_folder().string(), "not found")},
         {"Pictures", or_else(report.picture_error, "svg, png, pdf")},
         {"Virtual time", report.obstacle ? "not available" : "available for real processes"}});

    std::vector<Document::Row> libraries;
    for (const Dependency& each : report.build.dependencies)
        libraries.push_back({std::string(each.name), or_else(each.found, "unknown"),
                             or_else(each.required, "any")});
    document.heading("Libraries that Assize was built with", Document::Level::kDetail);
    document.table({"library", "version", "required"}, std::move(libraries));
    std::vector<Document::Row> packages;
    for (const Package& each : report.packages.value_or(std::vector<Package>{}))
        packages.push_back({each.name, each.version.value_or("not installed")});
    document.heading("Packages that the build needs", Document::Level::kDetail);
    document.table({}, std::move(packages));
    return document;
}

using Json = nlohmann::ordered_json;

Json or_null(std::string_view text) {
    return text.empty() ? Json() : Json(text);
}

void print_doctor_json(const DoctorReport& report) {
    Json dependencies = Json::array();
    for (const Dependency& each : report.build.dependencies) {
        dependencies.push_back({{"name", each.name},
                                {"required", or_null(each.required)},
                                {"found", or_null(each.found)}});
    }
    Json packages;  // Null if the packages are unknown.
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
        {"virtual_time_error", or_null(report.obstacle.value_or(""))},
        {"dependencies", dependencies},
        {"packages", packages},
        {"missing", report.missing},
    };
    print_json(document);
}

}  // namespace

ExitCode run_doctor(const CommonOptions& common) {
    const DoctorReport report = examine_installation();
    print_document(doctor_document(report), common);
    if (common.json) print_doctor_json(report);
    const bool is_well = report.missing.empty() && report.picture_error.empty();
    return is_well ? ExitCode::kHeld : ExitCode::kUnavailable;
}

}  // namespace assize::scenarios
