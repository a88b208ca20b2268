#include "checkers/caveats/matching/occurrence.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace assize::checkers {
namespace {

const Scope kTouched{.partition = "orders-0",
                     .offsets = {10, 20},
                     .leader_epochs = {-1, 3},
                     .client = "consumer-1",
                     .group = "billing",
                     .transactional_id = "pay",
                     .transactions = Range::of(4),
                     .node = "broker-1"};

/// Returns true if a cause that lasts from event 5 to event 9 explains a violation.
bool is_matched(const Scope& touched, const Scope& violated, std::uint64_t at = 7,
                Anomaly anomaly = Anomaly::kPollSkip) {
    const Occurrence occurrence{nullptr,
                                {Anomaly::kPollSkip, Anomaly::kLostWrite},
                                touched,
                                {sim::EventId(5), ""},
                                sim::EventId(9)};
    return explains(occurrence, {anomaly, violated, sim::EventId(at), nullptr});
}

TEST(Occurrence, explains_only_its_anomalies) {
    EXPECT_TRUE(is_matched(kTouched, kTouched, 7, Anomaly::kLostWrite));
    EXPECT_FALSE(is_matched(kTouched, kTouched, 7, Anomaly::kDuplicateWrite));
}

TEST(Occurrence, explains_only_violations_from_its_cause_to_its_end) {
    for (std::uint64_t at = 4; at <= 10; ++at)
        EXPECT_EQ(is_matched(kTouched, kTouched, at), 5 <= at && at <= 9) << at;
}

TEST(Occurrence, needs_each_name_that_it_has_and_no_other) {
    for (const auto name : {&Scope::partition, &Scope::client, &Scope::group,
                            &Scope::transactional_id, &Scope::node}) {
        Scope other = kTouched, unnamed = kTouched;
        other.*name += "0";
        (unnamed.*name).clear();
        EXPECT_FALSE(is_matched(kTouched, other)) << other.*name;
        EXPECT_FALSE(is_matched(kTouched, unnamed)) << other.*name;
        EXPECT_TRUE(is_matched(unnamed, other)) << other.*name;
    }
}

TEST(Occurrence, has_to_contain_each_range_of_the_violation) {
    for (const auto range : {&Scope::offsets, &Scope::leader_epochs, &Scope::transactions}) {
        const auto [begin, end] = kTouched.*range;
        const std::pair<Range, bool> rows[] = {
            {Range::of(begin), true},  {Range::of(end - 1), true}, {{begin - 1, end}, false},
            {{begin, end + 1}, false}, {Range::of(end), false},    {Range(), false}};
        for (const auto& [numbers, is_within] : rows) {
            Scope violated = kTouched;
            violated.*range = numbers;
            EXPECT_EQ(is_matched(kTouched, violated), is_within)
                << numbers.begin << " " << numbers.end;
        }
    }
}

TEST(Occurrence, may_have_touched_either_client_of_a_violation) {
    const Scope both{.client = "consumer-1", .peer = "consumer-2"};
    EXPECT_TRUE(is_matched({.client = "consumer-1"}, both));
    EXPECT_TRUE(is_matched({.client = "consumer-2"}, both));
    EXPECT_FALSE(is_matched({.client = "consumer-3"}, both));
}

}  // namespace
}  // namespace assize::checkers
