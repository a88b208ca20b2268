#include "scenarios/search/hunt/corpus.h"

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>

#include "scenarios/search/batch/results/plan_comment.h"
#include "tests/model/text_equality.h"
#include "tests/scenarios/run/plans.h"

namespace assize::scenarios {
namespace {

namespace fs = std::filesystem;
using namespace sim::literals;

const Failure kLost{.property = "durability.acked-survives",
                    .signature = "durability.acked-survives-0badcafe",
                    .summary = "record 7 was lost",
                    .expected = "orders-0@7",
                    .observed = "nothing\nat all"};

/// A folder that is removed after the test.
class Corpus : public testing::Test {
protected:
    Corpus() { fs::remove_all(folder_); }
    ~Corpus() override { fs::remove_all(folder_); }

    std::string keep_lost(const std::string& note = {}) const {
        const auto path = keep(folder_, small_plan(), kLost, note);
        EXPECT_TRUE(path) << path.error();
        return path ? *path : "";
    }
    CorpusEntry only() const {
        const auto corpus = read_corpus(folder_);
        EXPECT_TRUE(corpus && corpus->size() == 1);
        return corpus->at(0);
    }

    const std::string folder_ = testing::TempDir() + "corpus-" +
                                testing::UnitTest::GetInstance()->current_test_info()->name();
};

TEST_F(Corpus, is_empty_without_a_folder) {
    const auto corpus = read_corpus(folder_);
    ASSERT_TRUE(corpus);
    EXPECT_TRUE(corpus->empty());
}

TEST_F(Corpus, gives_back_what_was_kept) {
    const std::string path = keep_lost("Found by a test.");
    EXPECT_EQ(path, folder_ + "/durability.acked-survives/" + kLost.signature + ".toml");
    const CorpusEntry kept = only();
    EXPECT_EQ(kept.path, path);
    EXPECT_EQ(kept.failure.signature, kLost.signature);
    EXPECT_EQ(kept.failure.observed, "nothing at all");
    EXPECT_TRUE(kept.is_open());
    EXPECT_EQ(kept.plan, small_plan());
}

TEST_F(Corpus, does_not_let_a_plan_expect_its_failure) {
    Plan plan = small_plan();
    plan.expect = {{kLost.property, checkers::Status::kViolated}};
    ASSERT_TRUE(keep(folder_, plan, kLost));
    EXPECT_TRUE(only().is_open());
    EXPECT_EQ(only().plan, small_plan());
}

TEST_F(Corpus, replaces_an_older_plan_of_the_same_failure) {
    keep_lost();
    keep_lost();
    EXPECT_EQ(read_corpus(folder_)->size(), 1u);
}

TEST_F(Corpus, keeps_crashes) {
    ASSERT_TRUE(keep(folder_, small_plan(),
                     {.property = "crash", .signature = "crash-1", .summary = "it crashed"}));
    EXPECT_TRUE(only().is_open());
    EXPECT_TRUE(only().plan.expect.empty());
}

TEST_F(Corpus, turns_a_fixed_failure_into_a_regression_test) {
    keep_lost("A note.");
    ASSERT_TRUE(mark_fixed(only()));
    const CorpusEntry kept = only();
    EXPECT_FALSE(kept.is_open());
    EXPECT_EQ(kept.plan, small_plan());
    EXPECT_EQ(kept.failure.signature, kLost.signature);
}

TEST_F(Corpus, names_a_file_that_is_no_plan_of_a_corpus) {
    fs::create_directories(folder_);
    std::ofstream(folder_ + "/x.toml") << "plan = 1\n";
    const auto corpus = read_corpus(folder_);
    ASSERT_FALSE(corpus);
    EXPECT_NE(corpus.error().find("x.toml"), std::string::npos);
}

TEST_F(Corpus, calls_a_plan_stale_that_cannot_be_read_any_more) {
    std::ofstream(keep_lost(), std::ios::app) << "\n[[fault]]\nat = \"1s\"\nmelt = \"broker-1\"\n";
    EXPECT_EQ(corpus_status_of(only(), {}), CorpusStatus::kStale);
}

TEST_F(Corpus, compares_an_outcome_with_what_was_recorded) {
    keep_lost();
    const Outcome held{.ending = Outcome::Ending::kHeld};
    const Outcome same{.ending = Outcome::Ending::kViolated, .failures = {kLost}};
    Outcome other = same;
    other.failures[0].signature = "order.partition-1";

    CorpusEntry kept = only();
    EXPECT_EQ(corpus_status_of(kept, same), CorpusStatus::kStillFails);
    EXPECT_EQ(corpus_status_of(kept, other), CorpusStatus::kFailsAnew);
    EXPECT_EQ(corpus_status_of(kept, held), CorpusStatus::kFixed);
    kept.is_marked_fixed = true;
    EXPECT_EQ(corpus_status_of(kept, held), CorpusStatus::kStillHolds);
    EXPECT_EQ(corpus_status_of(kept, same), CorpusStatus::kFailsAgain);
}

TEST_F(Corpus, does_not_take_a_run_that_proves_nothing_for_a_fix) {
    using enum Outcome::Ending;
    keep_lost();
    CorpusEntry kept = only();
    for (const bool is_fixed : {false, true}) {
        kept.is_marked_fixed = is_fixed;
        for (const auto ending : {kUndecided, kOverLimit, kIdleFault, kNothingRan})
            EXPECT_EQ(corpus_status_of(kept, {.ending = ending}), CorpusStatus::kUndecided);
    }
}

TEST(PlanComment, names_the_needed_faults_and_their_times) {
    Shrunk shrunk{.plan = small_plan(), .failure = kLost, .tries = 50};
    shrunk.plan.faults = {fault_at(2_s, fault::Crash{"broker-1"})};
    shrunk.needed = {{.fault = 0, .earliest = 1500_ms, .latest = 2700_ms}};
    const std::string note = note_of(shrunk, small_plan());
    EXPECT_NE(note.find("crash = \"broker-1\""), std::string::npos) << note;
    EXPECT_NE(note.find("at 2s; it can start between 1.5s and 2.7s"), std::string::npos) << note;
}

TEST(PlanComment, gives_back_the_note) {
    const std::string text = commented_plan(small_plan(), kLost, "One line.\n\nAnother.");
    EXPECT_EQ(note_in(comment_at_top(text)), "One line.\n\nAnother.\n");
}

}  // namespace
}  // namespace assize::scenarios
