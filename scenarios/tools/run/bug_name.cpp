#include "scenarios/tools/run/bug_name.h"

#include <vector>

#include "scenarios/plan/suggest.h"

namespace assize::scenarios {

sim::Result<model::PlantedBug, std::string> parse_bug(const std::string& name) {
    if (const auto bug = model::planted_bug_of(name)) return *bug;
    std::vector<std::string> names;
    for (const model::PlantedBug each : model::all_planted_bugs())
        names.emplace_back(to_string(each));
    return sim::Failure(unknown_word("bug", name, names));
}

}  // namespace assize::scenarios
