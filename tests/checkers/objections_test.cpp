#include <gtest/gtest.h>

#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "checkers/check.h"
#include "checkers/verdict.h"

namespace assize::checkers {
namespace {

using EffectNames = std::vector<std::string_view>;

constexpr const char* kSurvives = "durability.acked-survives";
constexpr const char* kAtLeastOnce = "delivery.at-least-once";

class Objections : public testing::Test {
protected:
    /// Adds an impact, and the violation of a guarantee that Kafka does not give.
    ImpactTotal& harm(Impact impact, const std::string& property = "") {
        if (!property.empty()) {
            verdict_.properties.push_back(
                {.name = property, .reason = "", .status = Status::kViolated});
        }
        return verdict_.run_impact.impacts.emplace_back(
            ImpactTotal{impact, 1, 10, "records", property});
    }
    void expect_violated(std::string property) {
        verdict_.expectations.push_back({std::move(property), Status::kViolated, true});
    }
    /// Returns the effect of each objection, or the name of its guarantee.
    EffectNames failing() const {
        return sim::collect<std::string_view>(objections_to(verdict_), [](const Objection& each) {
            return each.effect.empty() ? std::string_view(each.property->name) : each.effect;
        });
    }
    void harm_in_every_way() {
        using enum Impact;
        for (const Impact each : {kLost, kTorn, kSkipped, kRepeated, kWrong, kReordered, kStuck,
                                  kRefused, kUnstable, kStale})
            harm(each);
        verdict_.run_impact.failed.push_back({.error = "REQUEST_TIMED_OUT", .records = 1});
        wait_for(sim::Duration::seconds(13));
    }
    void wait_for(sim::Duration time) {
        verdict_.run_impact.longest_read_outage.emplace().span.to = sim::Instant::origin() + time;
    }

    Verdict verdict_;
};

TEST_F(Objections, include_only_the_unsafe_effects_by_default) {
    harm_in_every_way();
    EXPECT_EQ(failing(), EffectNames({"lost", "torn", "skipped", "wrong", "stuck"}));
    EXPECT_EQ(effects_of(verdict_),
              std::vector<std::string>(kEffectNames.begin(), kEffectNames.end()));
}

TEST_F(Objections, include_what_is_strict_or_denied_but_not_what_is_allowed) {
    harm_in_every_way();
    verdict_.is_strict = true;
    verdict_.policy = {.allowed = {"lost", "torn", "wrong", "reordered", "outage"},
                       .denied = {"failed-sends", "outage"}};
    EXPECT_EQ(failing(), EffectNames({"skipped", "duplicated", "stuck", "failed-sends", "outage"}));
}

TEST_F(Objections, count_conflicting_offsets_as_wrong) {
    harm(Impact::kReordered, "order.offset-stable");
    EXPECT_EQ(failing(), EffectNames({"wrong"}));
}

TEST_F(Objections, do_not_count_an_ordinary_failover_as_an_outage) {
    verdict_.policy.denied = {"outage"};
    wait_for(kOrdinaryFailover);
    EXPECT_EQ(failing(), EffectNames());
}

TEST_F(Objections, include_a_broken_guarantee_although_its_effect_is_allowed) {
    harm(Impact::kLost, kSurvives);
    verdict_.properties.back().guaranteed = Guaranteed::kYes;
    verdict_.policy.allowed = {"lost"};
    EXPECT_EQ(failing(), EffectNames({kSurvives}));
}

TEST_F(Objections, leave_out_only_the_effects_of_an_expected_violation) {
    harm(Impact::kSkipped, kAtLeastOnce).group = "first";
    harm(Impact::kSkipped).group = "second";
    expect_violated(kAtLeastOnce);
    EXPECT_EQ(failing(), EffectNames());
    harm(Impact::kSkipped);  // Retention has deleted these records, which violates no guarantee.
    harm(Impact::kStuck, "liveness.sends-end");
    EXPECT_EQ(failing(), EffectNames({"skipped", "stuck"}));
}

TEST_F(Objections, leave_out_the_skips_of_a_share_group_that_is_expected_not_to_finish) {
    harm(Impact::kSkipped).group = "queue";
    verdict_.properties.push_back(
        {.name = "share.finishes", .reason = "", .status = Status::kViolated});
    EXPECT_EQ(failing(), EffectNames({"skipped"}));
    expect_violated("share.finishes");
    EXPECT_EQ(failing(), EffectNames());
}

TEST_F(Objections, include_an_expected_loss_if_the_run_is_strict) {
    harm(Impact::kLost, kSurvives);
    expect_violated(kSurvives);
    verdict_.is_strict = true;
    EXPECT_EQ(failing(), EffectNames({"lost"}));
}

TEST_F(Objections, include_a_loss_that_an_allowed_cause_explains_only_in_part) {
    harm(Impact::kLost, kSurvives);
    verdict_.properties.back().choice = CaveatChoice::kAllowed;
    EXPECT_EQ(failing(), EffectNames({"lost"}));
    verdict_.properties.back().has_only_allowed_causes = true;
    EXPECT_EQ(failing(), EffectNames());
}

}  // namespace
}  // namespace assize::checkers
