#include "model/metadata/replica_placer.h"

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <string_view>

namespace assize::model::metadata {
namespace {

/// A few racks with the same number of brokers; some brokers are fenced.
struct Case {
    std::vector<UsableBroker> brokers;
    std::int32_t partitions;
    std::int32_t factor;
    sim::Random random;
};

Case draw_case(bool fenced_too) {
    const int racks = *rc::gen::inRange(1, 5);
    Case drawn{.brokers = {},
               .partitions = *rc::gen::inRange(1, 40),
               .factor = 1,
               .random = sim::Random(*rc::gen::arbitrary<std::uint64_t>())};
    std::int32_t id = 0;
    const int per_rack = *rc::gen::inRange(1, 5);
    for (int rack = 0; rack < racks; ++rack) {
        for (int i = 0; i < per_rack; ++i) {
            const bool fenced = fenced_too && id > 0 && *rc::gen::inRange(0, 4) == 0;
            drawn.brokers.push_back({BrokerId(id++), "r" + std::to_string(rack), fenced});
        }
    }
    drawn.factor = *rc::gen::inRange(1, id + 1);
    return drawn;
}

const UsableBroker& broker_of(const Case& drawn, BrokerId id) {
    return drawn.brokers[static_cast<std::size_t>(id.value())];
}

RC_GTEST_PROP(ReplicaPlacerTest, replicas_are_as_many_brokers_as_asked_for_and_none_twice, ()) {
    Case drawn = draw_case(true);
    const auto placed = place_replicas(drawn.brokers, drawn.partitions, drawn.factor, drawn.random);
    RC_ASSERT(placed.has_value());
    RC_ASSERT(std::ssize(*placed) == drawn.partitions);
    for (const BrokerIds& replicas : *placed) {
        RC_ASSERT(std::ssize(replicas) == drawn.factor);
        RC_ASSERT(!metadata::has_duplicates(replicas));
        RC_ASSERT(!broker_of(drawn, replicas.front()).fenced);
    }
}

// With racks of equal size, all of whose brokers are up.
RC_GTEST_PROP(ReplicaPlacerTest, no_rack_has_two_more_replicas_of_a_partition_than_another, ()) {
    Case drawn = draw_case(false);
    const auto placed = place_replicas(drawn.brokers, drawn.partitions, drawn.factor, drawn.random);
    for (const BrokerIds& replicas : *placed) {
        std::map<std::string, int> by_rack;
        for (const UsableBroker& broker : drawn.brokers) by_rack[*broker.rack];
        for (BrokerId id : replicas) by_rack[*broker_of(drawn, id).rack] += 1;
        int least = 1000;
        int most = 0;
        for (const auto& [rack, count] : by_rack) {
            least = std::min(least, count);
            most = std::max(most, count);
        }
        RC_ASSERT(most - least <= 1);
    }
}

/// Returns the difference between the numbers of leaderships of the most and the least frequent
/// leader.
template <class NameOf>
int leader_skew(const Case& drawn, const std::vector<BrokerIds>& placed, NameOf name_of) {
    std::map<std::string, int> leads;
    for (const UsableBroker& broker : drawn.brokers) leads[name_of(broker)];
    for (const BrokerIds& replicas : placed) leads[name_of(broker_of(drawn, replicas.front()))]++;
    const auto [least, most] =
        std::minmax_element(leads.begin(), leads.end(),
                            [](const auto& a, const auto& b) { return a.second < b.second; });
    return most->second - least->second;
}

// After a shuffle, Kafka can skip a rack with a single broker if a partition needs only some racks.
RC_GTEST_PROP(ReplicaPlacerTest, racks_lead_as_many_partitions_each_give_or_take_one, ()) {
    Case drawn = draw_case(false);
    const auto in_first_rack = std::ranges::count(drawn.brokers, "r0", &UsableBroker::rack);
    if (in_first_rack == 1 && drawn.factor < std::ssize(drawn.brokers))
        drawn.partitions = std::min(drawn.partitions, static_cast<int>(drawn.brokers.size()));
    const auto placed = place_replicas(drawn.brokers, drawn.partitions, drawn.factor, drawn.random);
    RC_ASSERT(leader_skew(drawn, *placed, [](const auto& broker) { return *broker.rack; }) <= 1);
}

RC_GTEST_PROP(ReplicaPlacerTest, without_racks_brokers_lead_as_many_each_give_or_take_one, ()) {
    Case drawn = draw_case(false);
    for (UsableBroker& broker : drawn.brokers) broker.rack.reset();
    const auto placed = place_replicas(drawn.brokers, drawn.partitions, drawn.factor, drawn.random);
    RC_ASSERT(leader_skew(drawn, *placed, [](const auto& broker) {
                  return std::to_string(broker.id.value());
              }) <= 1);
}

TEST(ReplicaPlacerTest, the_first_broker_of_a_placement_is_random) {
    const std::vector<UsableBroker> brokers = {{BrokerId(0), std::nullopt, false},
                                               {BrokerId(1), std::nullopt, false},
                                               {BrokerId(2), std::nullopt, false}};
    std::set<BrokerId> leaders;
    for (std::uint64_t seed = 0; seed < 30; ++seed) {
        sim::Random random(seed);
        leaders.insert(place_replicas(brokers, 1, 1, random)->front().front());
    }
    EXPECT_EQ(leaders.size(), 3u);
}

/// Returns the brokers 0, 1, ... with one letter for the rack of each. A dash means no rack.
std::vector<UsableBroker> brokers_in_racks(std::string_view racks) {
    std::vector<UsableBroker> brokers;
    for (const char rack : racks) {
        brokers.push_back({BrokerId(static_cast<std::int32_t>(brokers.size())),
                           rack == '-' ? std::nullopt : std::optional(std::string(1, rack)),
                           false});
    }
    return brokers;
}

/// Returns a placement such as "012 123", with one word for each partition.
std::string in_digits(const std::vector<BrokerIds>& placed) {
    std::string text;
    for (const BrokerIds& replicas : placed) {
        if (!text.empty()) text += ' ';
        for (const BrokerId id : replicas) text += std::to_string(id.value());
    }
    return text;
}

// The ranges are those of Kafka 4.4.0's placer for 50 partitions with three replicas on six
// brokers. Without the shuffle there are only two sets with racks, and six without.
TEST(ReplicaPlacerTest, a_large_topic_uses_as_many_sets_of_brokers_as_in_kafka) {
    struct Expected {
        std::string_view racks;
        std::size_t min_sets;
        std::size_t max_sets;
    };
    constexpr int kSeeds = 1000;
    for (const Expected& expected : {Expected{"xyzxyz", 4, 8}, Expected{"------", 14, 20}}) {
        int in_range = 0;
        int destroyed = 0;
        for (std::uint64_t seed = 0; seed < kSeeds; ++seed) {
            sim::Random random(seed);
            const auto placed = place_replicas(brokers_in_racks(expected.racks), 50, 3, random);
            std::set<std::set<BrokerId>> sets;
            for (const BrokerIds& replicas : *placed)
                sets.emplace(replicas.begin(), replicas.end());
            in_range += sets.size() >= expected.min_sets && sets.size() <= expected.max_sets;
            destroyed += sets.contains({BrokerId(0), BrokerId(1), BrokerId(2)});
        }
        EXPECT_GE(in_range, kSeeds * 99 / 100) << expected.racks;
        // The loss of one broker in each rack destroys a partition in about 94 % of the placements.
        // Without racks the first round, which is not shuffled, always uses brokers 0, 1 and 2.
        const int percent = expected.racks == "xyzxyz" ? 94 : 100;
        EXPECT_NEAR(destroyed, kSeeds * percent / 100, kSeeds * 4 / 100) << expected.racks;
    }
}

TEST(ReplicaPlacerTest, the_size_of_a_topic_changes_neither_its_first_round_nor_later_draws) {
    sim::Random for_small(7);
    sim::Random for_large(7);
    const auto small = place_replicas(brokers_in_racks("xyzxyz"), 6, 3, for_small);
    const auto large = place_replicas(brokers_in_racks("xyzxyz"), 50, 3, for_large);
    EXPECT_TRUE(in_digits(*large).starts_with(in_digits(*small)));
    EXPECT_EQ(for_small.next(), for_large.next());
}

// The examples in the documentation of Kafka 3.9's AdminUtils.assignReplicasToBrokers.
TEST(ReplicaPlacerTest, with_zookeeper_the_followers_shift_after_each_round) {
    sim::Random random(1);
    const ExistingPartitions from_start{0, BrokerId(0)};
    EXPECT_EQ(in_digits(*place_round_robin(brokers_in_racks("-----"), 10, 3, random, from_start)),
              "012 123 234 340 401 023 134 240 301 412");
    EXPECT_EQ(in_digits(*place_round_robin(brokers_in_racks("accbba"), 7, 3, random, from_start)),
              "031 315 154 542 420 203 042");
}

TEST(ReplicaPlacerTest, with_zookeeper_added_partitions_continue_from_partition_0) {
    sim::Random random(1);
    const ExistingPartitions existing{3, BrokerId(1)};
    EXPECT_EQ(in_digits(*place_round_robin(brokers_in_racks("----"), 2, 2, random, existing)),
              "02 10");
}

RC_GTEST_PROP(ReplicaPlacerTest, with_zookeeper_replicas_are_distinct_and_use_the_most_racks, ()) {
    Case drawn = draw_case(false);
    std::set<std::string> all_racks;
    for (const UsableBroker& broker : drawn.brokers) all_racks.insert(*broker.rack);
    const auto placed =
        place_round_robin(drawn.brokers, drawn.partitions, drawn.factor, drawn.random);
    RC_ASSERT(std::ssize(*placed) == drawn.partitions);
    for (const BrokerIds& replicas : *placed) {
        RC_ASSERT(std::ssize(replicas) == drawn.factor);
        RC_ASSERT(!metadata::has_duplicates(replicas));
        std::set<std::string> racks;
        for (const BrokerId id : replicas) racks.insert(*broker_of(drawn, id).rack);
        RC_ASSERT(racks.size() == std::min(replicas.size(), all_racks.size()));
    }
    RC_ASSERT(leader_skew(drawn, *placed, [](const auto& broker) {
                  return std::to_string(broker.id.value());
              }) <= 1);
}

TEST(ReplicaPlacerTest, with_zookeeper_too_many_replicas_are_rejected) {
    sim::Random random(1);
    const auto placed = place_round_robin(brokers_in_racks("--"), 1, 3, random);
    EXPECT_EQ(placed.error().code, wire::ErrorCode::kInvalidReplicationFactor);
    EXPECT_EQ(placed.error().message, "Replication factor: 3 larger than available brokers: 2.");
}

TEST(ReplicaPlacerTest, what_cannot_be_placed_is_rejected) {
    sim::Random random(1);
    const auto rejected = [&](const std::vector<UsableBroker>& brokers, std::int32_t factor) {
        const auto placed = place_replicas(brokers, 1, factor, random);
        EXPECT_EQ(placed.error().code, wire::ErrorCode::kInvalidReplicationFactor);
        return placed.error().message;
    };
    EXPECT_EQ(rejected({{BrokerId(1), std::nullopt, false}}, 0),
              "Invalid replication factor 0: the replication factor must be positive.");
    EXPECT_EQ(rejected({{BrokerId(1), std::nullopt, true}}, 1),
              "Unable to replicate the partition 1 time(s): All brokers are currently fenced.");
    EXPECT_EQ(rejected({{BrokerId(1), std::nullopt, false}}, 2),
              "Unable to replicate the partition 2 time(s): The target replication factor of 2 "
              "cannot be reached because only 1 broker(s) are registered.");
}

}  // namespace
}  // namespace assize::model::metadata
