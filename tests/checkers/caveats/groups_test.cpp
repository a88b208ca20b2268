// Causes of repeated and skipped records: for each a history that has it, and one that just misses
// it. The tests of properties/group have more.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "checkers/core/property_table.h"
#include "tests/checkers/properties/group/group_script.h"
#include "tests/checkers/properties/scripted_trial.h"

namespace assize::checkers {
namespace {

using model::PositionReason;

/// consumer-1 commits the offset 3 in that generation and processes the records below, although
/// consumer-2 has taken them over.
std::string repeats_after_commit_in(std::int32_t generation) {
    GroupScript script(CommitTime::kBeforeProcessing);
    script.write(3);
    script.take("consumer-1", 0, PositionReason::kReset);
    script.poll("consumer-1", 0, 3);
    script.take("consumer-2", 0, PositionReason::kReset);
    script.commit("consumer-2", 3);
    script.work("consumer-2", 0, 3);
    const std::int64_t number = script.begin_commit("consumer-1", 3);
    script.write_offset(3, generation);
    script.end_commit("consumer-1", number, 3, model::CommitOutcome::kOk);
    script.process("consumer-1", 0, 3);
    script.end(3);
    return script.status(Property::kAtMostOnce);
}

TEST(GroupCaveats, a_former_member_can_commit_only_from_outside_of_the_group) {
    EXPECT_EQ(repeats_after_commit_in(-1), "violated* commit-after-leaving");
    EXPECT_EQ(repeats_after_commit_in(1), "violated*");
}

/// consumer-1 commits and processes three records. consumer-2 begins behind them, and its position
/// is reset to 0 after `between`.
std::string repeats_after_reset(bool commits_leader_epoch,
                                const std::function<void(GroupScript&)>& between) {
    RunConfig setup = GroupScript::members(CommitTime::kBeforeProcessing);
    for (ConsumerSetup& each : setup.consumers)
        each.membership->commits_leader_epoch = commits_leader_epoch;
    GroupScript script(setup);
    script.create_partition(0);
    script.apply_metadata();
    script.lead(1, 0, 0);
    script.write(3);
    script.take("consumer-1", 0, PositionReason::kReset);
    script.commit("consumer-1", 3);
    script.work("consumer-1", 0, 3);
    script.give_back("consumer-1");
    script.take("consumer-2", 3);
    between(script);
    script.move_to("consumer-2", 0);
    script.work("consumer-2", 0, 3);
    return script.status(Property::kAtMostOnce);
}

TEST(GroupCaveats, only_an_offset_without_its_epoch_is_out_of_range_at_a_replaced_leader) {
    const auto rejection_by = [](const char* broker) {
        return [broker](GroupScript& script) {
            for (std::int64_t n = 0; n < 3; ++n)
                script.copy(2, static_cast<std::uint64_t>(n + 1), n);
            script.lead(2, 1, 3);
            script.tell(broker,
                        model::MessageSent{.api = "Fetch",
                                           .side = model::MessageSide::kResponse,
                                           .peer = sim::HostId(0),
                                           .correlation_id = 1,
                                           .bytes = 50,
                                           .error = "OFFSET_OUT_OF_RANGE"},
                        {});
        };
    };
    EXPECT_EQ(repeats_after_reset(false, rejection_by("broker-1")),
              "undecided* commit-without-leader-epoch");
    EXPECT_EQ(repeats_after_reset(false, rejection_by("broker-2")), "violated*");
    EXPECT_EQ(repeats_after_reset(true, rejection_by("broker-1")), "violated*");
}

TEST(GroupCaveats, a_lower_log_start_explains_only_records_that_a_leader_had_deleted) {
    const auto deletion_below = [](std::int64_t offset) {
        return [offset](GroupScript& script) { script.delete_below(offset); };
    };
    EXPECT_EQ(repeats_after_reset(true, deletion_below(3)), "undecided* log-start-moves-back");
    EXPECT_EQ(repeats_after_reset(true, deletion_below(2)), "violated*");
}

/// consumer-1 processes two records and dies. The position of consumer-2 is reset to 5.
std::string skips_after_reset(bool from_earliest, bool has_committed) {
    GroupScript script(GroupScript::members(CommitTime::kAfterProcessing, true, from_earliest));
    script.write(6);
    script.take("consumer-1", 0, PositionReason::kReset);
    script.work("consumer-1", 0, 2);
    if (has_committed) script.commit("consumer-1", 2);
    script.die("consumer-1");
    script.take("consumer-2", 5, PositionReason::kReset);
    script.work("consumer-2", 5, 6);
    script.end(6);
    return script.status(Property::kAtLeastOnce);
}

TEST(GroupCaveats, only_a_group_without_an_offset_may_begin_with_the_latest_record) {
    EXPECT_EQ(skips_after_reset(false, false), "violated reset-to-latest");
    EXPECT_EQ(skips_after_reset(false, true), "violated*");
    EXPECT_EQ(skips_after_reset(true, false), "violated*");
}

TEST(GroupCaveats, a_reset_of_a_position_is_out_of_range_even_before_the_first_record) {
    GroupScript script(GroupScript::members(CommitTime::kAfterProcessing, true, false));
    script.write(6);
    script.take("consumer-1", 0, PositionReason::kReset);
    script.work("consumer-1", 0, 2);
    script.commit("consumer-1", 2);
    script.die("consumer-1");
    script.tell(
        "consumer-2",
        model::PartitionAssigned{
            .group = "billing", .partition = "orders-0", .member = "consumer-2", .generation = 2},
        {});
    script.tell("consumer-2",
                model::ConsumerPositionSet{"orders-0", model::Offset(137), model::Offset(5),
                                           PositionReason::kReset},
                {});
    script.work("consumer-2", 5, 6);
    script.end(6);
    EXPECT_EQ(script.status(Property::kAtLeastOnce), "violated reset-to-latest");
}

/// consumer-1 begins at the committed offset 1 and gets nothing.
std::string wait_at_offset_1(bool by_duration, std::int64_t log_start) {
    RunConfig setup = GroupScript::members(CommitTime::kAfterProcessing, true, false);
    for (ConsumerSetup& consumer : setup.consumers) consumer.resets_by_duration = by_duration;
    GroupScript script(std::move(setup));
    script.write(3);
    script.take("consumer-1", 1);
    script.delete_below(log_start);
    return script.caveats(Anomaly::kConsumerBehind,
                          {.partition = "orders-0", .client = "consumer-1"});
}

TEST(GroupCaveats, only_a_reset_by_duration_may_find_no_position) {
    EXPECT_EQ(wait_at_offset_1(true, 2), "reset-to-latest");
    EXPECT_EQ(wait_at_offset_1(true, 1), "");
    EXPECT_EQ(wait_at_offset_1(false, 2), "");
}

/// consumer-1 has read three records of a topic that is then created again.
std::string wait_in_new_topic(std::optional<std::int64_t> found, bool gets_position) {
    RunConfig setup = GroupScript::members(CommitTime::kAfterProcessing, true, false);
    for (ConsumerSetup& consumer : setup.consumers) consumer.resets_by_duration = true;
    GroupScript script(std::move(setup));
    script.write(3);
    script.take("consumer-1", 0);
    script.work("consumer-1", 0, 3);
    script.recreate_topic();
    script.tell("reader-1", model::PhaseBegan{.phase = model::Phase::kHealing}, {});
    model::TimestampLookedUp lookup{};
    lookup.broker = 1;
    lookup.found = found;
    script.tell_log(1, lookup);
    if (gets_position) script.move_to("consumer-1", 0);
    return script.caveats(Anomaly::kConsumerBehind,
                          {.partition = "orders-0", .client = "consumer-1"});
}

TEST(GroupCaveats, a_reset_by_duration_may_find_no_position_in_a_recreated_topic) {
    EXPECT_EQ(wait_in_new_topic(std::nullopt, false), "reset-to-latest");
    EXPECT_EQ(wait_in_new_topic(0, false), "");
    EXPECT_EQ(wait_in_new_topic(std::nullopt, true), "");
}

/// The group has committed offset 3 when its topic is created again. Its next commit is lower.
std::string commits_after_kept_offset(bool is_loaded_after_deletion) {
    GroupScript script;
    const auto load = [&] {
        script.tell("broker-1", model::CoordinatorLoaded{"__consumer_offsets-0", 0, 1, 1, 1}, {});
    };
    script.elect_uncleanly_in("__consumer_offsets-0");  // It tells where the group is stored.
    script.write(3);
    script.write_offset(3, 1, 1);
    if (!is_loaded_after_deletion) load();
    script.recreate_topic();
    if (is_loaded_after_deletion) load();
    script.write_offset(1, 1, 1);
    script.end(0);
    return script.status(Property::kCommitMonotonic);
}

TEST(GroupCaveats, only_a_new_coordinator_may_keep_the_offset_of_a_deleted_topic) {
    EXPECT_THAT(commits_after_kept_offset(true), testing::HasSubstr("offset-of-deleted-topic"));
    EXPECT_EQ(commits_after_kept_offset(false), "violated*");
}

/// Steps of the group's coordinator, broker 1, around the deletion of a topic.
enum class CoordinatorStep : std::uint8_t {
    kLearns,
    kOtherBrokerLearns,
    kAppliesOlderMetadata,
    kWrites,
    kIsRejected
};

std::string commits_after(std::initializer_list<CoordinatorStep> steps, bool is_kraft) {
    constexpr const char* kLog = "__consumer_offsets-0";
    GroupScript script;
    script.elect_uncleanly_in(kLog);  // It tells where the group is stored.
    script.write(3);
    script.write_offset(3, 1, 1);
    if (is_kraft) script.recreate_topic();  // The deletion has offset 9 in the metadata log.
    for (const CoordinatorStep step : steps) {
        if (step == CoordinatorStep::kWrites) {
            script.in_partition(kLog, [&] { script.control(1, 1); });
        } else if (step == CoordinatorStep::kIsRejected) {
            const model::ProduceFailed failed{model::BrokerId(1),    kLog, {}, {}, {},
                                              "NOT_ENOUGH_REPLICAS", 1,    2};
            script.ScriptedHistory::tell("broker-1", failed, kLog);
        } else if (is_kraft) {
            const std::int32_t broker = step == CoordinatorStep::kOtherBrokerLearns ? 2 : 1;
            const std::int64_t at = step == CoordinatorStep::kAppliesOlderMetadata ? 8 : 9;
            script.tell_log(broker,
                            model::MetadataApplied{broker, at, at + 1, 1, false, {1}, {at}, 0});
        } else {
            const std::int32_t broker = step == CoordinatorStep::kLearns ? 1 : 2;
            script.tell_log(broker,
                            model::PartitionMetadataCached{broker, 1, "orders", 0, -2, 0, {1}});
        }
    }
    if (!is_kraft) script.recreate_topic();
    script.write_offset(1, 1, 1);
    script.end(0);
    return script.status(Property::kCommitMonotonic);
}

TEST(GroupCaveats, a_coordinator_that_cannot_write_keeps_the_offset_of_a_deleted_topic) {
    using enum CoordinatorStep;
    for (const bool is_kraft : {false, true}) {
        SCOPED_TRACE(is_kraft ? "KRaft" : "ZooKeeper");
        EXPECT_THAT(commits_after({kWrites, kLearns, kIsRejected}, is_kraft),
                    testing::HasSubstr("offset-of-deleted-topic"));
        EXPECT_EQ(commits_after({kIsRejected, kLearns}, is_kraft), "violated*");
        EXPECT_EQ(commits_after({kLearns, kWrites, kIsRejected}, is_kraft), "violated*");
        EXPECT_EQ(commits_after({kOtherBrokerLearns, kIsRejected}, is_kraft), "violated*");
    }
    EXPECT_EQ(commits_after({kAppliesOlderMetadata, kIsRejected}, true), "violated*");
}

TEST(GroupCaveats, zookeeper_keeps_the_offset_of_a_deleted_topic_without_a_new_coordinator) {
    const auto after_lower_commit = [](bool is_in_zookeeper) {
        RunConfig setup = GroupScript::members(CommitTime::kAfterProcessing);
        for (ConsumerSetup& each : setup.consumers)
            each.membership->offsets_in_zookeeper = is_in_zookeeper;
        GroupScript script(std::move(setup));
        script.write(3);
        script.write_offset(3, 1, 1);
        script.recreate_topic();
        script.write_offset(1, 1, 1);
        script.end(0);
        const auto regress = find_regressions(script.judge().run_state()).at(0);
        const Violation violation = violation_of(regress, script.judge().run_state().ledger());
        return script.caveats(violation.anomaly, violation.scope, violation.at);
    };
    EXPECT_EQ(after_lower_commit(true), "offset-of-deleted-topic");
    EXPECT_EQ(after_lower_commit(false), "");
}

struct LateHint {
    bool arrives_after_metadata = true;
    bool is_about_new_topic = false;
    std::int32_t old_epoch = 3;  // The new topic has epoch 0.
    bool is_epoch_rejected = true;
};

/// Broker 2 names another leader, and the topic is created again.
std::string wait_after(const LateHint& given) {
    GroupScript script;
    script.lead(1, given.old_epoch, 0);
    script.take("consumer-1", 0, model::PositionReason::kReset);
    if (given.is_about_new_topic) script.recreate_topic();
    const auto hint =
        script.send_response("broker-2", "consumer-1", "Fetch", "FENCED_LEADER_EPOCH");
    if (!given.is_about_new_topic) script.recreate_topic();
    if (!given.arrives_after_metadata) script.receive(hint);
    script.respond("broker-1", "consumer-1", "Metadata");
    if (given.arrives_after_metadata) script.receive(hint);
    script.tell("reader-1", model::HealingEnded{.whole = true, .lacks = ""}, {});
    if (given.is_epoch_rejected)
        script.send_response("broker-1", "consumer-1", "Fetch", "UNKNOWN_LEADER_EPOCH");
    return script.caveats(Anomaly::kConsumerBehind,
                          {.partition = "orders-0", .client = "consumer-1"});
}

TEST(GroupCaveats, only_a_late_hint_with_a_higher_epoch_stops_the_reader_of_a_recreated_topic) {
    EXPECT_EQ(wait_after({}), "offset-of-deleted-topic");
    EXPECT_EQ(wait_after({.arrives_after_metadata = false}), "");
    EXPECT_EQ(wait_after({.is_about_new_topic = true}), "");
    EXPECT_EQ(wait_after({.old_epoch = 0}), "");
    EXPECT_EQ(wait_after({.is_epoch_rejected = false}), "");
}

TEST(GroupCaveats, a_reset_by_duration_is_due_only_if_the_committed_offset_is_lost) {
    const auto wait_after_commit_in = [](std::int32_t coordinator_epoch) {
        RunConfig setup = GroupScript::members(CommitTime::kAfterProcessing, true, false);
        for (ConsumerSetup& consumer : setup.consumers) consumer.resets_by_duration = true;
        GroupScript script(std::move(setup));
        script.write(3);
        script.elect_uncleanly_in("__consumer_offsets-0");  // It loses what epoch 0 writes.
        script.write_offset(1, 1, coordinator_epoch);
        script.tell("consumer-1", model::PartitionAssigned{"billing", "orders-0", "member", 2}, {});
        return script.caveats(Anomaly::kConsumerBehind,
                              {.partition = "orders-0", .client = "consumer-1"});
    };
    EXPECT_THAT(wait_after_commit_in(0), testing::HasSubstr("reset-to-latest"));
    EXPECT_THAT(wait_after_commit_in(1), testing::Not(testing::HasSubstr("reset-to-latest")));
}

/// consumer-1 processes two records, of which `before` come before a rebalance, and gives its
/// partition back without a commit.
std::string handover_after_rebalance(CommitTime commits, bool is_cooperative, std::int64_t before) {
    RunConfig setup = GroupScript::members(commits);
    for (ConsumerSetup& each : setup.consumers) each.membership->is_cooperative = is_cooperative;
    GroupScript script(setup);
    script.write(2);
    script.take("consumer-1", 0, PositionReason::kReset);
    script.work("consumer-1", 0, before);
    script.tell("consumer-1", model::ConsumerRebalanceBegan{"billing", "", 1, "test"}, {});
    script.work("consumer-1", before, 2);
    script.give_back("consumer-1");
    script.take("consumer-2", 0, PositionReason::kReset);
    script.work("consumer-2", 0, 2);
    script.end(2);
    return script.status(Property::kOrderlyHandover);
}

TEST(GroupCaveats, an_automatic_commit_misses_only_the_records_of_a_cooperative_rebalance) {
    EXPECT_EQ(handover_after_rebalance(CommitTime::kAutomatic, true, 0),
              "violated cooperative-revocation-skips-commit");
    EXPECT_EQ(handover_after_rebalance(CommitTime::kAutomatic, true, 1), "violated*");
    EXPECT_EQ(handover_after_rebalance(CommitTime::kAutomatic, false, 0), "violated*");
    EXPECT_EQ(handover_after_rebalance(CommitTime::kAfterProcessing, true, 0), "violated*");
}

/// consumer-1 processes two records and gives its partition back without a commit. It asks for the
/// validation of its position after `before` of them.
std::string handover_after_validation(CommitTime commits, std::int64_t before) {
    GroupScript script(commits);
    script.write(2);
    script.take("consumer-1", 0, PositionReason::kReset);
    script.work("consumer-1", 0, before);
    script.tell("consumer-1",
                model::MessageSent{.api = "OffsetForLeaderEpoch",
                                   .side = model::MessageSide::kRequest,
                                   .peer = sim::HostId(1),
                                   .correlation_id = 1,
                                   .bytes = 50,
                                   .error = std::nullopt},
                {});
    script.work("consumer-1", before, 2);
    script.give_back("consumer-1");
    script.take("consumer-2", 0, PositionReason::kReset);
    script.work("consumer-2", 0, 2);
    script.end(2);
    return script.status(Property::kOrderlyHandover);
}

TEST(GroupCaveats, an_automatic_commit_leaves_out_only_a_position_that_awaits_its_validation) {
    EXPECT_EQ(handover_after_validation(CommitTime::kAutomatic, 2),
              "violated auto-commit-skips-unvalidated-position");
    EXPECT_EQ(handover_after_validation(CommitTime::kAutomatic, 1), "violated*");
    EXPECT_EQ(handover_after_validation(CommitTime::kAfterProcessing, 2), "violated*");
}

/// Broker 2 is elected before consumer-1 gets the partition. The consumer reads from broker 1,
/// whose next response has that error, and gives the partition back without a commit.
std::string handover_after_fetch_error(std::string_view error) {
    GroupScript script(CommitTime::kAutomatic);
    script.create_partition(0);
    script.apply_metadata();
    script.lead(1, 0, 0);
    script.write(2);
    for (std::int64_t n = 0; n < 2; ++n) script.copy(2, static_cast<std::uint64_t>(n + 1), n);
    script.lead(2, 1, 2);
    script.take("consumer-1", 0, PositionReason::kReset);
    script.work("consumer-1", 0, 2);
    script.tell("broker-1",
                model::MessageSent{.api = "Fetch",
                                   .side = model::MessageSide::kResponse,
                                   .peer = sim::HostId(0),
                                   .correlation_id = 1,
                                   .bytes = 50,
                                   .error = error},
                {});
    script.give_back("consumer-1");
    script.take("consumer-2", 0, PositionReason::kReset);
    script.work("consumer-2", 0, 2);
    script.end(2);
    return script.status(Property::kOrderlyHandover);
}

TEST(GroupCaveats, a_position_awaits_its_validation_after_a_replaced_leader_has_rejected_a_fetch) {
    EXPECT_EQ(handover_after_fetch_error("FENCED_LEADER_EPOCH"),
              "violated auto-commit-skips-unvalidated-position");
    EXPECT_EQ(handover_after_fetch_error("REQUEST_TIMED_OUT"), "violated*");
}

/// consumer-1 processes two records. The controller then starts a new epoch with that leader, no
/// broker takes over, and the consumer gives the partition back without a commit.
std::string handover_after_election_of(std::optional<std::int32_t> leader) {
    GroupScript script(CommitTime::kAutomatic);
    script.create_partition(0);
    script.apply_metadata();
    script.lead(1, 0, 0);
    script.write(2);
    script.take("consumer-1", 0, PositionReason::kReset);
    script.work("consumer-1", 0, 2);
    model::PartitionChanged event{};
    event.topic = "orders";
    event.offset = 1;
    event.leader_epoch = event.partition_epoch = 1;
    event.leader = leader;
    event.replicas = event.isr = {1, 2, 3};
    script.tell("controller-1", event, {});
    script.give_back("consumer-1");
    script.take("consumer-2", 0, PositionReason::kReset);
    script.work("consumer-2", 0, 2);
    script.end(2);
    return script.status(Property::kOrderlyHandover);
}

TEST(GroupCaveats, a_position_awaits_its_validation_by_an_elected_broker_that_never_takes_over) {
    EXPECT_EQ(handover_after_election_of(2), "violated auto-commit-skips-unvalidated-position");
    EXPECT_EQ(handover_after_election_of(std::nullopt), "violated*");
}

/// Broker 2 copies the removal of a member at once, and broker 3 only after a cleaning.
class RemovedMemberTrial : public ScriptedTrial {
public:
    RemovedMemberTrial(std::int64_t hours_until_cleaning, const char* coordinator,
                       const char* loaded_member)
        : ScriptedTrial(with_group()) {
        use_partition("__consumer_offsets-0");
        begin();
        append(1, 0, 0, model::AppendedBy::kCoordinator);
        remove_at("broker-1");
        copy(2, 0, 0);
        wait(sim::Duration::seconds(3600 * hours_until_cleaning));
        compact(1, 1);
        copy(3, 0, 0);
        tell(coordinator, model::CoordinatorLoaded{"__consumer_offsets-0", 1, 1, 1, 0});
        tell(coordinator, model::GroupMemberAdded{"billing", loaded_member, "", 1});
        tell(coordinator,
             model::GroupStateChanged{"billing", "consumer", 1, "", "Stable", 1, 1, "loaded"});
    }

    void remove_at(const char* broker) {
        tell(broker, model::GroupMemberRemoved{"billing", "gone", 1,
                                               model::MemberRemoval::kSessionExpired});
    }
    std::string causes(const char* group = "billing") const {
        return caveats(Anomaly::kReplicaInvariant, {.group = group});
    }

private:
    static RunConfig with_group() {
        RunConfig setup = usual();
        setup.consumers = GroupScript::members(CommitTime::kAfterProcessing).consumers;
        return setup;
    }
};

TEST(MissedTombstoneOfMember, explains_conflicts_in_its_group_until_the_next_removal) {
    RemovedMemberTrial trial(25, "broker-3", "gone");
    EXPECT_EQ(trial.causes(), "tombstone-compacted-before-copy");
    EXPECT_EQ(trial.causes("other"), "");
    EXPECT_EQ(trial.causes(""), "");  // The invariants of offsets name no group.
    trial.remove_at("broker-3");
    EXPECT_EQ(trial.causes(), "");
}

TEST(MissedTombstoneOfMember, needs_an_expired_tombstone_a_late_copy_and_the_loaded_member) {
    EXPECT_EQ(RemovedMemberTrial(23, "broker-3", "gone").causes(), "");
    EXPECT_EQ(RemovedMemberTrial(25, "broker-2", "gone").causes(), "");
    EXPECT_EQ(RemovedMemberTrial(25, "broker-3", "another").causes(), "");
}

class UpgradedGroupTest : public testing::Test, public GroupScript {
protected:
    void enter(std::string_view from, std::string_view to, std::int32_t generation,
               std::string_view protocol = "classic") {
        tell("broker-1",
             model::GroupStateChanged{"billing", protocol, 0, from, to, generation, 2, "test"}, {});
    }
    void own(std::string_view consumer, std::int32_t generation) {
        tell(consumer, model::PartitionAssigned{"billing", "orders-0", consumer, generation}, {});
    }
    /// The upgrade gives consumer-1 an empty assignment, although it owns the partition.
    std::string status_after_rebalance_from(std::string_view state) {
        own("consumer-1", 1);
        enter("", state, 1);
        enter(state, "PreparingRebalance", 1);
        enter("PreparingRebalance", "Dead", 1);
        tell("broker-1", model::MemberAssigned{"billing", "consumer-1", 0, 1, ""}, {});
        enter("", "Reconciling", 2, "consumer");
        own("consumer-2", 2);
        return status(Property::kSingleOwner);
    }
};

TEST_F(UpgradedGroupTest, forgets_the_owners_after_an_interrupted_rebalance) {
    EXPECT_EQ(status_after_rebalance_from("CompletingRebalance"),
              "violated* upgrade-forgets-owned-partitions");
}

TEST_F(UpgradedGroupTest, has_to_keep_the_owners_in_any_other_rebalance) {
    EXPECT_EQ(status_after_rebalance_from("Stable"), "violated*");
}

/// Two commits reach the coordinator in order, but the first one takes effect last.
std::string status_after_overtaken_commit(bool is_given_up) {
    RunConfig setup = GroupScript::members(CommitTime::kAfterProcessing);
    setup.sees_nodes = false;
    GroupScript script(setup);
    const auto send = [&](std::int32_t offset) {
        const auto side = model::MessageSide::kRequest;
        const sim::MessageId id(static_cast<std::uint64_t>(offset));
        const std::int64_t number = script.begin_commit("consumer-1", offset);
        script.tell("consumer-1",
                    model::MessageSent{"OffsetCommit", side, sim::HostId(0), offset, 50, {}}, {},
                    id);
        script.tell("broker-1",
                    model::MessageReceived{"OffsetCommit", side, sim::HostId(1), offset, 50}, {},
                    id);
        return number;
    };
    script.write(5);
    script.take("consumer-1", 0);
    script.work("consumer-1", 0, 5);
    const std::int64_t first = send(3);
    if (is_given_up)
        script.end_commit("consumer-1", first, 3, model::CommitOutcome::kUnknown,
                          "REQUEST_TIMED_OUT");
    script.end_commit("consumer-1", send(5), 5, model::CommitOutcome::kOk);
    script.give_back("consumer-1");
    script.take("consumer-2", 3);
    script.end(5);
    return script.status(Property::kCommitMonotonic);
}

TEST(LateOffsetCommit, may_wait_in_the_broker_only_if_the_member_has_given_it_up) {
    EXPECT_EQ(status_after_overtaken_commit(true), "violated late-offset-commit");
    EXPECT_EQ(status_after_overtaken_commit(false), "violated*");
}

}  // namespace
}  // namespace assize::checkers
