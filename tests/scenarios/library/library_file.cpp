#include "tests/scenarios/library/library_file.h"

#include <filesystem>
#include <fstream>
#include <iterator>
#include <stdexcept>
#include <utility>

#include "scenarios/plan/format/read_scenario.h"
#include "tests/source_path.h"

namespace assize::scenarios {

Scenario read_library_file(const std::string& name, std::span<const std::string> settings) {
    return read_scenario_in(source_path("scenarios/library"), name, settings);
}

Scenario read_scenario_in(const std::string& folder, const std::string& name,
                          std::span<const std::string> settings) {
    std::string path;
    for (const auto& each : std::filesystem::recursive_directory_iterator(folder)) {
        if (each.path().filename() == name + ".toml") path = each.path().string();
    }
    if (path.empty()) throw std::invalid_argument(folder + " has no scenario " + name);
    std::ifstream file(path);
    const std::string text(std::istreambuf_iterator<char>(file), {});
    auto scenario = read_scenario(text, path, settings);
    if (!scenario) throw std::invalid_argument(to_string(scenario.error()));
    if (name.starts_with("throughput_")) {
        for (ProducerScenario& each : scenario->producers) each.rate = *each.rate / 500;
    }
    return std::move(*scenario);
}

}  // namespace assize::scenarios
