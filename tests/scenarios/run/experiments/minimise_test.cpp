#include "scenarios/run/experiments/minimise.h"

#include <gtest/gtest.h>

#include <numeric>
#include <set>

#include "sim/containers.h"
#include "sim/random.h"

namespace assize::scenarios {

namespace {

struct CountedMinimiser {
    std::function<bool(const FaultSet&)> has_effect;
    std::size_t budget = 10'000;
    std::set<FaultSet> tried = {};

    MinimisedFaults minimise(std::size_t count) {
        FaultSet all(count);
        std::iota(all.begin(), all.end(), 0);
        return minimise_faults(all, [&](const std::vector<FaultSet>& sets) {
            std::vector<Shows> results;
            for (const FaultSet& each : sets) {
                if (tried.size() == budget || sim::contains(results, Shows::kYes)) break;
                EXPECT_TRUE(tried.insert(each).second) << "a set is tried twice";
                results.push_back(has_effect(each) ? Shows::kYes : Shows::kNo);
            }
            return results;
        });
    }
};

TEST(MinimiseFaults, keeps_the_first_of_two_faults_that_can_replace_each_other) {
    CountedMinimiser minimiser{
        [](const FaultSet& set) { return set.size() > 1 && set.back() == 2; }};
    EXPECT_EQ(minimiser.minimise(3).faults, (FaultSet{0, 2}));
}

TEST(MinimiseFaults, finds_one_fault_among_many_in_few_runs) {
    CountedMinimiser minimiser{[](const FaultSet& set) { return sim::contains(set, 41U); }};
    EXPECT_EQ(minimiser.minimise(81).faults, FaultSet{41});
    EXPECT_LE(minimiser.tried.size(), 13U);
}

TEST(MinimiseFaults, does_not_call_a_set_minimal_if_the_budget_has_ended) {
    CountedMinimiser minimiser{[](const FaultSet& set) { return set.size() == 3; }, 4};
    EXPECT_FALSE(minimiser.minimise(3).is_minimal);
}

TEST(MinimiseFaults, returns_a_minimal_set_with_the_effect_even_if_faults_hide_each_other) {
    for (std::uint64_t seed = 0; seed < 200; ++seed) {
        CountedMinimiser minimiser{[seed](const FaultSet& set) {
            std::uint64_t bits = 0;
            for (const std::size_t each : set) bits |= std::uint64_t{1} << each;
            return set.size() == 7 || sim::Random(seed).split("set", bits).below(3) == 0;
        }};
        const auto [faults, is_minimal] = minimiser.minimise(7);
        EXPECT_TRUE(is_minimal && minimiser.has_effect(faults)) << seed;
        for (const std::size_t each : faults) {
            FaultSet fewer = faults;
            std::erase(fewer, each);
            EXPECT_FALSE(minimiser.has_effect(fewer)) << seed;
        }
    }
}

}  // namespace

}  // namespace assize::scenarios
