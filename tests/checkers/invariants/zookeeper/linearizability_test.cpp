#include "checkers/invariants/zookeeper/linearizability.h"

#include <gtest/gtest.h>

#include "tests/checkers/invariants/scripted_cluster.h"
#include "tests/checkers/invariants/zookeeper/scripted_znodes.h"

namespace assize::checkers {
namespace {

using namespace model;
using namespace sim::literals;

/// Session 1 is that of a simulated client, session 2 that of a real one, which has created /a.
class LinearizabilityTest : public testing::Test {
protected:
    LinearizabilityTest() {
        script.box().use_zookeeper(setup_);
        script.tell(2, ZkClientStateChanged{1, "connected", std::nullopt});
        znodes.open(1);
        znodes.open(2);
        znodes.put("/a", "x").commit(2);
    }

    void send(std::int32_t xid, std::string_view op, std::string path, std::int32_t version = -1,
              std::int32_t index = 0) {
        const bool sequential = path.ends_with('-');
        script.tell(2, ZnodeWriteSent{1, xid, index, 1, op, path, "y", version, false, sequential});
    }
    void respond(std::int32_t xid, std::int64_t zxid, std::string_view error,
                 std::vector<std::int32_t> versions = {}, std::string created = "") {
        script.tell(2, ZnodeWriteEnded{1, xid, zxid, error, versions, created});
    }
    /// Reads /a, which has that data since `mzxid`.
    void read(std::int64_t zxid, std::string data, std::int64_t mzxid, bool watch = false) {
        const auto version = static_cast<std::int32_t>(mzxid - 3);
        script.tell(
            2, ZnodeRead{1, 0, zxid, "getData", "/a", true, data, 0, version, mzxid, 3, watch});
    }
    void touch(std::int64_t session, sim::Duration at) {
        script.tell(1, ZkSessionOpened{1, 1, session, 6_s});
        script.tell(1, ZkSessionTouched{1, session, sim::MonotonicInstant::origin() + at});
    }

    RunConfig setup_{.zookeepers = {{1, "zookeeper-1"}}};
    ScriptedCluster script;
    ScriptedZnodes znodes{[this](const auto& event) { script.tell(1, event); }};
};

TEST_F(LinearizabilityTest, writes_that_have_the_results_of_their_order_are_accepted) {
    send(1, "setData", "/a", 0);
    send(2, "setData", "/a", 0);
    send(3, "create", "/a/n-");
    znodes.put("/a", "y").commit(1, 1);
    znodes.commit(1, 2, "BADVERSION");
    znodes.put("/a/n-0000000000", "y").commit(1, 3);
    respond(1, 4, "OK", {1});
    respond(2, 5, "BADVERSION");
    respond(3, 6, "OK", {}, "/a/n-0000000000");
    EXPECT_EQ(script.violated(), "");
}

TEST_F(LinearizabilityTest, a_write_may_take_effect_after_its_connection_was_lost) {
    send(1, "setData", "/a");
    respond(1, 0, "CONNECTIONLOSS");
    znodes.put("/a", "y").commit(1, 1);
    EXPECT_EQ(script.violated(), "");
}

TEST_F(LinearizabilityTest, a_write_that_ignores_its_version_is_rejected) {
    send(1, "setData", "/a", 5);
    znodes.put("/a", "y").commit(1, 1);
    EXPECT_EQ(script.violated(), "linearizable_writes");
}

TEST_F(LinearizabilityTest, a_failed_multi_that_changes_a_znode_is_rejected) {
    send(1, "setData", "/a");
    send(1, "check", "/b", -1, 1);
    znodes.put("/a", "y").commit(1, 1, "NONODE");
    EXPECT_EQ(script.violated(), "linearizable_writes");
}

TEST_F(LinearizabilityTest, a_response_before_the_commit_or_with_another_result_is_rejected) {
    send(1, "setData", "/a");
    respond(1, 3, "OK", {1});
    send(2, "setData", "/a");
    znodes.put("/a", "y").commit(1, 2);
    respond(2, 4, "OK", {2});
    EXPECT_EQ(script.violated(), "linearizable_writes linearizable_writes");
}

TEST_F(LinearizabilityTest, a_write_that_is_applied_out_of_order_twice_or_unsent_is_rejected) {
    send(1, "setData", "/a");
    send(2, "setData", "/a");
    for (const std::int32_t xid : {2, 1, 2, 3}) znodes.put("/a", "y").commit(1, xid);
    EXPECT_EQ(script.violated(), "linearizable_writes linearizable_writes linearizable_writes");
}

TEST_F(LinearizabilityTest, changes_of_a_real_client_must_fit_the_tree) {
    znodes.put("/b/c").commit(2);
    EXPECT_EQ(script.violated(), "linearizable_writes");
}

TEST_F(LinearizabilityTest, a_read_may_be_stale_but_neither_wrong_nor_older_than_the_last) {
    znodes.put("/a", "z").commit(2);
    read(3, "x", 3);
    read(4, "z", 4);
    EXPECT_EQ(script.violated(), "");
    read(4, "x", 3);
    read(3, "x", 3);
    EXPECT_EQ(script.violated(), "linearizable_writes linearizable_writes");
}

TEST_F(LinearizabilityTest, the_event_of_a_watch_must_come_before_newer_data) {
    read(3, "x", 3, true);
    znodes.put("/a", "z").commit(2);
    znodes.put("/a", "zz").commit(2);
    script.tell(2, WatchNotified{1, "NodeDataChanged", "/a"});
    read(4, "z", 4, true);
    EXPECT_EQ(script.violated(), "");
    read(5, "zz", 5);
    EXPECT_EQ(script.violated(), "linearizable_writes");
}

TEST_F(LinearizabilityTest, an_ephemeral_znode_that_outlasts_its_session_is_a_violation) {
    znodes.put("/e", "", 2).put("/f", "", 2).commit(2);
    znodes.remove("/e").expire(2);
    znodes.put("/g", "", 2).commit(2);
    EXPECT_EQ(script.violated(), "ephemerals_follow_sessions ephemerals_follow_sessions");
}

TEST_F(LinearizabilityTest, servers_with_different_trees_after_a_zxid_are_violations) {
    script.tell(2, ZkTransactionApplied{2, 3, 2, 1, "multi", "OK", 0});
    EXPECT_EQ(script.violated(), "");
    script.tell(3, ZkTransactionApplied{3, 3, 2, 1, "multi", "OK", 1});
    EXPECT_EQ(script.violated(), "znode_trees_match");
}

TEST_F(LinearizabilityTest, a_session_that_expires_early_is_a_violation) {
    touch(1, 1_s);
    touch(2, 2_s);
    script.tell(1, ZkSessionExpired{1, 1, sim::MonotonicInstant::origin() + 7_s, false});
    EXPECT_EQ(script.violated(), "");
    script.tell(1, ZkSessionExpired{1, 2, sim::MonotonicInstant::origin() + 7_s, false});
    EXPECT_EQ(script.violated(), "no_early_session_expiry");
}

TEST_F(LinearizabilityTest, a_silent_session_that_does_not_expire_is_a_violation) {
    touch(1, 1_s);
    touch(2, 11_s);
    EXPECT_EQ(script.violated(), "");
    touch(2, 12_s);
    EXPECT_EQ(script.violated(), "silent_session_expires");
}

}  // namespace
}  // namespace assize::checkers
