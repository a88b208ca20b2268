#include <gtest/gtest.h>

#include <optional>
#include <sstream>
#include <string>
#include <vector>

#include "model/planted_bug_list.h"
#include "tests/model/log/log_world.h"
#include "tests/model/log/transactional_verbs.h"

// Each planted bug does what it says, where the same steps without it do what Kafka does.

namespace assize::model::log {
namespace {

/// Plays commands of TransactionalVerbs, "restart" (after a crash), and "retention", whose answer
/// is the log start. Returns the answer to the last one.
std::string last_response(std::optional<PlantedBug> bug, const std::vector<std::string>& commands) {
    LogWorld world;
    std::string response;
    world.run([&](sim::Fiber& fiber, LogDirectory& directory) {
        LogConfig config;
        config.bug = bug;
        config.retention_ms = sim::Duration::max();  // The records are of 1970.
        auto log = must_open(fiber, directory, orders(config));
        for (const std::string& command : commands) {
            if (command == "retention") {
                EXPECT_TRUE(log->delete_old_segments(fiber));
                response = std::to_string(log->log_start_offset().value());
                continue;
            }
            if (command == "restart") {
                log.reset();
                log = must_open(fiber, directory, orders(config));
                continue;
            }
            std::istringstream stream(command);
            response = TransactionalVerbs::act(fiber, *log,
                                               {std::istream_iterator<std::string>(stream), {}});
            log->maybe_increment_high_watermark(log->log_end_offset());
        }
    });
    return response;
}

TEST(LogPlantedBugsTest, no_epoch_check_on_append_takes_batches_of_a_fenced_producer) {
    const std::vector<std::string> zombie{"plain 7/1 0 a", "plain 7/0 3 b"};
    EXPECT_EQ(last_response(std::nullopt, zombie), "error: INVALID_PRODUCER_EPOCH");
    EXPECT_EQ(last_response(PlantedBug::kNoEpochCheckOnAppend, zombie), "1..1");
}

TEST(LogPlantedBugsTest, duplicate_window_of_one_knows_only_the_last_batch_again) {
    const std::vector<std::string> late_retry{"plain 7/0 0 a", "plain 7/0 1 b", "plain 7/0 0 a"};
    EXPECT_EQ(last_response(std::nullopt, late_retry), "0..0 again");
    EXPECT_EQ(last_response(PlantedBug::kDuplicateWindowOfOne, late_retry),
              "error: OUT_OF_ORDER_SEQUENCE_NUMBER");
}

TEST(LogPlantedBugsTest, marker_applied_twice_ends_the_next_transaction) {
    const std::vector<std::string> late_marker{"write 7/0 0 0 a", "mark 7/1 commit 2",
                                               "write 7/1 0 0 b", "mark 7/1 commit 2"};
    EXPECT_EQ(last_response(std::nullopt, late_marker), "error: INVALID_PRODUCER_EPOCH");
    EXPECT_EQ(last_response(PlantedBug::kMarkerAppliedTwice, late_marker), "3..3");
}

TEST(LogPlantedBugsTest, last_stable_offset_too_high_shows_a_record_of_an_open_transaction) {
    const std::vector<std::string> open{"plain 8/0 0 a", "write 7/0 0 0 b", "plain 8/0 1 c",
                                        "readers"};
    EXPECT_EQ(last_response(std::nullopt, open), "below 1");
    EXPECT_EQ(last_response(PlantedBug::kLastStableOffsetTooHigh, open), "below 2");
}

TEST(LogPlantedBugsTest, aborted_list_misses_last_shows_records_of_an_aborted_transaction) {
    const std::vector<std::string> aborted{"write 7/0 0 0 a", "mark 7/1 abort 2", "readers"};
    EXPECT_EQ(last_response(std::nullopt, aborted), "below 2, without those of 7 from 0 on");
    EXPECT_EQ(last_response(PlantedBug::kAbortedListMissesLast, aborted), "below 2");
}

TEST(LogPlantedBugsTest, producer_state_not_reloaded_writes_a_batch_again) {
    const std::vector<std::string> retry{"plain 7/0 0 a", "restart", "plain 7/0 0 a"};
    EXPECT_EQ(last_response(std::nullopt, retry), "0..0 again");
    EXPECT_EQ(last_response(PlantedBug::kProducerStateNotReloaded, retry), "1..1");
}

TEST(LogPlantedBugsTest, retention_before_due_deletes_new_records) {
    const std::vector<std::string> steps{"plain 7/0 0 a", "retention"};
    EXPECT_EQ(last_response(std::nullopt, steps), "0");
    EXPECT_EQ(last_response(PlantedBug::kRetentionBeforeDue, steps), "1");
}

TEST(LogPlantedBugsTest, recovery_drops_half_of_a_log_after_a_crash) {
    const std::vector<std::string> steps{"plain 7/0 0 a", "plain 7/0 1 b", "plain 7/0 2 c",
                                         "restart", "plain 8/0 0 d"};
    EXPECT_EQ(last_response(std::nullopt, steps), "3..3");
    EXPECT_EQ(last_response(PlantedBug::kRecoveryDropsHalf, steps), "1..1");
}

}  // namespace
}  // namespace assize::model::log
