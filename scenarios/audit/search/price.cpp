#include "scenarios/audit/search/price.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <vector>

namespace assize::scenarios::audit {

namespace {

using PricedRuns = std::span<const RunHarm* const>;

std::string median_latency_text(PricedRuns runs) {
    std::vector<sim::Duration> all;
    for (const RunHarm* run : runs) {
        if (run->latency) all.push_back(*run->latency);
    }
    if (all.empty()) return "unknown";
    std::ranges::sort(all);
    const std::int64_t tenths = all[all.size() / 2] / sim::Duration::microseconds(100);
    return fmt::format("{}.{} ms", tenths / 10, tenths % 10);
}

std::string failed_share_text(PricedRuns runs) {
    std::int64_t sent = 0;
    std::int64_t failed = 0;
    for (const RunHarm* run : runs) {
        sent += run->sent;
        failed += run->unacknowledged;
    }
    // Rounded up, so that 0% means none.
    return fmt::format("{}%", failed == 0 ? 0 : (100 * failed + sent - 1) / sent);
}

template <Harm kOutage>
std::string longest_outage_text(PricedRuns runs) {
    sim::Duration longest = sim::Duration::zero();
    for (const RunHarm* run : runs) longest = std::max(longest, run->of(kOutage).longest);
    return fmt::format("{} s", longest / sim::Duration::seconds(1));
}

}  // namespace

std::string price_of(PricedRuns before, PricedRuns after) {
    std::vector<std::string> parts;
    const auto compare = [&](std::string_view what, std::string (*measure)(PricedRuns)) {
        const std::string was = measure(before);
        const std::string is = measure(after);
        if (was != is) parts.push_back(fmt::format("{} {} instead of {}", what, is, was));
    };
    compare("median latency of a send", median_latency_text);
    compare("failed sends", failed_share_text);
    compare("longest write outage", longest_outage_text<Harm::kWriteOutage>);
    compare("longest read outage", longest_outage_text<Harm::kReadOutage>);
    for (const Harm outage : {Harm::kWriteOutage, Harm::kReadOutage}) {
        const auto has_it = [&](const RunHarm* run) { return run->has(outage); };
        if (std::ranges::none_of(after, has_it) || std::ranges::any_of(before, has_it)) continue;
        parts.insert(parts.begin(), fmt::format("it brings new harm, a {} outage of over {} s",
                                                outage == Harm::kReadOutage ? "read" : "write",
                                                kLongestFailover / sim::Duration::seconds(1)));
    }
    for (const auto& [column, verb] : kHarmsToRecords) {
        const auto has_it = [harm = column](const RunHarm* run) { return run->has(harm); };
        const auto runs = std::ranges::count_if(after, has_it);
        if (runs == 0 || std::ranges::any_of(before, has_it)) continue;
        parts.push_back(fmt::format("records {} in {} of the runs instead of none", verb, runs));
    }
    if (parts.empty()) return "none in these runs: latency, failed sends and outages are the same";
    return fmt::format("{}", fmt::join(parts, "; "));
}

}  // namespace assize::scenarios::audit
