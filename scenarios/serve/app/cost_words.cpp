#include "scenarios/serve/app/cost_words.h"

#include <fmt/format.h>

#include <algorithm>
#include <functional>
#include <utility>
#include <vector>

#include "reports/trace/timeline.h"
#include "reports/words/sentences.h"

namespace assize::scenarios::serve {

std::string restless_in_words(const reports::ProgramCost& cost) {
    return fmt::format(
        "{} keeps the clock from jumping, because it wakes up {} times in each second; longer "
        "intervals of its timers and polls make a session cheaper",
        cost.name, reports::grouped(cost.timeouts_per_second));
}

std::string cpu_shares_in_words(const std::map<std::string, std::int64_t>& cpu_ns) {
    constexpr std::int64_t kLeastPercent = 3;
    std::int64_t total = 0;
    for (const auto& [name, ns] : cpu_ns) total += ns;
    total = std::max<std::int64_t>(total, 1);
    std::vector<std::pair<std::int64_t, std::string>> shares;
    for (const auto& [name, ns] : cpu_ns) shares.emplace_back((ns * 100 + total / 2) / total, name);
    std::ranges::sort(shares, std::greater());
    std::vector<std::string> parts;
    for (const auto& [percent, name] : shares) {
        if (percent >= kLeastPercent || parts.empty())
            parts.push_back(fmt::format("{} ({}%)", name, percent));
    }
    return "the CPU time of the sessions went to " + reports::listed(parts);
}

}  // namespace assize::scenarios::serve
