#include "model/zookeeper/zab/peer.h"

#include <gtest/gtest.h>
#include <rapidcheck.h>
#include <rapidcheck/gtest.h>

#include <algorithm>
#include <set>

#include "model/planted_bug_list.h"
#include "sim/network/rules/corruption.h"
#include "tests/model/zookeeper/zab/ensemble.h"

namespace assize::model::zookeeper::zab::test {
namespace {

using namespace sim::literals;

constexpr const char* kFirstLog = "/zookeeper/version-2/log.1";

Words numbered(int count) {
    Words words;
    for (int number = 0; number < count; ++number) words.push_back("w" + std::to_string(number));
    return words;
}

/// Three servers after their first election, which server 3 wins.
class Zab : public testing::Test {
protected:
    explicit Zab(PeerOptions options = {}) : ensemble(3, std::move(options)) {
        ensemble.run_for(1_s);
    }
    ~Zab() override { EXPECT_EQ(ensemble.violations, Words{}); }

    void restart(int id) {
        ensemble.process(id).crash();
        ensemble.start(id);
        ensemble.run_for(1_s);
    }
    const Words& words(int id) { return ensemble.server(id)->words; }
    /// Leaves the leader with the transaction "lost", which no other server has.
    void depose_leader_with_a_proposal() {
        ensemble.write(3, {"a"});
        const auto partition = ensemble.isolate(3);
        ensemble.write(3, {"lost"});
        ensemble.host(3).lose_power();
        ensemble.run_for(12_s);
    }

    Ensemble ensemble;
};

TEST(ZabElection, the_greatest_id_leads_among_equal_histories) {
    for (const int size : {1, 3, 5}) {
        Ensemble ensemble(size);
        ensemble.run_for(1_s);
        for (int id = 1; id <= size; ++id) {
            EXPECT_EQ(ensemble.role(id), id == size ? PeerRole::kLeader : PeerRole::kFollower);
        }
        ensemble.write(1, {"a"});
        EXPECT_EQ(ensemble.server(size)->peer.last_applied(), Zxid(0x100000001));
    }
}

TEST_F(Zab, the_most_recent_history_wins_against_a_greater_id) {
    ensemble.process(2).crash();
    ensemble.write(1, {"a"});
    ensemble.process(3).crash();
    restart(2);
    EXPECT_EQ(ensemble.role(1), PeerRole::kLeader);
    EXPECT_EQ(words(2), Words{"a"});
}

TEST_F(Zab, a_former_leader_joins_its_successor) {
    ensemble.process(3).crash();
    ensemble.run_for(1_s);
    restart(3);
    EXPECT_EQ(ensemble.role(2), PeerRole::kLeader);
    EXPECT_EQ(ensemble.role(3), PeerRole::kFollower);
    EXPECT_EQ(ensemble.server(2)->peer.next_zxid(), Zxid(0x200000001));
}

TEST_F(Zab, followers_of_a_paused_leader_serve_until_sync_limit) {
    ensemble.process(3).pause();
    ensemble.run_for(8_s);
    EXPECT_EQ(ensemble.role(2), PeerRole::kFollower);
    ensemble.run_for(3_s);
    EXPECT_EQ(ensemble.role(2), PeerRole::kLeader);
    EXPECT_EQ(ensemble.last_stop_reason.at(2), ZabReason::kSyncLimit);
}

TEST_F(Zab, a_leader_without_followers_commits_nothing_and_stops_within_a_tick) {
    ensemble.process(1).crash();
    ensemble.process(2).crash();
    ensemble.write(3, {"a"});
    ensemble.run_for(2_s);
    EXPECT_EQ(ensemble.confirmed, Words{});
    EXPECT_EQ(ensemble.role(3), std::nullopt);
    EXPECT_EQ(ensemble.last_stop_reason.at(3), ZabReason::kQuorumLost);
}

TEST_F(Zab, an_idle_ensemble_emits_no_events) {
    const auto before = ensemble.simulation.trace().size();
    ensemble.run_for(60_s);
    EXPECT_EQ(ensemble.simulation.trace().size(), before);
}

TEST_F(Zab, concurrent_requests_keep_their_order_and_share_syncs) {
    for (const std::string& word : numbered(100)) ensemble.submit(1, word);
    ensemble.run_for(1_s);
    EXPECT_EQ(ensemble.confirmed, numbered(100));
    EXPECT_EQ(words(2), numbered(100));
    EXPECT_LT(ensemble.log_syncs, 15);
}

TEST_F(Zab, sync_is_answered_after_earlier_requests_and_before_later_ones) {
    for (const int id : {1, 3}) {
        for (const char* word : {"a", "b", "c"}) ensemble.submit(id, word);
        ensemble.server(id)->peer.sync(RequestId(7));
        ensemble.write(id, {"d"});
        EXPECT_EQ(ensemble.server(id)->words_at_sync.value().back(), "c");
        EXPECT_EQ(words(id).back(), "d");
    }
}

TEST_F(Zab, questions_and_ping_replies_reach_the_leader) {
    ensemble.server(1)->peer.ask(RequestId(7), wire::Bytes::copy_of("alive"));
    ensemble.server(2)->next_ping_reply = wire::Bytes::copy_of("touched");
    ensemble.run_for(2_s);
    EXPECT_EQ(ensemble.server(1)->heard, Words{"alive!"});
    EXPECT_EQ(ensemble.server(3)->heard, Words{"touched"});
}

TEST_F(Zab, a_follower_that_is_a_little_behind_gets_diff) {
    ensemble.process(1).crash();
    ensemble.write(2, {"a", "b"});
    restart(1);
    EXPECT_EQ(ensemble.last_sync_kind.at(1), ZabSyncKind::kDiff);
    EXPECT_EQ(words(1), (Words{"a", "b"}));
}

TEST_F(Zab, a_follower_that_is_ahead_gets_trunc) {
    depose_leader_with_a_proposal();
    restart(3);
    EXPECT_EQ(ensemble.last_sync_kind.at(3), ZabSyncKind::kTrunc);
    ensemble.write(3, {"b"});
    restart(3);
    EXPECT_EQ(ensemble.last_sync_kind.at(3), ZabSyncKind::kDiff);
    EXPECT_EQ(words(3), (Words{"a", "b"}));
}

TEST_F(Zab, a_follower_that_diverged_before_a_newer_commit_gets_snap) {
    depose_leader_with_a_proposal();
    ensemble.write(1, {"b"});
    restart(3);
    EXPECT_EQ(ensemble.last_sync_kind.at(3), ZabSyncKind::kSnap);
    restart(3);
    EXPECT_EQ(words(3), (Words{"a", "b"}));
}

TEST_F(Zab, a_server_gives_up_committed_transactions_that_a_wiped_quorum_lacks) {
    ensemble.write(1, {"a"});
    ensemble.process(1).pause();
    for (const int id : {2, 3}) ensemble.host(id).wipe();
    for (const int id : {2, 3}) restart(id);
    ensemble.process(1).resume();
    ensemble.run_for(12_s);
    EXPECT_EQ(ensemble.last_sync_kind.at(1), ZabSyncKind::kSnap);
    restart(1);
    EXPECT_EQ(ensemble.role(1), PeerRole::kFollower);
    EXPECT_EQ(words(1), Words{});
    ASSERT_FALSE(ensemble.violations.empty());
    ensemble.violations.clear();
}

TEST_F(Zab, a_follower_with_a_stuck_disk_is_disconnected_after_sync_limit) {
    const auto fault = ensemble.host(1).disk().install(
        {.path = "*", .operation = sim::DiskOperation::kSync, .effect = sim::disk_fault::Stuck{}});
    ensemble.write(2, {"a"});
    ensemble.run_for(13_s);
    EXPECT_EQ(ensemble.confirmed, Words{"a"});
    EXPECT_EQ(ensemble.role(1), std::nullopt);
}

TEST_F(Zab, a_server_exits_when_a_sync_fails) {
    const auto fault =
        ensemble.host(3).disk().install({.path = "*", .operation = sim::DiskOperation::kSync});
    ensemble.write(1, {"a"});
    ensemble.run_for(1_s);
    EXPECT_FALSE(ensemble.process(3).alive());
    EXPECT_EQ(ensemble.exits.size(), 1u);
    EXPECT_EQ(ensemble.role(2), PeerRole::kLeader);
}

TEST_F(Zab, a_server_does_not_start_with_any_byte_of_its_log_corrupt) {
    ensemble.write(1, {"a", "b"});
    ensemble.process(1).crash();
    sim::Disk& disk = ensemble.host(1).disk();
    const std::int64_t size = disk.stat(kFirstLog).value().size;
    for (std::int64_t at = 0; at < size; ++at) {
        ASSERT_TRUE(disk.corrupt(kFirstLog, at, std::byte{4}));
        restart(1);
        ASSERT_TRUE(disk.corrupt(kFirstLog, at, std::byte{4}));
    }
    EXPECT_EQ(ensemble.exits,
              Words(static_cast<std::size_t>(size), std::string(kFirstLog) + ": CRC check failed"));
}

TEST(ZabLog, a_server_starts_after_a_power_loss_during_a_sync) {
    for (std::uint64_t seed = 1; seed <= 40; ++seed) {
        Ensemble ensemble(1, {}, seed);
        ensemble.run_for(1_s);
        Words written{"a"};
        ensemble.write(1, written);
        for (const std::string& word : numbered(30)) {
            ensemble.submit(1, written.emplace_back(word + std::string(500, 'x')));
        }
        ensemble.run_for(100_us);
        ensemble.host(1).lose_power();
        ensemble.start(1);
        ensemble.run_for(1_s);
        ASSERT_EQ(ensemble.exits, Words{}) << seed;
        written.resize(std::max<std::size_t>(ensemble.server(1)->words.size(), 1));
        EXPECT_EQ(ensemble.server(1)->words, written) << seed;
    }
}

class ZabWithShortLogs : public Zab {
protected:
    ZabWithShortLogs() : Zab({.snap_count = 6, .commit_log_count = 4}) {}

    Words files(int id, const std::string& kind) {
        Words paths = ensemble.host(id).disk().paths_below("/zookeeper");
        std::erase_if(paths, [&](const auto& path) { return path.find(kind) == path.npos; });
        return paths;
    }
};

TEST_F(ZabWithShortLogs, a_follower_that_is_far_behind_gets_snap) {
    ensemble.process(1).crash();
    ensemble.write(2, numbered(5));
    restart(1);
    EXPECT_EQ(ensemble.last_sync_kind.at(1), ZabSyncKind::kSnap);
    EXPECT_EQ(words(1), numbered(5));
}

TEST_F(ZabWithShortLogs, a_purge_keeps_three_snapshots_and_an_older_one_replaces_a_corrupt_one) {
    ensemble.write(1, numbered(50));
    ASSERT_EQ(files(1, "snapshot.").size(), 3u);
    EXPECT_LE(files(1, "log.").size(), 4u);
    ASSERT_TRUE(ensemble.host(1).disk().corrupt(files(1, "snapshot.").back(), 30, std::byte{1}));
    restart(1);
    EXPECT_EQ(ensemble.last_sync_kind.at(1), ZabSyncKind::kDiff);
    EXPECT_EQ(words(1), numbered(50));
}

// Server 1 gets "a" by DIFF and loses power. Then its epoch lets it win against server 3.
Words words_after_a_power_loss_that_follows_diff(std::optional<PlantedBug> bug) {
    Ensemble ensemble(3, {.bug = bug});
    ensemble.run_for(1_s);
    ensemble.process(1).crash();
    ensemble.write(3, {"a"});
    ensemble.process(3).crash();
    ensemble.start(1);
    ensemble.run_for(1_s);
    ensemble.host(1).lose_power();
    ensemble.process(2).crash();
    for (const int id : {1, 3}) ensemble.start(id);
    ensemble.run_for(1_s);
    return ensemble.server(3)->words;
}

TEST(ZabPlantedBug, an_ack_of_new_leader_before_the_sync_loses_a_committed_transaction) {
    EXPECT_EQ(words_after_a_power_loss_that_follows_diff(std::nullopt), Words{"a"});
    EXPECT_EQ(words_after_a_power_loss_that_follows_diff(PlantedBug::kAckNewleaderBeforeSync),
              Words{});
}

// Injects 80 random faults between writes, heals everything, and returns the broken guarantees.
Words violations_under_faults(std::uint64_t seed, std::optional<PlantedBug> bug) {
    sim::Random random(seed);
    const int size = random.below(2) == 0 ? 3 : 5;
    Ensemble ensemble(size, {.snap_count = 20, .commit_log_count = 10, .bug = bug}, seed);
    const auto any_server = [&] { return static_cast<int>(random.between(1, size)); };
    std::optional<sim::RuleGuard> rule;
    for (const std::string& word : numbered(80)) {
        for (const char* part : {"a", "b", "c"}) ensemble.submit(any_server(), word + part);
        ensemble.run_for(random.between(0_us, 3_ms));
        const int id = any_server();
        const sim::HostSet all{sim::HostId(0), sim::HostId(1), sim::HostId(2)};
        switch (random.below(12)) {
            case 0: ensemble.process(id).crash(); break;
            case 1:
            case 2: ensemble.host(id).lose_power(); break;
            case 3: rule.emplace(ensemble.isolate(id)); break;
            case 4: ensemble.process(id).pause(); break;
            case 5:
                rule.emplace(ensemble.simulation.network().install(
                    std::make_unique<sim::Corruption>(all, all, sim::Chance::percent(5))));
                break;
            case 6: rule.reset(); break;
            default:
                for (const int other : {id, any_server()}) {
                    ensemble.start(other);
                    ensemble.process(other).resume();
                }
        }
        // An election takes 200 ms: the second range puts faults into synchronization.
        const sim::Duration pauses[] = {1_ms, random.between(198_ms, 208_ms), 1_s, 12_s};
        ensemble.run_for(pauses[random.below(4)]);
    }
    rule.reset();
    for (int id = 1; id <= size; ++id) {
        ensemble.start(id);
        ensemble.process(id).resume();
    }
    ensemble.run_for(60_s);
    ensemble.write(1, {"last"});

    Words violations = ensemble.violations;
    if (!ensemble.exits.empty()) return ensemble.exits;
    const Words& words = ensemble.server(1)->words;
    const std::set distinct(words.begin(), words.end());
    if (distinct.size() != words.size()) violations.emplace_back("a word is applied twice");
    if (!distinct.contains("last")) violations.emplace_back("the ensemble does not recover");
    for (const std::string& word : ensemble.confirmed) {
        if (!distinct.contains(word)) violations.push_back(word + " is lost");
    }
    for (int id = 2; id <= size; ++id) {
        if (ensemble.server(id)->words != words) violations.emplace_back("servers differ");
    }
    return violations;
}

RC_GTEST_PROP(ZabUnderFaults, servers_agree_and_keep_all_confirmed_transactions, ()) {
    const auto seed = *rc::gen::noShrink(rc::gen::resize(100, rc::gen::arbitrary<std::uint64_t>()));
    RC_ASSERT(violations_under_faults(seed, std::nullopt) == Words{});
}

TEST(ZabPlantedBug, random_faults_find_the_ack_of_new_leader_before_the_sync) {
    std::uint64_t seed = 1;
    while (violations_under_faults(seed, PlantedBug::kAckNewleaderBeforeSync).empty()) {
        ASSERT_LT(++seed, 100u);
    }
}

}  // namespace
}  // namespace assize::model::zookeeper::zab::test
