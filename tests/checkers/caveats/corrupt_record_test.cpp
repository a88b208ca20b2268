// Tests the verdicts about read_committed consumers whose leader cannot read a marker.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstdint>
#include <string>
#include <utility>

#include "checkers/core/property_table.h"
#include "sim/disk/events.h"
#include "tests/checkers/properties/scripted_trial.h"
#include "tests/checkers/properties/transaction/transaction_script.h"

namespace assize::checkers {
namespace {

/// The time at which the leader reads its log with a damaged record.
enum class Damage : std::uint8_t {
    kNever,
    kBeforeMarker,
    kAfterMarker,
    kOfFollower,
    kNotRead,
    kBeforeLaterElection
};

struct Circumstances {
    Damage damage;
    bool reads_committed = true;
    bool is_in_group = false;
};

/// Broker 1 leads orders-0, and has a disk.
class DiskScript : public TransactionScript {
public:
    explicit DiskScript(RunConfig setup) : TransactionScript(std::move(setup)) {
        tell("broker-1", sim::ProcessStarted{kHost}, {});
        create_partition(0);
        apply_metadata();
        create_log(1);
        lead(1, 0, 0);
    }
    void damage() {
        tell("broker-1", sim::BytesCorrupted{.host = kHost, .offset = 0, .mask = 1}, {});
    }
    void read_damaged_log(std::int64_t log_end) {
        damage();
        load(1, log_end);
    }
    void damage_follower() {
        tell("broker-2", sim::ProcessStarted{sim::HostId(2)}, {});
        create_log(2);
        copy(2, 1, 0);
        tell("broker-2", sim::BytesCorrupted{.host = sim::HostId(2), .offset = 0, .mask = 1}, {});
        load(2, 1);
    }
    void leave_transaction() { set_transaction(std::nullopt); }

private:
    static constexpr sim::HostId kHost{1};
};

/// Transactions of one record are committed at offset 0, aborted at 2 and committed at 4.
/// consumer-1 gets only the last one.
class HiddenTransaction : public DiskScript {
public:
    explicit HiddenTransaction(const Circumstances& given) : DiskScript(setup_of(given)) {
        begin(1);
        put(0, 0);
        if (given.damage == Damage::kBeforeMarker) read_damaged_log(1);
        end(true);
        marker(1, true);
        if (given.damage == Damage::kNotRead) damage();
        if (given.damage == Damage::kOfFollower) damage_follower();
        if (given.damage == Damage::kAfterMarker || given.damage == Damage::kBeforeLaterElection)
            read_damaged_log(2);
        write_transaction(1, false);
        write_transaction(2, true);
        if (given.damage != Damage::kBeforeLaterElection) lead(1, 1, 6);
        given.is_in_group ? process_last() : read_last();
        if (given.damage == Damage::kBeforeLaterElection) lead(1, 1, 6);
        final_read(0, 6, {{0, 0}, {2, 1}, {4, 2}});
    }

private:
    static RunConfig setup_of(const Circumstances& given) {
        RunConfig setup = transactional();
        setup.topics[0].partitions = 1;
        setup.consumers[0].reads_committed = given.reads_committed;
        if (given.is_in_group) {
            setup.consumers[0].membership = {.group = "billing",
                                             .commits = CommitTime::kAfterProcessing};
        }
        return setup;
    }
    void write_transaction(std::int64_t send, bool commit) {
        begin(send + 1);
        put(send, 2 * send);
        end(commit);
        marker(2 * send + 1, commit);
    }
    void read_last() {
        assign("consumer-1", 0);
        read("consumer-1", {{4, 2}});
    }
    void process_last() {
        tell("consumer-1",
             model::PartitionAssigned{.group = "billing",
                                      .partition = partition_name(),
                                      .member = "consumer-1",
                                      .generation = 1},
             {});
        move_to("consumer-1", 0, model::PositionReason::kCommitted);
        read("consumer-1", {{4, 2}});
        const std::string value = value_of(2);
        tell("consumer-1",
             model::RecordProcessed{
                 .group = "billing", .partition = partition_name(), .offset = 4, .value = value},
             {});
    }
};

/// Returns the status of both properties about skipped records.
std::string status_of(const Circumstances& given) {
    HiddenTransaction script(given);
    return script.status(Property::kNoSkip) + ", " + script.status(Property::kAtLeastOnce);
}

TEST(DamagedOffset, explains_different_replicas_only_if_it_has_lengthened_a_log) {
    const auto after_loading = [](std::int64_t log_end, bool is_damaged) {
        DiskScript script(TransactionScript::transactional());
        script.begin(1);
        script.put(0, 0);
        if (is_damaged) script.damage();
        script.load(1, log_end);
        return script.caveats(Anomaly::kReplicaInvariant, {.partition = "orders-0"});
    };
    EXPECT_EQ(after_loading(65, true), "corrupt-record");
    EXPECT_EQ(after_loading(1, true), "");
    EXPECT_EQ(after_loading(65, false), "");
}

TEST(DamagedOffsetsLog, explains_only_the_load_of_the_coordinator_that_has_the_damage) {
    constexpr const char* kOffsets = "__consumer_offsets-0";
    for (const bool is_own_disk : {true, false}) {
        ScriptedTrial trial;
        trial.use_partition(kOffsets);
        trial.begin();
        trial.append(1, 0, 0);
        trial.copy(2, 0, 0);
        trial.tell("broker-1", model::OffsetCommitted{.group = "sums",
                                                      .partition = "orders-0",
                                                      .offset = 5,
                                                      .member = "",
                                                      .generation = -1,
                                                      .coordinator_epoch = 0,
                                                      .written_at = 0});
        trial.rot(is_own_disk ? "broker-1" : "broker-2");
        const sim::EventId loaded =
            trial.tell("broker-1", model::CoordinatorLoaded{.partition = kOffsets,
                                                            .coordinator_epoch = 0,
                                                            .end = 1,
                                                            .groups = 1,
                                                            .offsets = 1});
        EXPECT_EQ(trial.caveats(Anomaly::kReplicaInvariant, {.partition = kOffsets}, loaded),
                  is_own_disk ? "corrupt-record" : "");
        EXPECT_EQ(trial.caveats(Anomaly::kReplicaInvariant, {.partition = kOffsets}), "")
            << "a violation after the load";
        const auto caveats_of_commit = [&](std::int64_t offset) {
            return trial.caveats(
                Anomaly::kCommitRegression,
                {.partition = "orders-0", .offsets = Range::of(offset), .group = "sums"});
        };
        EXPECT_EQ(caveats_of_commit(4), is_own_disk ? "corrupt-record" : "");
        EXPECT_EQ(caveats_of_commit(5), "") << "only older offsets can stay in force";
    }
}

TEST(DamagedMarker, may_hide_its_transaction) {
    EXPECT_EQ(status_of({.damage = Damage::kAfterMarker}),
              "violated corrupt-record, violated corrupt-record");
    EXPECT_EQ(status_of({.damage = Damage::kAfterMarker, .is_in_group = true}),
              "violated corrupt-record, violated corrupt-record");
}

TEST(DamagedMarker, an_undamaged_marker_may_not_hide_its_transaction) {
    for (const bool is_in_group : {false, true}) {
        EXPECT_EQ(status_of({.damage = Damage::kNever, .is_in_group = is_in_group}),
                  "violated*, violated*");
        EXPECT_EQ(status_of({.damage = Damage::kBeforeMarker, .is_in_group = is_in_group}),
                  "violated*, violated*");
    }
}

TEST(DamagedMarker, hides_nothing_unless_the_leader_of_that_time_had_read_the_damaged_log) {
    for (const Damage damage :
         {Damage::kOfFollower, Damage::kNotRead, Damage::kBeforeLaterElection}) {
        EXPECT_EQ(HiddenTransaction({.damage = damage}).status(Property::kNoSkip), "violated*");
    }
}

TEST(DamagedMarker, hides_nothing_from_a_consumer_that_reads_uncommitted_records) {
    for (const bool is_in_group : {false, true}) {
        HiddenTransaction script(
            {.damage = Damage::kAfterMarker, .reads_committed = false, .is_in_group = is_in_group});
        EXPECT_EQ(script.status(Property::kNoSkip), "violated*");
        EXPECT_THAT(script.verdict(Property::kNoSkip).summary,
                    testing::HasSubstr("offset 0 of orders-0"));
        EXPECT_EQ(script.status(Property::kAtLeastOnce), "violated*");
    }
}

/// A transaction has offset 0, and another producer offset 1. The marker at 2 is not replicated
/// when consumer-1 gets offset 1.
std::string status_of_early_read(Damage damage, bool commit) {
    RunConfig setup = TransactionScript::transactional();
    setup.producers.push_back({.name = "producer-2"});
    DiskScript script(setup);
    script.producer("producer-2").send(0);
    script.batch(1, {0});
    script.producer("producer-1").begin(1);
    script.put(0, 0);
    script.leave_transaction();
    script.producer("producer-2").write(1, 1);
    if (damage == Damage::kBeforeMarker) script.read_damaged_log(2);
    script.producer("producer-1").end(commit);
    script.marker_without_commit(2, commit);
    if (damage == Damage::kAfterMarker) script.read_damaged_log(3);
    script.lead(1, 1, 3);
    script.assign("consumer-1", 1);
    script.producer("producer-2").read("consumer-1", {{1, 0}});
    return script.status(Property::kReadCommitted);
}

TEST(DamagedMarker, no_longer_holds_back_the_records_of_other_producers) {
    for (const bool commit : {true, false}) {
        EXPECT_EQ(status_of_early_read(Damage::kAfterMarker, commit), "violated corrupt-record");
        EXPECT_EQ(status_of_early_read(Damage::kBeforeMarker, commit), "violated*");
        EXPECT_EQ(status_of_early_read(Damage::kNever, commit), "violated*");
    }
}

}  // namespace
}  // namespace assize::checkers
