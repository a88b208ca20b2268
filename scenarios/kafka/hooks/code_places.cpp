#include "scenarios/kafka/hooks/code_places.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <fstream>
#include <map>
#include <set>

#include "scenarios/plan/suggest.h"

namespace assize::scenarios::real {

namespace {

std::string without_package(const std::string& type) {
    return type.substr(type.rfind('.') + 1);
}

}  // namespace

std::string CodePlace::in_words() const {
    constexpr const char* kSteps[] = {"before it takes a lock",
                                      "before it hands work to another thread",
                                      "after it has handed work to another thread"};
    return fmt::format("at line {} of {}.{}, {}", line, without_package(type), method,
                       kSteps[static_cast<std::size_t>(kind)]);
}

std::vector<CodePlace> places_of(const Distribution& rewritten) {
    using enum CodePlace::Kind;
    std::vector<CodePlace> places;
    std::ifstream table(rewritten.rewritten / "places.tsv");
    std::string kind;
    for (CodePlace each; table >> each.type >> each.method >> each.line >> kind;) {
        each.kind = kind == "lock"               ? kLock
                    : kind == "before_hand_over" ? kBeforeHandOver
                                                 : kAfterHandOver;
        places.push_back(each);
    }
    return places;
}

sim::Result<std::vector<std::size_t>, std::string> find_places(const std::vector<CodePlace>& places,
                                                               const fault::StallThread& fault) {
    std::vector<std::size_t> found;
    std::map<std::string, std::set<std::int32_t>> lines_of_methods;
    for (std::size_t number = 0; number < places.size(); ++number) {
        const CodePlace& place = places[number];
        if (place.type != fault.type && without_package(place.type) != fault.type) continue;
        lines_of_methods[place.method].insert(place.line);
        if (fault.method.value_or(place.method) == place.method &&
            fault.line.value_or(place.line) == place.line)
            found.push_back(number);
    }
    if (!found.empty()) return found;
    if (lines_of_methods.empty()) {
        const auto names = sim::collect<std::string>(
            places, [](const CodePlace& each) { return without_package(each.type); });
        return sim::Failure(
            fmt::format("there is no class {} that takes a lock or hands work to another thread{}",
                        fault.type, did_you_mean(without_package(fault.type), names)));
    }
    std::vector<std::string> choices;
    for (const auto& [method, lines] : lines_of_methods) {
        if (method == fault.method || !lines_of_methods.contains(fault.method.value_or("")))
            choices.push_back(fmt::format("{} (line {})", method, fmt::join(lines, ", ")));
    }
    return sim::Failure(fmt::format("{}{}{} takes no lock and hands over no work; expected {}{}",
                                    fault.line ? fmt::format("line {} of ", *fault.line) : "",
                                    without_package(fault.type),
                                    fault.method ? "." + *fault.method : "",
                                    choices.size() > 1 ? "one of " : "", fmt::join(choices, ", ")));
}

}  // namespace assize::scenarios::real
