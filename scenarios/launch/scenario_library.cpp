#include "scenarios/launch/scenario_library.h"

#include <fmt/format.h>
#include <toml++/toml.h>

#include <map>
#include <system_error>

#include "scenarios/console/build_info.h"
#include "scenarios/plan/suggest.h"

namespace assize::scenarios {

namespace fs = std::filesystem;

fs::path library_folder() {
    std::error_code error;
    const fs::path program = fs::read_symlink("/proc/self/exe", error);
    const fs::path installed = program.parent_path().parent_path() / build_info().shared_scenarios;
    if (!error && fs::is_directory(installed, error)) return installed;
    const fs::path source = build_info().source_scenarios;
    return fs::is_directory(source, error) ? source : fs::path();
}

bool is_installed() {
    const fs::path folder = library_folder();
    return !folder.empty() && folder != build_info().source_scenarios;
}

namespace {

LibraryScenario read(const fs::path& path) {
    LibraryScenario scenario{
        .name = path.stem().string(), .path = path, .title = {}, .expect_violated = {}};
    try {
        const toml::table file = toml::parse_file(path.string());
        scenario.title = file["title"].value_or(std::string());
        if (const toml::table* expect = file["expect"].as_table()) {
            for (const auto& [property, status] : *expect) {
                if (status.value_or(std::string()) == "violated") {
                    scenario.expect_violated.emplace_back(property.str());
                }
            }
        }
    } catch (const toml::parse_error&) {
        // The error is reported when the user runs the scenario.
    }
    return scenario;
}

/// Returns the paths of all scenario files in the library, by scenario name.
std::map<std::string, fs::path> library_paths() {
    std::map<std::string, fs::path> paths;
    std::error_code error;
    for (const auto& entry : fs::recursive_directory_iterator(library_folder(), error)) {
        if (entry.path().extension() == ".toml") paths.emplace(entry.path().stem(), entry.path());
    }
    return paths;
}

}  // namespace

std::vector<LibraryScenario> scenario_library() {
    std::vector<LibraryScenario> all;
    for (const auto& [name, path] : library_paths()) all.push_back(read(path));
    return all;
}

sim::Result<std::string, std::string> find_scenario(const std::string& name_or_path) {
    std::error_code error;
    const bool is_file = fs::exists(name_or_path, error) && !fs::is_directory(name_or_path, error);
    if (is_file || name_or_path.find_first_of("/.") != std::string::npos) return name_or_path;

    std::vector<std::string> names;
    for (const auto& [name, path] : library_paths()) {
        if (name == name_or_path) return path.string();
        names.push_back(name);
    }
    if (fs::is_directory(name_or_path, error)) return name_or_path;
    return sim::Failure(fmt::format(
        "{} is neither a file nor a scenario of the library{}; see: assize list scenarios",
        name_or_path, did_you_mean(name_or_path, names)));
}

}  // namespace assize::scenarios
