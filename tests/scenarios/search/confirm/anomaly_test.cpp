#include "scenarios/search/confirm/anomaly.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "checkers/caveat_list.h"

namespace assize::scenarios::confirm {
namespace {

using checkers::Guaranteed;
using checkers::PropertyVerdict;

PropertyVerdict violated_by(std::string name, std::string kind,
                            Guaranteed guaranteed = Guaranteed::kYes) {
    return {.name = std::move(name),
            .guaranteed = guaranteed,
            .reason = "",
            .status = checkers::Status::kViolated,
            .anomalies = {std::move(kind)}};
}

checkers::Verdict verdict_with(std::vector<PropertyVerdict> properties) {
    return {.properties = std::move(properties)};
}

const PropertyVerdict kDuplicate = violated_by("delivery.at-most-once", "duplicate-write");
const PropertyVerdict kBehind =
    violated_by("liveness.consumers-catch-up", "consumer-behind of orders-0");
const PropertyVerdict kNoRecovery =
    violated_by("liveness.cluster-recovers", "no-recovery of broker-1");

Anomaly anomaly_with(const std::vector<PropertyVerdict>& properties) {
    return anomaly_of(verdict_with(properties), verdict_with(properties), "").value();
}

TEST(ConfirmedAnomaly, needs_the_same_kind_and_the_same_guarantee) {
    const Anomaly anomaly = anomaly_with({kDuplicate});
    EXPECT_EQ(to_words(anomaly), "duplicate-write (delivery.at-most-once)");
    EXPECT_TRUE(shows(anomaly, verdict_with({kDuplicate, kNoRecovery})));
    EXPECT_FALSE(
        shows(anomaly, verdict_with({violated_by(kDuplicate.name, "repeated-processing")})));
    EXPECT_FALSE(shows(
        anomaly, verdict_with({violated_by(kDuplicate.name, "duplicate-write", Guaranteed::kNo)})));
}

TEST(ConfirmedAnomaly, is_no_lack_of_progress_if_the_model_shows_more) {
    EXPECT_FALSE(shows(anomaly_with({kDuplicate, kBehind}), verdict_with({kBehind})));
}

TEST(ConfirmedAnomaly, of_liveness_needs_the_same_subject_and_no_other_stall) {
    const Anomaly anomaly = anomaly_with({kBehind});
    EXPECT_TRUE(shows(anomaly, verdict_with({kBehind})));
    EXPECT_FALSE(shows(anomaly, verdict_with({kBehind, kNoRecovery})));
    EXPECT_FALSE(
        shows(anomaly, verdict_with({violated_by(kBehind.name, "consumer-behind of totals-0")})));
}

TEST(ConfirmedAnomaly, of_a_stuck_consumer_can_be_the_transaction_that_it_waits_for) {
    const checkers::Verdict of_clients =
        verdict_with({violated_by("liveness.transactions-close", "open-transaction of orders-0")});
    EXPECT_TRUE(shows(anomaly_of(verdict_with({kBehind}), of_clients, "").value(), of_clients));
    EXPECT_FALSE(anomaly_of(verdict_with({kNoRecovery}), of_clients, ""));
}

TEST(ConfirmedAnomaly, is_only_that_of_the_caveat_if_one_is_named) {
    PropertyVerdict loss = violated_by("durability.acked-survives", "lost-write");
    loss.caveat = checkers::find_caveat("stale-min-isr");
    const checkers::Verdict run = verdict_with({kDuplicate, loss});
    EXPECT_EQ(to_words(anomaly_of(run, run, "stale-min-isr").value()),
              "lost-write (durability.acked-survives)");
    EXPECT_EQ(to_words(anomaly_of(run, run, "").value()),
              "duplicate-write (delivery.at-most-once)");
    EXPECT_THAT(anomaly_of(run, run, "late-end-txn").error(),
                testing::HasSubstr("no guarantee because of late-end-txn"));
}

TEST(ConfirmedAnomaly, has_the_reason_if_it_is_not_guaranteed) {
    EXPECT_EQ(anomaly_with({kDuplicate}).not_guaranteed, "");
    PropertyVerdict loss = violated_by("durability.acked-survives", "lost-write", Guaranteed::kNo);
    loss.reason = "all disks were wiped";
    loss.caveat = checkers::find_caveat("all-replicas-lose-data");
    EXPECT_THAT(anomaly_with({loss}).not_guaranteed,
                testing::ContainsRegex("all disks were wiped .* all-replicas-lose-data; see "));
}

TEST(ConfirmedAnomaly, names_the_violations_that_are_not_tried) {
    const PropertyVerdict loss = violated_by("durability.acked-survives", "lost-write");
    const auto anomaly = anomaly_of(verdict_with({kDuplicate, loss, kBehind}),
                                    verdict_with({kDuplicate, kBehind}), "");
    EXPECT_THAT(anomaly.value().not_tried,
                testing::ElementsAre(testing::StartsWith(kBehind.name + ": less serious"),
                                     testing::StartsWith(loss.name + ": only the events inside")));
}

TEST(ConfirmedAnomaly, is_missing_if_only_nodes_show_the_finding) {
    const PropertyVerdict allowed =
        violated_by(kDuplicate.name, "duplicate-write", Guaranteed::kNo);
    const PropertyVerdict inside = violated_by("log.integrity", "local-invariant");
    EXPECT_THAT(anomaly_of(verdict_with({allowed, inside}), verdict_with({allowed}), "").error(),
                testing::HasSubstr("log.integrity, but only the events inside its nodes"));
}

}  // namespace
}  // namespace assize::scenarios::confirm
