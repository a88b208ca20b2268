#include "checkers/properties/quota/quota_respected.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "checkers/core/property_table.h"
#include "tests/checkers/properties/scripted_trial.h"

namespace assize::checkers {
namespace {

using sim::Duration;
using testing::HasSubstr;

/// Nodes have 11 windows of a second. The client is alice with the client id app.
class QuotaRespectedTest : public testing::Test {
protected:
    static constexpr std::string_view kIn = "producer_byte_rate";
    static constexpr std::string_view kOut = "consumer_byte_rate";
    static constexpr std::string_view kMutations = "controller_mutation_rate";

    void decide(std::string_view entity, std::string_view key, std::optional<std::int64_t> value) {
        trial.tell("broker-1", model::QuotaChanged{1, 1, end, entity, key, value});
    }
    void apply(std::int32_t epoch = 1) {
        trial.tell("broker-1",
                   model::MetadataApplied{1, end, end + 1, epoch, false, {epoch}, {end}, 0});
        charge.metadata_end = ++end;
    }
    void set(std::string_view entity, std::string_view key, std::optional<std::int64_t> value) {
        decide(entity, key, value);
        apply();
    }
    /// Tells a request, and lets its throttle time pass.
    void request(std::string_view key, std::int64_t amount, std::int64_t throttle_s = 0) {
        charge.key = key;
        charge.amount = amount;
        charge.throttle = Duration::seconds(throttle_s);
        charge.rejected = key != kIn && throttle_s > 0;
        trial.tell("broker-1", charge);
        charge.clock += charge.throttle;
        trial.wait(charge.throttle);
    }
    PropertyVerdict verdict() { return trial.about(Property::kQuotaRespected); }

    ScriptedTrial trial;
    std::int64_t end = 0;
    model::QuotaCharged charge{0,
                               Duration::zero(),
                               11,
                               Duration::seconds(1),
                               sim::HostId(9),
                               sim::Port(40'000),
                               "alice",
                               "app",
                               kIn,
                               0,
                               2,
                               false,
                               Duration::zero(),
                               "1000 of user alice"};
};

TEST_F(QuotaRespectedTest, accepts_a_burst_that_is_waited_for_and_reports_the_time) {
    set("user alice", kIn, 1000);
    request(kIn, 9000);
    request(kIn, 9000, 8);
    request(kIn, 1000, 9);
    const Verdict& all = trial.finish();
    EXPECT_EQ(all.find(Property::kQuotaRespected)->status, Status::kHeld);
    ASSERT_EQ(all.run_impact.throttled.size(), 1u);
    EXPECT_EQ(all.run_impact.throttled[0].quota, "producer_byte_rate=1000 of user alice");
    EXPECT_EQ(all.run_impact.throttled[0].total, Duration::seconds(17));
}

TEST_F(QuotaRespectedTest, rejects_a_rate_above_the_quota_without_throttling) {
    set("default client-id", kIn, 1000);
    for (int second = 0; second < 30; ++second, charge.clock += Duration::seconds(1)) {
        request(kIn, 1200);
    }
    EXPECT_THAT(verdict().summary, HasSubstr("not held to its quota"));
}

TEST_F(QuotaRespectedTest, rejects_throttling_below_the_quota) {
    set("user alice", kIn, 1000);
    request(kIn, 9000, 1);
    EXPECT_THAT(verdict().summary, HasSubstr("held below its quota"));
}

TEST_F(QuotaRespectedTest, the_quota_of_a_user_comes_before_those_of_the_default_user) {
    set("user alice", kIn, 1'000'000);
    set("default user and client-id app", kIn, 1);
    request(kIn, 50'000);
    EXPECT_EQ(verdict().status, Status::kHeld);
}

TEST_F(QuotaRespectedTest, the_clients_of_a_user_share_its_quota) {
    set("user alice", kIn, 1000);
    request(kIn, 9000);
    charge.client_id = "other";
    request(kIn, 9000);
    EXPECT_EQ(verdict().status, Status::kViolated);
}

TEST_F(QuotaRespectedTest, rejects_throttling_by_a_removed_quota) {
    set("user alice", kIn, 1000);
    set("user alice", kIn, std::nullopt);
    request(kIn, 18'000, 8);
    EXPECT_THAT(verdict().summary, HasSubstr("a quota that does not exist"));
}

TEST_F(QuotaRespectedTest, a_removal_counts_only_if_it_is_committed_and_the_node_has_applied_it) {
    set("user alice", kIn, 1000);
    decide("user alice", kIn, std::nullopt);
    apply(2);
    set("user alice", kIn, std::nullopt);
    charge.metadata_end -= 1;
    request(kIn, 18'000, 8);
    EXPECT_EQ(verdict().status, Status::kHeld);
}

TEST_F(QuotaRespectedTest, rejects_a_request_on_a_throttled_connection) {
    set("user alice", kIn, 1000);
    request(kIn, 18'000, 8);
    charge.clock -= Duration::seconds(1);
    request(kIn, 1, 8);
    EXPECT_THAT(verdict().summary, HasSubstr("served while it was throttled"));
}

TEST_F(QuotaRespectedTest, accepts_a_request_on_another_connection_meanwhile) {
    set("user alice", kIn, 1000);
    request(kIn, 18'000, 8);
    charge.clock -= Duration::seconds(1);
    charge.peer_port = sim::Port(40'001);
    request(kIn, 1, 8);
    EXPECT_EQ(verdict().status, Status::kHeld);
}

TEST_F(QuotaRespectedTest, rejects_fetches_that_can_never_pass) {
    set("user alice", kOut, 1000);
    for (int i = 0; i < 3; ++i) request(kOut, 18'000, 8);
    const PropertyVerdict found = verdict();
    EXPECT_THAT(found.summary, HasSubstr("gets no records"));
    EXPECT_EQ(found.guaranteed, Guaranteed::kYes);
}

TEST_F(QuotaRespectedTest, a_single_batch_above_the_quota_of_all_windows_is_not_guaranteed) {
    set("user alice", kOut, 1000);
    charge.batches = 1;
    for (int i = 0; i < 3; ++i) request(kOut, 18'000, 8);
    const PropertyVerdict found = verdict();
    EXPECT_TRUE(found.has_violation());
    EXPECT_EQ(found.guaranteed, Guaranteed::kNo);
}

TEST_F(QuotaRespectedTest, accepts_empty_responses_between_fetches_that_pass) {
    set("user alice", kOut, 1000);
    for (int i = 0; i < 3; ++i) {
        request(kOut, 10'000);
        request(kOut, 10'000, 10);
        request(kOut, 10'000, 10);
    }
    EXPECT_EQ(verdict().status, Status::kHeld);
}

TEST_F(QuotaRespectedTest, the_mutation_that_overdraws_passes) {
    set("user alice", kMutations, 1);
    request(kMutations, 100);
    request(kMutations, 1, 89);
    EXPECT_EQ(verdict().status, Status::kHeld);
}

TEST_F(QuotaRespectedTest, rejects_a_mutation_after_the_one_that_overdraws) {
    set("user alice", kMutations, 1);
    request(kMutations, 100);
    request(kMutations, 1);
    EXPECT_EQ(verdict().status, Status::kViolated);
}

}  // namespace
}  // namespace assize::checkers
