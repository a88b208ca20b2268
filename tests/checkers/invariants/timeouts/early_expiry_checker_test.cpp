#include "checkers/invariants/timeouts/early_expiry_checker.h"

#include <gtest/gtest.h>

#include <string>

#include "sim/clock.h"
#include "tests/checkers/invariants/scripted_cluster.h"

namespace assize::checkers {
namespace {

using namespace model;
using namespace sim::literals;

/// A history of broker 1, on which everything expires after a minute.
class ExpiringNode {
public:
    ExpiringNode() {
        script.box().set_config(setup_);
        script.create(1);
    }
    /// Appends a batch of producer 7. Its timestamp is that long after the start of the run.
    void append(std::int64_t offset, sim::Duration timestamp) {
        BatchAppended batch =
            script.log_of(1).appended({.base = offset, .end = offset + 1, .epoch = 0});
        batch.producer_id = 7;
        batch.producer_epoch = 0;
        batch.base_sequence = offset;
        batch.max_timestamp_ms = (sim::kWallEpoch.since_origin() + timestamp) / 1_ms;
        script.tell(1, batch);
    }
    void commit() { script.tell(1, OffsetCommitted{"billing", "orders-0", 5, "m", 1, 0, 0}); }
    void change_group(std::string_view from, std::string_view to) {
        script.tell(1, GroupStateChanged{"billing", "classic", 0, from, to, 2, 0, ""});
    }
    void change_transaction(std::string_view from, std::string_view to) {
        script.tell(1, TransactionStateChanged{"pay", 7, 0, 0, from, to, "", 1000, "", 0});
    }

    // These functions let time pass, tell an expiry, and return true if it was too early.
    bool expires_producer_early(sim::Duration after) {
        script.wait(after);
        script.tell(1, ProducersExpired{1, ScriptedCluster::kTopicId, {7}});
        return is_early();
    }
    bool expires_offset_early(sim::Duration after) {
        script.wait(after);
        script.tell(1,
                    CommittedOffsetRemoved{"billing", "orders-0", OffsetRemoval::kExpired, 0, 1});
        return is_early();
    }
    bool expires_id_early(sim::Duration after) {
        script.wait(after);
        change_transaction("CompleteCommit", "Dead");
        return is_early();
    }

private:
    bool is_early() const { return script.violated().find("no_early_expiry") != std::string::npos; }

    const RunConfig setup_{.nodes = {{.id = 1,
                                      .name = "b1",
                                      .timeouts = NodeTimeouts{.replica_lag_time_max = 2_s,
                                                               .broker_session_timeout = 2_s,
                                                               .consumer_session_timeout = 2_s,
                                                               .transaction_check_interval = 1_s,
                                                               .producer_id_expiration = 60_s,
                                                               .transactional_id_expiration = 60_s,
                                                               .offsets_retention = 60_s}}}};

public:
    ScriptedCluster script;
};

TEST(EarlyExpiry, a_producer_id_is_due_by_the_timestamp_of_its_last_batch) {
    for (const sim::Duration after : {69_s, 71_s}) {
        ExpiringNode node;
        node.append(0, 0_s);
        node.append(1, 10_s);
        EXPECT_EQ(node.expires_producer_early(after), after < 70_s);
    }
}

TEST(EarlyExpiry, a_producer_id_is_due_by_its_first_batch_after_a_load) {
    for (const sim::Duration after : {59_s, 61_s}) {
        ExpiringNode node;
        node.append(0, 0_s);
        node.append(1, 10_s);
        node.script.load(1, {.log_end = 1});
        EXPECT_EQ(node.expires_producer_early(after), after < 60_s);
    }
}

TEST(EarlyExpiry, nothing_is_early_after_a_clock_has_jumped) {
    ExpiringNode node;
    node.append(0, 0_s);
    node.script.tell(1, sim::WallClockJumped{.host = ScriptedCluster::host(1), .by = 60_s});
    EXPECT_FALSE(node.expires_producer_early(1_s));
}

TEST(EarlyExpiry, an_offset_is_due_by_its_last_commit) {
    for (const sim::Duration after : {50_s, 60_s}) {
        ExpiringNode node;
        node.commit();
        node.script.wait(30_s);
        node.commit();
        EXPECT_EQ(node.expires_offset_early(after), after < 60_s);
    }
}

TEST(EarlyExpiry, the_offset_of_a_classic_group_is_due_by_the_time_when_it_became_empty) {
    for (const sim::Duration after : {50_s, 60_s}) {
        ExpiringNode node;
        node.commit();
        node.script.wait(30_s);
        node.change_group("PreparingRebalance", "Empty");
        EXPECT_EQ(node.expires_offset_early(after), after < 60_s);
    }
}

TEST(EarlyExpiry, a_transactional_id_is_due_by_its_last_transaction) {
    for (const sim::Duration after : {59_s, 60_s}) {
        ExpiringNode node;
        for (const sim::Duration pause : {1_s, 30_s}) {
            node.script.wait(pause);
            node.change_transaction("Ongoing", "PrepareCommit");
            node.change_transaction("PrepareCommit", "CompleteCommit");
        }
        EXPECT_EQ(node.expires_id_early(after), after < 60_s);
    }
}

}  // namespace
}  // namespace assize::checkers
