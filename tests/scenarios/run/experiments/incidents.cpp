#include "tests/scenarios/run/experiments/incidents.h"

#include <stdexcept>
#include <string>

#include "scenarios/plan/format/read_scenario.h"
#include "scenarios/plan/generate/plan_of.h"
#include "tests/scenarios/library/library_file.h"
#include "tests/source_path.h"

namespace assize::scenarios {

Plan plan_of_incident(std::string_view name) {
    return plan_of(read_scenario_in(source_path("tests/scenarios/run/experiments/incidents"),
                                    std::string(name)),
                   1);
}

Plan short_plan_with(std::string_view lines) {
    std::string text;
    for (const std::string_view usual :
         {R"(topic = [{ name = "t" }])", R"(producer = [{ topic = "t", rate = 5 }])",
          R"(phases = { faults = "6s", within = "30s" })"}) {
        const std::string key(usual.substr(0, usual.find(' ')));
        const bool is_given = lines.find(key + " = [") != lines.npos ||
                              lines.find(key + " = {") != lines.npos ||
                              lines.find("[[" + key + "]]") != lines.npos;
        if (!is_given) text += std::string(usual) + "\n";
    }
    text += lines;
    const auto scenario = read_scenario(text, "short.toml");
    if (!scenario) throw std::invalid_argument(to_string(scenario.error()));
    return plan_of(*scenario, 1);
}

}  // namespace assize::scenarios
