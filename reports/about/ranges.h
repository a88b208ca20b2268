#pragma once

#include <cstdint>
#include <map>
#include <vector>

namespace assize::reports {

/// A set of integers, stored as half-open ranges.
class Ranges {
public:
    struct Range {
        std::int64_t begin;
        std::int64_t end;
        bool operator==(const Range&) const = default;
    };

    /// Adds the numbers of a range. Returns the parts of it that were not in the set before.
    std::vector<Range> add(Range range);
    /// Returns the parts of a range that are in the set, in ascending order.
    std::vector<Range> within(Range range) const;
    bool touches(Range range) const { return !within(range).empty(); }

private:
    /// The end of each range by its start. Ranges neither overlap nor touch each other.
    std::map<std::int64_t, std::int64_t> ends_;
};

}  // namespace assize::reports
