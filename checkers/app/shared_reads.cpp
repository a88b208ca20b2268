#include "checkers/app/shared_reads.h"

#include <iterator>
#include <set>

namespace assize::checkers::app {

namespace {

/// Returns the latest offset at which a group with this first commit can have started, and removes
/// it from the first offsets of the connections, because no other group has used that connection.
std::int64_t take_latest_start(std::int64_t first_commit, std::multiset<std::int64_t>& starts) {
    const auto after = starts.upper_bound(first_commit);
    return after == starts.begin() ? first_commit : starts.extract(std::prev(after)).value();
}

}  // namespace

void CountedFetches::add(std::uint32_t socket, sim::Ranges::Range offsets) {
    first_offsets.try_emplace(socket, offsets.begin);
    if (offsets.begin >= offsets.end) return;
    if (++steps[offsets.begin] == 0) steps.erase(offsets.begin);
    if (--steps[offsets.end] == 0) steps.erase(offsets.end);
}

sim::Ranges fetched_too_rarely(const std::vector<const PassedOffsets*>& groups,
                               const std::vector<const CountedFetches*>& readers) {
    struct Counts {
        std::int64_t fetches = 0;
        std::int64_t commits = 0;
    };
    std::map<std::int64_t, Counts> steps;
    std::multiset<std::int64_t> starts;
    for (const CountedFetches* reader : readers) {
        for (const auto& [offset, step] : reader->steps) steps[offset].fetches += step;
        for (const auto& [socket, offset] : reader->first_offsets) starts.insert(offset);
    }
    for (const PassedOffsets* group : groups) {
        sim::Ranges passed = group->after_first;
        if (const auto first = group->first_commit)
            passed.add({take_latest_start(*first, starts), *first});
        for (const auto& [begin, end] : passed.ends()) {
            steps[begin].commits += 1;
            steps[end].commits -= 1;
        }
    }
    sim::Ranges found;
    Counts sum;
    std::int64_t from = 0;
    for (const auto& [offset, step] : steps) {
        if (sum.fetches > 0 && sum.fetches < sum.commits) found.add({from, offset});
        sum = {sum.fetches + step.fetches, sum.commits + step.commits};
        from = offset;
    }
    return found;
}

}  // namespace assize::checkers::app
