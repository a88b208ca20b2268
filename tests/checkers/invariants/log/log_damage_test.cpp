#include "checkers/invariants/log/log_damage.h"

#include <gtest/gtest.h>

#include <optional>
#include <string>

#include "tests/checkers/invariants/scripted_cluster.h"

namespace assize::checkers {
namespace {

using Lost = std::optional<std::int64_t>;

/// Broker 1 has records 0 to 9 in /data/orders-0, ten batches of 100 bytes; 0 to 3 are synced.
class LogDamageTest : public testing::Test {
protected:
    LogDamageTest() {
        script.tell(1, model::LogCreated{.broker = 1,
                                         .topic_id = ScriptedCluster::kTopicId,
                                         .log_start = 0,
                                         .path = "/data/orders-0"});
        for (std::int64_t n = 0; n < 10; ++n)
            script.append(1, {.base = n, .end = n + 1, .epoch = 0});
        script.flushed(1, 0, 4);
    }

    void fire(std::string path, std::string_view effect,
              sim::DiskOperation operation = sim::DiskOperation::kSync) {
        script.world(sim::DiskFaultFired{.host = ScriptedCluster::host(1),
                                         .fault = sim::DiskFaultId(1),
                                         .path = std::move(path),
                                         .operation = operation,
                                         .effect = effect});
    }
    void sync(const std::string& path) {
        const sim::NameId file = script.trace().intern("broker-1:" + path);
        script.world(sim::FileSynced{.host = ScriptedCluster::host(1), .bytes = 100, .size = 100},
                     sim::Subject{"file", file, 0, 100});
    }
    void rot(const std::string& path, std::int64_t offset) {
        const sim::NameId file = script.trace().intern("broker-1:" + path);
        script.world(
            sim::BytesCorrupted{.host = ScriptedCluster::host(1), .offset = offset, .mask = 1},
            sim::Subject{"file", file, offset, offset + 1});
    }
    Lost lost() {
        Lost from;
        for (const LogDamage::Hit& hit : script.box().damage().hits()) {
            if (hit.broker == 1) from = hit.from;
        }
        return from;
    }
    /// Loses power, and returns the first offset that may be gone.
    Lost lose_power() {
        script.world(sim::HostLostPower{ScriptedCluster::host(1)});
        return lost();
    }

    static constexpr const char* kSegment = "/data/orders-0/00000000000000000000.log";
    ScriptedCluster script;
};

TEST_F(LogDamageTest, a_power_failure_takes_what_was_not_synced) {
    EXPECT_EQ(lose_power(), 4);
}

TEST_F(LogDamageTest, a_log_that_is_synced_loses_nothing) {
    script.flushed(1, 4, 10);
    EXPECT_EQ(lose_power(), std::nullopt);
}

TEST_F(LogDamageTest, a_crash_takes_nothing) {
    script.crash(1);
    EXPECT_EQ(lost(), std::nullopt);
}

TEST_F(LogDamageTest, an_empty_disk_takes_all) {
    script.flushed(1, 4, 10);
    script.world(sim::HostWiped{ScriptedCluster::host(1)});
    EXPECT_EQ(lost(), 0);
}

TEST_F(LogDamageTest, operations_that_are_slow_stuck_or_fail_take_nothing) {
    for (const char* effect : {"slow", "stuck", "fails"}) fire(kSegment, effect);
    script.flushed(1, 4, 10);
    EXPECT_EQ(lose_power(), std::nullopt);
}

TEST_F(LogDamageTest, after_a_lying_sync_a_power_failure_takes_what_was_said_to_be_synced) {
    fire(kSegment, "lies");
    script.flushed(1, 4, 10);
    EXPECT_EQ(lose_power(), 4);
    EXPECT_TRUE(script.box().damage().hits().front().was_durable);
}

class ReloadedLogTest : public LogDamageTest {
protected:
    /// The broker restarts without a recovery point, and then loses power.
    bool may_lose_synced_records() {
        script.flushed(1, 4, 10);
        script.crash(1);
        model::LogLoaded loaded{};
        loaded.broker = 1;
        loaded.topic_id = ScriptedCluster::kTopicId;
        loaded.path = "/data/orders-0";
        loaded.log_end = 10;
        script.tell(1, loaded);
        return lose_power() && script.box().damage().hits().front().was_durable;
    }
};

TEST_F(ReloadedLogTest, may_still_lose_what_a_lying_disk_had_confirmed) {
    fire(kSegment, "lies");
    EXPECT_TRUE(may_lose_synced_records());
}

TEST_F(ReloadedLogTest, keeps_what_an_honest_disk_had_confirmed) {
    EXPECT_FALSE(may_lose_synced_records());
}

TEST_F(LogDamageTest, an_honest_sync_repairs_an_earlier_lying_sync) {
    fire(kSegment, "lies");
    sync(kSegment);
    script.flushed(1, 4, 10);
    EXPECT_EQ(lose_power(), std::nullopt);
}

TEST_F(LogDamageTest, an_honest_sync_does_not_restore_lost_pages) {
    fire(kSegment, "loses_pages");
    sync(kSegment);
    script.flushed(1, 4, 10);
    EXPECT_EQ(lose_power(), 4);
}

TEST_F(LogDamageTest, lost_pages_include_those_of_an_earlier_lie) {
    fire(kSegment, "lies");
    script.flushed(1, 4, 8);
    fire(kSegment, "loses_pages");
    sync(kSegment);
    script.flushed(1, 8, 10);
    EXPECT_EQ(lose_power(), 4);
}

TEST_F(LogDamageTest, a_fault_in_another_log_takes_nothing_here) {
    fire("/data/orders-1/00000000000000000000.log", "lies");
    rot("/data/orders-1/00000000000000000000.log", 10);
    script.flushed(1, 4, 10);
    EXPECT_EQ(lose_power(), std::nullopt);
}

TEST_F(LogDamageTest, a_rotten_byte_damages_its_batch_and_those_behind_it) {
    rot(kSegment, 250);
    EXPECT_EQ(lost(), 2);
}

TEST_F(LogDamageTest, a_torn_page_stays_only_in_a_segment_that_recovery_does_not_scan) {
    const auto tear = [&](const std::string& path) {
        const sim::NameId file = script.trace().intern("broker-1:" + path);
        script.world(sim::FileLostPower{.host = ScriptedCluster::host(1),
                                        .size_before = 100,
                                        .size = 100,
                                        .pages_kept = 0,
                                        .pages_torn = 1,
                                        .pages_lost = 0},
                     sim::Subject{"file", file, 0, 100});
    };
    fire(kSegment, "lies");
    script.tell(
        1, model::SegmentRolled{.broker = 1, .topic_id = ScriptedCluster::kTopicId, .base = 10});
    script.flushed(1, 4, 10);
    script.append(1, {.base = 10, .end = 11, .epoch = 0});
    lose_power();
    const PartitionShadow& partition = *script.box().damage().hits().front().partition;
    tear("/data/orders-0/00000000000000000010.log");
    EXPECT_EQ(script.box().damage().damaged_at(partition, 1), std::nullopt);
    tear(kSegment);
    EXPECT_EQ(script.box().damage().damaged_at(partition, 1), 4);
}

TEST_F(LogDamageTest, a_rotten_index_is_recreated) {
    rot("/data/orders-0/00000000000000000000.index", 8);
    EXPECT_EQ(lost(), std::nullopt);
}

TEST_F(LogDamageTest, what_faults_took_is_told_until_the_log_is_read) {
    const PartitionShadow* partition = nullptr;
    lose_power();
    partition = script.box().damage().hits().front().partition;
    EXPECT_EQ(script.box().damage().lost_from(*partition, 1), 4);
    script.load(1, {.log_end = 6});
    EXPECT_EQ(script.box().damage().lost_from(*partition, 1), 4);
    script.append(1, {.base = 6, .end = 7, .epoch = 0});
    EXPECT_EQ(script.box().damage().lost_from(*partition, 1), std::nullopt);
}

TEST_F(LogDamageTest, a_log_may_be_created_again_in_another_directory_only_after_one_has_failed) {
    const auto create = [&](const char* path) {
        script.tell(
            1,
            model::LogCreated{
                .broker = 1, .topic_id = ScriptedCluster::kTopicId, .log_start = 0, .path = path});
        script.append(1, {.base = 0, .end = 1, .epoch = 0});
    };
    create("/data-b/orders-0");
    EXPECT_EQ(script.violated(), "recovery_keeps_prefix");
    script.tell(1, model::LogDirectoryFailed{
                       .broker = 1, .path = "/data-b", .operation = "append", .error = "io"});
    create("/data/orders-0");
    EXPECT_EQ(script.violated(), "recovery_keeps_prefix") << "no second one";
}

}  // namespace
}  // namespace assize::checkers
