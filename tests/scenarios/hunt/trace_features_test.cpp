#include "scenarios/batch/observers/trace_features.h"

#include <gtest/gtest.h>

#include <set>

#include "model/facts.h"
#include "scenarios/tools/hunt/growth.h"
#include "sim/facts.h"

namespace assize::scenarios {
namespace {

using namespace sim::literals;

/// A trace of a client and two brokers, which are the processes 0, 1 and 2.
class FeatureTrace {
public:
    FeatureTrace() {
        for (const char* name : {"producer-1", "broker-1", "broker-2"}) trace_.add_process(name);
    }

    template <class Fact>
    FeatureTrace& then(std::uint32_t process, const Fact& fact,
                       std::string_view partition = "orders-0") {
        now_ = now_ + 1_ms;
        const sim::Emitter emitter{sim::ProcessId(process), sim::IncarnationId(1)};
        const sim::Subject subject{"records", trace_.intern(partition), 0, 1};
        trace_.emit(now_, emitter, fact, {.changed = sim::Changed::kYes, .subjects = {subject}});
        return *this;
    }

    std::set<std::uint32_t> ids(FeatureFamily family) const {
        std::set<std::uint32_t> found;
        for (const std::uint32_t id : recorder_.features()) {
            if (FeatureFamily(id / kFeatureIdsOfFamily) == family) found.insert(id);
        }
        return found;
    }

private:
    sim::Trace trace_;
    sim::Instant now_ = sim::Instant::origin();
    FeatureRecorder recorder_{trace_};
};

model::LogTruncated truncation_to(std::int64_t to, std::int64_t high_watermark) {
    model::LogTruncated fact{};
    fact.from = to + 5;
    fact.to = to;
    fact.high_watermark = high_watermark;
    return fact;
}

/// A fact with the name and the epoch of model::BecameFollower.
struct FollowsInEpoch {
    static constexpr std::string_view kName = "became_follower";
    static constexpr std::string_view kMeaning = "a replica became a follower";
    std::int32_t epoch;
    template <class Visitor>
    static constexpr void fields(Visitor&& field) {
        field("leader_epoch", &FollowsInEpoch::epoch, "the epoch");
    }
};

TEST(TraceFeatures, IgnoresNamesAndNumbersButNotHowOffsetsCompare) {
    FeatureTrace trace;
    trace.then(1, truncation_to(10, 8)).then(2, truncation_to(700, 3), "totals-4");
    EXPECT_EQ(trace.ids(FeatureFamily::kFact).size(), 1U);
    trace.then(1, truncation_to(10, 0));
    EXPECT_EQ(trace.ids(FeatureFamily::kFact).size(), 2U);
}

TEST(TraceFeatures, KnowsTheOrderOfFactsOnlyWithinOneProcessAndSubject) {
    const auto sequences = [](bool is_reversed, std::uint32_t process, std::string_view partition) {
        FeatureTrace trace;
        if (!is_reversed) trace.then(1, FollowsInEpoch{1});
        trace.then(process, truncation_to(10, 8), partition);
        if (is_reversed) trace.then(1, FollowsInEpoch{1});
        return trace.ids(FeatureFamily::kSequence);
    };
    EXPECT_NE(sequences(false, 1, "orders-0"), sequences(true, 1, "orders-0"));
    EXPECT_EQ(sequences(false, 2, "orders-0"), sequences(true, 2, "orders-0"));
    EXPECT_EQ(sequences(false, 1, "orders-1"), sequences(true, 1, "orders-1"));
}

TEST(TraceFeatures, KnowsHowFarEpochsAreApartUpToTwo) {
    const auto states = [](std::int32_t first, std::int32_t second) {
        FeatureTrace trace;
        trace.then(1, FollowsInEpoch{first}).then(2, FollowsInEpoch{second});
        return trace.ids(FeatureFamily::kState);
    };
    EXPECT_EQ(states(1, 2), states(40, 41));
    EXPECT_NE(states(1, 2), states(1, 1));
    EXPECT_NE(states(1, 2), states(1, 3));
    EXPECT_EQ(states(1, 3), states(1, 9));
}

TEST(TraceFeatures, KnowsTheRoleThatAStopHits) {
    FeatureTrace trace;
    trace.then(1, FollowsInEpoch{1}).then(2, sim::ProcessPaused{});
    EXPECT_EQ(trace.ids(FeatureFamily::kState).size(), 1U);
    trace.then(1, sim::ProcessPaused{});
    EXPECT_EQ(trace.ids(FeatureFamily::kState).size(), 2U);
}

TEST(GrowthCounter, CountsEachFeatureOnceAndKeepsFewPoints) {
    GrowthCounter counter;
    std::vector<GrowthPoint> curve;
    counter.add({}, curve);
    EXPECT_TRUE(curve.empty());
    for (std::uint32_t run = 0; run < 1500; ++run) counter.add({run / 2, kFeatureIds - 1}, curve);
    EXPECT_EQ(curve.front().features, 2);
    EXPECT_EQ(curve.back().runs, 1501);
    EXPECT_EQ(curve.back().features, 751);
    EXPECT_LT(curve.size(), 200U);
}

}  // namespace
}  // namespace assize::scenarios
