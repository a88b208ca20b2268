#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "checkers/core/property_table.h"
#include "checkers/state/clients/provenance.h"
#include "tests/checkers/properties/transaction/pipeline_script.h"
#include "tests/checkers/state/legal_pipeline.h"
#include "tests/model/text_equality.h"

namespace assize::checkers {
namespace {

constexpr auto kExactly = Property::kExactlyOnce;

/// "3 torn_transaction: ...", for the first cause.
std::string first_cause(const PipelineSummary& summary) {
    if (summary.causes.empty()) return "none";
    const GroupCause& cause = summary.causes.front();
    return std::to_string(cause.records) + " " + cause.kind + ": " + cause.cause;
}

TEST(ProvenanceTest, the_fold_of_a_key_is_fnv_over_its_inputs) {
    state::Fold fold;
    fold.add("producer-1/0");
    EXPECT_EQ(state::in_digits(fold.count(), fold.value()), "1/8294b559b5744f92");
    fold.add("producer-1/3");
    EXPECT_EQ(state::in_digits(fold.count(), fold.value()), "2/1771555eab1aa204");
}

TEST(ProvenanceTest, a_result_states_its_origin) {
    const auto found = state::Provenance::parse("my-orders-0@51/2/1771555eab1aa204");
    ASSERT_TRUE(found);
    EXPECT_EQ(found->partition, "my-orders-0");
    EXPECT_EQ(found->offset, 51);
    EXPECT_EQ(found->count, 2u);
    EXPECT_EQ(found->fold, 0x1771555eab1aa204u);
    for (const char* text : {"", "/", "//", "@", "producer-1/41", "orders-0@5/2", "orders-0@5/2/ff",
                             "orders-0@/2/1771555eab1aa204", "5/2/1771555eab1aa204"}) {
        EXPECT_FALSE(state::Provenance::parse(text)) << text;
    }
}

// --- Histories that it accepts.

TEST(PipelineDelivery, each_input_has_one_committed_result) {
    PipelineScript script;
    script.write_inputs(6);
    script.take("sums-1", 0);
    script.work("sums-1", 0, 3);
    script.send_offset(3);
    script.decide(true);
    script.work("sums-1", 3, 5);
    script.send_offset(5);
    script.decide(false);
    script.lose("sums-1");
    script.take("sums-2", 3);
    script.work("sums-2", 3, 6);
    script.send_offset(6);
    script.decide(true);
    const PipelineSummary summary = script.end(6);
    EXPECT_EQ(summary.processed_once, 6);
    EXPECT_EQ(summary.repeated + summary.lost + summary.behind + summary.wrong_folds, 0);
    EXPECT_EQ(summary.committed, 2);
    EXPECT_EQ(summary.aborted, 1);
    EXPECT_EQ(script.status(kExactly), "held*");
    EXPECT_EQ(script.verdict(kExactly).reason,
              "pipeline sums commits its offsets and results in one transaction");
    EXPECT_EQ(script.status(Property::kAtomicity), "held*");
    EXPECT_EQ(script.status(Property::kAtMostOnce), "held*");
    EXPECT_TRUE(script.groups().empty());
}

TEST(PipelineDelivery, a_long_legal_run_is_held) {
    sim::Trace trace;
    CheckerSet judge(setup_of_legal_pipeline(), trace);
    tell_legal_pipeline(trace, 2000);
    const Verdict verdict = judge.finish({});
    for (const Property name :
         {Property::kExactlyOnce, Property::kAtomicity, Property::kAtMostOnce, Property::kNoPhantom,
          Property::kOrderProducer, Property::kNoSkip}) {
        const PropertyVerdict& found = *verdict.find(name);
        EXPECT_EQ(found.status, Status::kHeld) << to_string(name) << " " << found.summary;
        EXPECT_EQ(found.guaranteed, Guaranteed::kYes) << to_string(name) << " " << found.reason;
    }
    ASSERT_EQ(verdict.pipelines.size(), 1u);
    EXPECT_EQ(verdict.pipelines[0].processed_once, 1000);
    EXPECT_EQ(verdict.pipelines[0].committed, 100);
}

// --- Histories that it rejects.

TEST(PipelineDelivery, a_torn_transaction_repeats_inputs) {
    PipelineScript script;
    script.write_inputs(3);
    script.take("sums-1", 0);
    script.work("sums-1", 0, 2);
    script.send_offset(2);
    script.decide(true, false);
    script.lose("sums-1");
    script.take("sums-2", 0);
    script.work("sums-2", 0, 3);
    script.send_offset(3);
    script.decide(true);
    const PipelineSummary summary = script.end(3);
    EXPECT_EQ(summary.repeated, 2);
    EXPECT_EQ(summary.processed_once, 1);
    EXPECT_EQ(first_cause(summary),
              "2 torn_transaction: transaction 1 of sums-1 was torn: the result of offsets 0 to 1 "
              "of orders-0 is committed, and its offset is not");
    EXPECT_EQ(script.status(kExactly), "violated*");
    EXPECT_EQ(script.verdict(kExactly).summary,
              "pipeline sums has more than one committed result for offset 0 of orders-0");
    EXPECT_EQ(script.verdict(kExactly).cases, 2);
    EXPECT_LE(script.verdict(kExactly).witness.size(), 7u);
    EXPECT_EQ(script.status(Property::kAtomicity), "violated*");
}

TEST(PipelineDelivery, a_loss_in_the_log_of_its_group_may_tear_offsets_from_the_results) {
    const auto status_after_loss_in = [](const char* partition) {
        PipelineScript script;
        script.write_inputs(2);
        script.take("sums-1", 0);
        script.work("sums-1", 0, 2);
        script.send_offset(2);
        script.elect_uncleanly_in(partition);
        script.decide(true, false);
        script.end(2);
        return script.status(Property::kAtomicity);
    };
    EXPECT_EQ(status_after_loss_in("__consumer_offsets-0"), "violated unclean-leader-election");
    EXPECT_EQ(status_after_loss_in("__consumer_offsets-1"), "violated*");
}

TEST(PipelineDelivery, a_torn_transaction_loses_inputs) {
    PipelineScript script;
    script.write_inputs(3);
    script.take("sums-1", 0);
    script.work("sums-1", 0, 2);
    script.send_offset(2);
    script.decide(false, true);
    script.lose("sums-1");
    script.take("sums-2", 2);
    script.work("sums-2", 2, 3);
    script.send_offset(3);
    script.decide(true);
    const PipelineSummary summary = script.end(3);
    EXPECT_EQ(summary.lost, 2);
    EXPECT_THAT(first_cause(summary), testing::StartsWith("2 torn_transaction: "));
    EXPECT_EQ(script.status(kExactly), "violated*");
    EXPECT_EQ(script.verdict(kExactly).summary,
              "pipeline sums has no committed result for offset 0 of orders-0");
}

TEST(PipelineDelivery, offsets_outside_of_the_transaction_repeat_inputs_after_a_crash) {
    RunConfig setup = PipelineScript::pipeline();
    setup.pipelines[0].offsets_in_transaction = false;
    PipelineScript script(setup);
    script.write_inputs(3);
    script.take("sums-1", 0);
    script.work("sums-1", 0, 2);
    script.decide(true);
    script.die("sums-1");
    script.take("sums-2", 0);
    script.work("sums-2", 0, 3);
    script.decide(true);
    script.commit_alone("sums-2", 3);
    const PipelineSummary summary = script.end(3);
    EXPECT_EQ(first_cause(summary),
              "2 crash_before_commit: sums-1 crashed after it had processed offsets 0 to 1 of "
              "orders-0 and before it committed");
    EXPECT_EQ(script.status(kExactly), "violated");
}

TEST(PipelineDelivery, a_worker_that_lost_its_partition_commits_all_the_same) {
    RunConfig setup = PipelineScript::pipeline();
    setup.pipelines[0].names_member = false;
    PipelineScript script(setup);
    script.write_inputs(2);
    script.take("sums-1", 0);
    script.take("sums-2", 0);
    script.work("sums-2", 0, 2);
    script.send_offset(2);
    script.decide(true);
    script.work("sums-1", 0, 2);
    script.send_offset(2);
    script.decide(true);
    const PipelineSummary summary = script.end(2);
    EXPECT_EQ(first_cause(summary),
              "2 zombie: sums-1 processed offsets 0 to 1 of orders-0 after sums-2 had taken over "
              "orders-0");
    EXPECT_EQ(script.status(kExactly), "violated");
    EXPECT_THAT(script.verdict(kExactly).reason, testing::HasSubstr("KIP-447"));
}

TEST(PipelineDelivery, rejects_a_result_whose_fold_does_not_follow_from_its_inputs) {
    PipelineScript script;
    script.write_inputs(3);
    script.take("sums-1", 0);
    script.break_fold();
    script.work("sums-1", 0, 3);
    script.send_offset(3);
    script.decide(true);
    EXPECT_EQ(script.end(3).wrong_folds, 1);
    EXPECT_EQ(script.status(kExactly), "violated*");
    EXPECT_EQ(script.verdict(kExactly).expected, "count and fold 1/8294b559b5744f92");
}

// --- The promise.

TEST(PipelineDelivery, exactly_once_is_guaranteed_with_transactions_of_version_1_too) {
    RunConfig setup = PipelineScript::pipeline();
    setup.transaction_version = 1;
    PipelineScript script(setup);
    script.write_inputs(1);
    script.take("sums-1", 0);
    script.work("sums-1", 0, 1);
    script.send_offset(1);
    script.decide(true);
    script.end(1);
    EXPECT_EQ(script.status(kExactly), "held*");
}

TEST(PipelineDelivery, a_dropped_input_shows_a_skip_only_if_its_transaction_commits) {
    const auto lost = [](bool commits) {
        PipelineScript script;
        script.write_inputs(3);
        script.take("sums-1", 0);
        script.work("sums-1", 0, 1);
        script.drop(1, 2);
        script.send_offset(3);
        script.decide(commits);
        return script.end(3).lost;
    };
    EXPECT_EQ(lost(false), 0);
    EXPECT_EQ(lost(true), 1);
}

TEST(PipelineDelivery, inputs_that_are_still_to_come_leave_it_undecided) {
    PipelineScript script;
    script.write_inputs(3);
    script.take("sums-1", 0);
    script.work("sums-1", 0, 1);
    script.send_offset(1);
    script.decide(true);
    EXPECT_EQ(script.end(3).behind, 2);
    EXPECT_EQ(script.status(kExactly), "undecided*");
}

}  // namespace
}  // namespace assize::checkers
