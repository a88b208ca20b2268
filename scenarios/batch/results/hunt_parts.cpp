#include "scenarios/batch/results/hunt_parts.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <set>
#include <utility>

namespace assize::scenarios {

namespace {

std::string as_option(const Shard& shard) {
    return fmt::format("{}/{}", shard.number(), shard.count);
}

/// Returns the value of --runs with which the part runs the same seeds.
std::uint64_t runs_of_whole_hunt(const HuntPart& part) {
    if (part.runs == 0) return 0;
    return static_cast<std::uint64_t>(part.runs - 1) * part.shard.count + part.shard.index + 1;
}

}  // namespace

std::string gaps_in(const std::vector<HuntPart>& parts) {
    std::vector<std::string> gaps;
    using Whole = std::pair<std::string, std::uint64_t>;  // Its command and number of shards.
    std::map<Whole, std::set<std::uint64_t>> indexes;
    for (const HuntPart& part : parts) {
        indexes[{part.command, part.shard.count}].insert(part.shard.index);
        if (part.has_ended) continue;
        gaps.push_back(part.shard.count == 1
                           ? std::string("the hunt has not ended")
                           : fmt::format("shard {} has not ended", as_option(part.shard)));
    }
    for (const auto& [whole, present] : indexes) {
        const auto& [command, count] = whole;
        if (count == kUnknownShardCount || present.size() == count) continue;
        gaps.push_back(
            fmt::format("only {} of {} shards of '{}' were given", present.size(), count, command));
    }
    return fmt::format("{}", fmt::join(gaps, "; "));
}

std::vector<std::string> commands_of(const std::vector<HuntPart>& parts) {
    std::map<std::string, std::uint64_t> runs;  // By command.
    for (const HuntPart& part : parts) {
        runs[part.command] = std::max(runs[part.command], runs_of_whole_hunt(part));
    }
    std::vector<std::string> commands;
    for (const auto& [command, most] : runs) {
        std::string limits = fmt::format(" --runs {}", most);
        const Shard& shard = std::ranges::find(parts, command, &HuntPart::command)->shard;
        const bool is_alone = std::ranges::count(parts, command, &HuntPart::command) == 1;
        if (is_alone && shard.count > 1) limits += " --shard " + as_option(shard);
        // The words after " -- " are those of an application.
        const std::size_t end = std::min(command.find(" -- "), command.size());
        commands.push_back(std::string(command).insert(end, limits));
    }
    return commands;
}

}  // namespace assize::scenarios
