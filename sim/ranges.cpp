#include "sim/ranges.h"

#include <algorithm>
#include <iterator>

namespace assize::sim {

std::vector<Ranges::Range> Ranges::add(Range range) {
    std::vector<Range> added = outside(range);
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

Ranges Ranges::without(const Ranges& other) const {
    Ranges rest;
    for (const auto& [begin, end] : ends_) {
        for (const Range& part : other.outside({begin, end})) rest.add(part);
    }
    return rest;
}

std::int64_t Ranges::count() const {
    std::int64_t numbers = 0;
    for (const auto& [begin, end] : ends_) numbers += end - begin;
    return numbers;
}

/// Returns the parts of a range that are not in the set, in ascending order.
std::vector<Ranges::Range> Ranges::outside(Range range) const {
    std::vector<Range> parts;
    std::int64_t next = range.begin;
    for (const Range& known : within(range)) {
        if (next < known.begin) parts.push_back({next, known.begin});
        next = known.end;
    }
    if (next < range.end) parts.push_back({next, range.end});
    return parts;
}

}  // namespace assize::sim
