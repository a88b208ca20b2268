#include "checkers/app/shared_reads.h"

#include <algorithm>
#include <iterator>

namespace assize::checkers::app {

void CountedFetches::add(std::uint32_t socket, sim::Ranges::Range offsets) {
    sim::Ranges::Range& span = spans.try_emplace(socket, offsets).first->second;
    span = {std::min(span.begin, offsets.begin), std::max(span.end, offsets.end)};
    if (++steps[offsets.begin] == 0) steps.erase(offsets.begin);
    if (--steps[offsets.end] == 0) steps.erase(offsets.end);
}

sim::Ranges fetched_too_rarely(const std::vector<const PassedOffsets*>& groups,
                               const std::vector<const CountedFetches*>& readers) {
    struct Counts {
        std::int64_t fetches = 0;
        std::int64_t commits = 0;
        std::int64_t spans = 0;
    };
    std::map<std::int64_t, Counts> steps;
    std::int64_t first_commit = INT64_MAX;
    for (const PassedOffsets* group : groups) {
        first_commit = std::min(first_commit, group->first_commit.value_or(0));
        for (const auto& [begin, end] : group->after_first.ends()) {
            steps[begin].commits += 1;
            steps[end].commits -= 1;
        }
    }
    for (const CountedFetches* reader : readers) {
        for (const auto& [offset, step] : reader->steps) steps[offset].fetches += step;
        // A first commit does not show where its group started. Below all first commits, a group
        // has therefore passed an offset only if its connection has fetched on both sides of it.
        for (const auto& [socket, span] : reader->spans) {
            steps[std::min(span.begin, first_commit)].spans += 1;
            steps[std::min(span.end, first_commit)].spans -= 1;
        }
    }
    sim::Ranges found;
    Counts sum;
    std::int64_t from = 0;
    for (const auto& [offset, step] : steps) {
        const std::int64_t due =
            std::max(sum.commits, std::min<std::int64_t>(sum.spans, std::ssize(groups)));
        if (sum.fetches > 0 && sum.fetches < due) found.add({from, offset});
        sum = {sum.fetches + step.fetches, sum.commits + step.commits, sum.spans + step.spans};
        from = offset;
    }
    return found;
}

}  // namespace assize::checkers::app
