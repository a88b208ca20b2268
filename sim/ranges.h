#pragma once

#include <cstdint>
#include <map>
#include <vector>

namespace assize::sim {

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
    /// Returns the numbers of this set that are not in `other`.
    Ranges without(const Ranges& other) const;
    std::int64_t count() const;
    /// Returns the end of each range by its start.
    const std::map<std::int64_t, std::int64_t>& ends() const { return ends_; }

private:
    std::vector<Range> outside(Range range) const;

    /// The ranges are not empty, and neither overlap nor touch each other.
    std::map<std::int64_t, std::int64_t> ends_;
};

}  // namespace assize::sim
