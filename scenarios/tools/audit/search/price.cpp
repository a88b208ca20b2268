#include "scenarios/tools/audit/search/price.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <vector>

namespace assize::scenarios::audit {

namespace {

using PricedRuns = std::span<const RunHarm* const>;

/// Units: tenths of a millisecond. Returns none if no send was acknowledged before the fault.
std::optional<std::int64_t> median_latency_of(PricedRuns runs) {
    std::vector<sim::Duration> all;
    for (const RunHarm* run : runs) {
        if (run->latency) all.push_back(*run->latency);
    }
    if (all.empty()) return std::nullopt;
    std::ranges::sort(all);
    return all[all.size() / 2] / sim::Duration::microseconds(100);
}

std::int64_t failed_percent_of(PricedRuns runs) {
    std::int64_t sent = 0;
    std::int64_t failed = 0;
    for (const RunHarm* run : runs) {
        sent += run->sent;
        failed += run->unacknowledged;
    }
    // Rounded up, so that 0% means none.
    return failed == 0 ? 0 : (100 * failed + sent - 1) / sent;
}

std::int64_t longest_seconds_of(PricedRuns runs, Harm outage) {
    sim::Duration longest = sim::Duration::zero();
    for (const RunHarm* run : runs) longest = std::max(longest, run->columns[outage].longest);
    return longest / sim::Duration::seconds(1);
}

}  // namespace

std::string price_of(PricedRuns before, PricedRuns after) {
    const auto new_runs_with = [&](Harm harm) {
        const auto has_it = [&](const RunHarm* run) { return run->has(harm); };
        return std::ranges::any_of(before, has_it) ? 0 : std::ranges::count_if(after, has_it);
    };
    std::vector<std::string> impacts, others;
    for (const auto& [harm, impact, verb] : kHarmsToRecords) {
        if (const auto runs = new_runs_with(harm); runs > 0)
            impacts.push_back(fmt::format("Records are now {} in {} of the runs.", verb, runs));
    }
    if (const auto was = median_latency_of(before), is = median_latency_of(after);
        was && is && *is > *was) {
        others.push_back(fmt::format("The median send latency rises from {}.{} to {}.{} ms.",
                                     *was / 10, *was % 10, *is / 10, *is % 10));
    }
    if (const auto was = failed_percent_of(before), is = failed_percent_of(after); is > was)
        others.push_back(fmt::format("Failed sends rise from {}% to {}%.", was, is));
    for (const Harm outage : {Harm::kWriteOutage, Harm::kReadOutage}) {
        const std::int64_t was = longest_seconds_of(before, outage);
        const std::int64_t is = longest_seconds_of(after, outage);
        const bool is_new = new_runs_with(outage) > 0;
        if (is <= was && !is_new) continue;
        (is_new ? impacts : others)
            .push_back(fmt::format("The longest {} outage grows from {} to {} s{}.",
                                   outage == Harm::kReadOutage ? "read" : "write", was, is,
                                   is_new ? ", which is a new impact" : ""));
    }
    impacts.insert(impacts.end(), others.begin(), others.end());
    if (impacts.empty()) return "Latency, failed sends and outages were no worse in these runs.";
    return fmt::format("{}", fmt::join(impacts, " "));
}

}  // namespace assize::scenarios::audit
