#pragma once

#include <algorithm>
#include <cstdint>
#include <iterator>
#include <map>

namespace assize::checkers::app {

/// A set of offsets, stored as half-open ranges [begin, end).
/// Invariant: the ranges are not empty, and they neither overlap nor touch.
class OffsetRanges {
public:
    void add(std::int64_t begin, std::int64_t end) {
        if (begin >= end) return;
        auto each = first_that_reaches(begin);
        for (; each != ends_.end() && each->first <= end; each = ends_.erase(each)) {
            begin = std::min(begin, each->first);
            end = std::max(end, each->second);
        }
        ends_.emplace(begin, end);
    }

    /// Returns the offsets of this set that are not in `other`.
    OffsetRanges without(const OffsetRanges& other) const {
        OffsetRanges rest;
        for (const auto& [begin, end] : ends_) {
            std::int64_t from = begin;
            auto each = other.first_that_reaches(begin);
            for (; each != other.ends_.end() && each->first < end; ++each) {
                rest.add(from, each->first);
                from = each->second;
            }
            rest.add(from, end);
        }
        return rest;
    }

    std::int64_t count() const {
        std::int64_t offsets = 0;
        for (const auto& [begin, end] : ends_) offsets += end - begin;
        return offsets;
    }
    /// Returns the ranges as a map from begin to end.
    const std::map<std::int64_t, std::int64_t>& ranges() const { return ends_; }

private:
    using Ends = std::map<std::int64_t, std::int64_t>;
    Ends::const_iterator first_that_reaches(std::int64_t offset) const {
        const auto next = ends_.upper_bound(offset);
        return next != ends_.begin() && std::prev(next)->second >= offset ? std::prev(next) : next;
    }

    Ends ends_;
};

}  // namespace assize::checkers::app
