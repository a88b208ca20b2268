#include "scenarios/tools/inspect/aligned_runs.h"

#include <algorithm>

namespace assize::scenarios {

namespace {

bool is_same(const DescribedEvent& one, const DescribedEvent& other) {
    return one.who == other.who && one.what == other.what;
}

/// The table of the longest-common-subsequence algorithm. lengths[i][j] is the length of the
/// longest common subsequence of the events from one[i] onwards and the events from other[j]
/// onwards.
using Lengths = std::vector<std::vector<std::size_t>>;

Lengths lengths_of(const std::vector<DescribedEvent>& one,
                   const std::vector<DescribedEvent>& other) {
    Lengths lengths(one.size() + 1, std::vector<std::size_t>(other.size() + 1));
    for (std::size_t i = one.size(); i-- > 0;) {
        for (std::size_t j = other.size(); j-- > 0;) {
            lengths[i][j] = is_same(one[i], other[j])
                                ? lengths[i + 1][j + 1] + 1
                                : std::max(lengths[i + 1][j], lengths[i][j + 1]);
        }
    }
    return lengths;
}

}  // namespace

std::vector<AlignedRow> aligned(const std::vector<DescribedEvent>& one,
                                const std::vector<DescribedEvent>& other) {
    const Lengths lengths = lengths_of(one, other);
    std::vector<AlignedRow> rows;
    std::size_t i = 0;
    std::size_t j = 0;
    while (i < one.size() || j < other.size()) {
        if (i < one.size() && j < other.size() && is_same(one[i], other[j])) {
            rows.push_back({.one = one[i++], .other = other[j++]});
        } else if (j == other.size() ||
                   (i < one.size() && lengths[i + 1][j] >= lengths[i][j + 1])) {
            rows.push_back({.one = one[i++]});
        } else {
            rows.push_back({.other = other[j++]});
        }
    }
    return rows;
}

}  // namespace assize::scenarios
