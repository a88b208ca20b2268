#include "reports/about/ranges.h"

#include <algorithm>
#include <iterator>

namespace assize::reports {

std::vector<Ranges::Range> Ranges::add(Range range) {
    std::vector<Range> added;
    std::int64_t next = range.begin;
    for (const Range& known : within(range)) {
        if (next < known.begin) added.push_back({next, known.begin});
        next = known.end;
    }
    if (next < range.end) added.push_back({next, range.end});
    if (added.empty()) return added;

    auto after = ends_.upper_bound(range.begin);
    const bool joins = after != ends_.begin() && std::prev(after)->second >= range.begin;
    const auto own = joins ? std::prev(after) : ends_.emplace_hint(after, range.begin, range.end);
    own->second = std::max(own->second, range.end);
    for (; after != ends_.end() && after->first <= own->second; after = ends_.erase(after))
        own->second = std::max(own->second, after->second);
    return added;
}

std::vector<Ranges::Range> Ranges::within(Range range) const {
    std::vector<Range> parts;
    auto each = ends_.upper_bound(range.begin);
    if (each != ends_.begin()) --each;
    for (; each != ends_.end() && each->first < range.end; ++each) {
        const Range part{std::max(each->first, range.begin), std::min(each->second, range.end)};
        if (part.begin < part.end) parts.push_back(part);
    }
    return parts;
}

}  // namespace assize::reports
