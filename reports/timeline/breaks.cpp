#include "reports/timeline/breaks.h"

#include <algorithm>
#include <set>

#include "model/events.h"
#include "sim/stable_sort.h"

namespace assize::reports {

namespace {

// Returns the kind of an event. For a request or a response, returns the API name instead.
std::string kind_of(const EventLog& log, std::size_t index) {
    const std::string_view kind = log.kind_of(index);
    if (kind != model::MessageSent::kName && kind != model::MessageReceived::kName)
        return plain_name(kind);
    return std::string(log.text(index, &model::MessageSent::api).value_or("message"));
}

}  // namespace

std::vector<Timeline::Break> breaks_of(const EventLog& log, const Messages& messages,
                                       std::size_t begin, const std::vector<bool>& shown,
                                       const std::vector<std::size_t>& last_of_row) {
    std::set<std::size_t> lost;  // The events that sent a message that never arrived.
    for (const Message& message : messages.all()) {
        if (!message.received) lost.insert(message.sent);
    }
    const std::size_t end = begin + shown.size();
    std::vector<Timeline::Break> breaks;
    std::size_t index = begin;
    for (std::size_t row = 0; row <= last_of_row.size(); ++row) {
        const std::size_t stop = row < last_of_row.size() ? last_of_row[row] : end;
        std::map<std::string, std::int64_t> kinds;
        Timeline::Break gap{.before = row,
                            .from = sim::Instant::origin(),
                            .to = sim::Instant::origin(),
                            .events = 0,
                            .by_kind = {}};
        for (; index < end && index <= stop; ++index) {
            const auto missing = index > begin ? log.missing_between(index - 1, index) : 0;
            if (missing > 0) {
                if (gap.events == 0) gap.from = log[index - 1].at;
                gap.to = log[index].at;
                gap.events += static_cast<std::int64_t>(missing);
                kinds["only in the trace"] += static_cast<std::int64_t>(missing);
            }
            if (shown[index - begin]) continue;
            if (gap.events == 0) gap.from = log[index].at;
            gap.to = log[index].at;
            gap.events += 1;
            gap.lost_messages += lost.contains(index) ? 1 : 0;
            kinds[kind_of(log, index)] += 1;
        }
        if (gap.events == 0) continue;
        gap.by_kind = by_frequency(kinds);
        breaks.push_back(std::move(gap));
    }
    return breaks;
}

bool has_bar(const Timeline::Break& gap) {
    const bool is_long = gap.to - gap.from >= sim::Duration::milliseconds(250);
    return gap.events >= (is_long ? 20 : 1000);
}

std::string plain_name(std::string_view name) {
    std::string text(name);
    for (std::size_t i = 1; i < text.size(); ++i) {
        if (text[i] == '_' && text[i - 1] >= 'a' && text[i - 1] <= 'z') text[i] = ' ';
    }
    return text;
}

std::vector<Timeline::CountOfKind> by_frequency(const std::map<std::string, std::int64_t>& kinds) {
    std::vector<Timeline::CountOfKind> counts;
    for (const auto& [kind, count] : kinds) counts.push_back({kind, count});
    sim::stable_sort(counts, std::ranges::greater(), &Timeline::CountOfKind::count);
    return counts;
}

}  // namespace assize::reports
