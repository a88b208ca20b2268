#include "reports/trace/timeline.h"

#include <fmt/format.h>

#include <algorithm>

namespace assize::reports {

std::string_view to_string(Timeline::Role role) {
    switch (role) {
        case Timeline::Role::kClient: return "client";
        case Timeline::Role::kController: return "controller";
        case Timeline::Role::kZooKeeper: return "zookeeper";
        case Timeline::Role::kBroker: return "broker";
        case Timeline::Role::kGroup: return "group";
        case Timeline::Role::kTransaction: return "transaction";
        case Timeline::Role::kPartition: return "partition";
    }
    return "?";
}

bool concerns_transaction(Timeline::PeriodKind kind) {
    return kind >= Timeline::PeriodKind::kOpen;
}

Timeline::RowIndex row_of(const std::vector<std::size_t>& last_of_row, std::size_t index) {
    const auto row = std::ranges::lower_bound(last_of_row, index);
    return static_cast<std::size_t>(row - last_of_row.begin());
}

std::string milliseconds(sim::Instant at, sim::Instant zero) {
    // Round down, also before `zero`, so that --from with a printed time includes its event.
    const std::int64_t ns = (at - zero).nanoseconds();
    const std::int64_t microseconds = (ns - (ns < 0 ? 999 : 0)) / 1000;
    return fmt::format("{:.3f}", static_cast<double>(microseconds) / 1000);
}

std::string short_duration(sim::Duration duration) {
    const std::int64_t us = duration.nanoseconds() / 1000;
    if (us < 1000) return fmt::format("{} us", us);
    if (us < 10'000) return fmt::format("{}.{} ms", us / 1000, us % 1000 / 100);
    if (us < 1'000'000) return fmt::format("{} ms", us / 1000);
    if (us < 10'000'000) return fmt::format("{}.{} s", us / 1'000'000, us % 1'000'000 / 100'000);
    const std::int64_t seconds = us / 1'000'000;
    if (seconds < 7200) return fmt::format("{} s", seconds);
    if (seconds < 2 * 86'400) return fmt::format("{} h", seconds / 3600);
    return fmt::format("{} days", grouped(seconds / 86'400));
}

std::string counted(std::int64_t events, const std::vector<Timeline::CountOfKind>& by_kind,
                    std::size_t most) {
    std::string text = fmt::format("{} event{}", grouped(events), events == 1 ? "" : "s");
    std::int64_t others = events;
    for (std::size_t i = 0; i < std::min(most, by_kind.size()); ++i) {
        text +=
            fmt::format("{} {} {}", i == 0 ? ":" : ",", grouped(by_kind[i].count), by_kind[i].kind);
        others -= by_kind[i].count;
    }
    if (others > 0 && most > 0 && !by_kind.empty()) {
        text += fmt::format(", {} other{}", grouped(others), others == 1 ? "" : "s");
    }
    return text;
}

std::string grouped(std::int64_t number) {
    std::string digits = fmt::format("{}", number);
    const std::ptrdiff_t sign = number < 0 ? 1 : 0;
    for (auto at = static_cast<std::ptrdiff_t>(digits.size()) - 3; at > sign; at -= 3) {
        digits.insert(digits.begin() + at, ',');
    }
    return digits;
}

}  // namespace assize::reports
