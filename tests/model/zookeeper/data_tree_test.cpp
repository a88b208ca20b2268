#include "model/zookeeper/data_tree.h"

#include <gtest/gtest.h>

#include "model/zookeeper/write_validator.h"
#include "sim/random.h"

namespace assize::model::zookeeper {
namespace {

constexpr std::int64_t kSession = 7;

/// A tree with the validator of a leader, and the proposals that are not yet applied.
struct LeaderTree {
    DataTree tree;
    WriteValidator validator{tree};
    std::vector<TreeTransaction> open;

    TreeTransaction propose(const Request& request, std::int64_t session = kSession) {
        return open.emplace_back(validator.validate(session, request));
    }
    void commit() {
        for (const TreeTransaction& each : std::exchange(open, {}))
            tree.apply(tree.zxid() + 1, each);
        validator.forget_proposals();
    }
    Error write(const Request& request) {
        const Error error = propose(request).error;
        commit();
        return error;
    }
};

struct DataTreeTest : testing::Test, LeaderTree {};

TEST_F(DataTreeTest, a_stat_follows_the_changes_of_data_and_children) {
    write(Request::create("/a", std::nullopt));
    EXPECT_EQ(tree.read(Request::get_data("/a")).data, std::nullopt);
    write(Request::set_data("/a", "xyz", 0));
    write(Request::create("/a/c", ""));
    write(Request::create("/a/b", ""));
    write(Request::create("/a/d", ""));
    write(Request::remove("/a/d", 0));
    const Reply reply = tree.read(Request::get_children("/a"));
    EXPECT_EQ(reply.children, (std::vector<std::string>{"b", "c"}));
    EXPECT_EQ(reply.stat, (Stat{.czxid = 1,
                                .mzxid = 2,
                                .version = 1,
                                .cversion = 4,
                                .data_length = 3,
                                .num_children = 2,
                                .pzxid = 6}));
}

TEST_F(DataTreeTest, an_invalid_write_gets_the_error_of_zookeeper_and_changes_nothing) {
    write(Request::create("/a", ""));
    write(Request::create("/a/e", "", CreateMode::kEphemeral));
    const std::uint64_t digest = tree.digest();
    const std::vector<std::pair<Request, Error>> cases{
        {Request::create("/a", ""), Error::kNodeExists},
        {Request::create("/", ""), Error::kNodeExists},
        {Request::create("/b/c", ""), Error::kNoNode},
        {Request::create("/a/e/f", ""), Error::kNoChildrenForEphemerals},
        {Request::create("a", ""), Error::kBadArguments},
        {Request::create("/a/", ""), Error::kBadArguments},
        {Request::create("/a//b", ""), Error::kNoNode},
        {Request::remove("/a/"), Error::kNoNode},
        {Request::set_data("/a/", ""), Error::kBadArguments},
        {Request::create("/a/..", ""), Error::kBadArguments},
        {Request::create("/b", "", static_cast<CreateMode>(4)), Error::kBadArguments},
        {{.op = OpCode::kCreate, .path = "/b"}, Error::kInvalidAcl},
        {Request::remove("/a"), Error::kNotEmpty},
        {Request::remove("/a/e", 1), Error::kBadVersion},
        {Request::remove("/zookeeper/quota"), Error::kBadArguments},
        {Request::set_data("/a", "", 1), Error::kBadVersion},
        {Request::set_data("/b", ""), Error::kNoNode},
        {Request::check("/a", 1), Error::kBadVersion}};
    for (const auto& [request, error] : cases) EXPECT_EQ(write(request), error) << request.path;
    EXPECT_EQ(tree.digest(), digest);
}

TEST_F(DataTreeTest, a_sequential_suffix_counts_the_children_ever_created) {
    write(Request::create("/q", ""));
    write(Request::create("/q/plain", ""));
    write(Request::remove("/q/plain"));
    propose(Request::create("/q/n-", "", CreateMode::kPersistentSequential));
    write(Request::create("/q/", "", CreateMode::kEphemeralSequential));
    EXPECT_EQ(tree.find("/q")->children, (PathSet{"0000000002", "n-0000000001"}));
}

TEST_F(DataTreeTest, a_failed_multi_affects_neither_the_tree_nor_later_proposals) {
    const TreeTransaction failed = propose(Request::multi(
        {Request::create("/a", ""), Request::check("/a", 1), Request::create("/b", "")}));
    std::vector<Error> errors;
    for (const Change& change : failed.changes) errors.push_back(change.error);
    EXPECT_EQ(errors, (std::vector{Error::kOk, Error::kBadVersion, Error::kRuntimeInconsistency}));
    EXPECT_EQ(write(Request::set_data("/a", "")), Error::kNoNode);
    EXPECT_EQ(tree.digest(), DataTree().digest());
}

TEST_F(DataTreeTest, the_end_of_a_session_deletes_its_ephemerals_as_of_the_open_proposals) {
    write(Request::create("/applied", "", CreateMode::kEphemeral));
    write(Request::create("/replaced", "", CreateMode::kEphemeral));
    propose(Request::create("/proposed", "", CreateMode::kEphemeral));
    propose(Request::remove("/replaced"));
    propose(Request::create("/replaced", "", CreateMode::kEphemeral), kSession + 1);
    write({.op = OpCode::kCloseSession});
    EXPECT_EQ(tree.find("/")->children, (PathSet{"replaced", "zookeeper"}));
}

Request random_write(sim::Random& random) {
    const std::string path = std::array{"/a", "/b", "/a/a", "/a/b", "/a/b/c"}[random.below(5)];
    const auto version = static_cast<std::int32_t>(random.between(-1, 1));
    switch (random.below(6)) {
        case 0: return Request::create(path, "", static_cast<CreateMode>(random.below(4)));
        case 1: return Request::create(path, std::nullopt);
        case 2: return Request::set_data(path, path, version);
        case 3: return Request::remove(path, version);
        default: return Request::check(path, version);
    }
}

TEST(WriteValidatorTest, a_write_has_the_same_outcome_whether_earlier_ones_are_applied_or_open) {
    for (std::uint64_t seed = 0; seed < 30; ++seed) {
        sim::Random random(seed);
        LeaderTree one_by_one;
        LeaderTree pipelined;
        for (int i = 0; i < 100; ++i) {
            Request request = random_write(random);
            if (random.below(3) == 0) request = Request::multi({request, random_write(random)});
            if (random.below(15) == 0) request = {.op = OpCode::kCloseSession};
            ASSERT_EQ(pipelined.propose(request).error, one_by_one.write(request)) << seed;
            if (random.below(10) == 0) pipelined.commit();
        }
        pipelined.commit();
        EXPECT_EQ(pipelined.tree.snapshot(), one_by_one.tree.snapshot()) << seed;
    }
}

TEST_F(DataTreeTest, a_snapshot_restores_znodes_sessions_and_digest) {
    tree.apply(1, {.session = kSession, .op = OpCode::kCreateSession, .timeout_ms = 4'000});
    EXPECT_NE(tree.digest(), DataTree().digest());
    write(Request::create("/a", std::nullopt));
    write(Request::create("/a/e", "x", CreateMode::kEphemeralSequential));
    const wire::Bytes snapshot = tree.snapshot();
    const auto restored = DataTree::restore(tree.zxid(), snapshot);
    ASSERT_TRUE(restored);
    EXPECT_EQ(restored->digest(), tree.digest());
    EXPECT_EQ(restored->sessions(), tree.sessions());
    EXPECT_EQ(restored->ephemerals_of(kSession), PathSet{"/a/e0000000000"});
    EXPECT_EQ(restored->read(Request::get_children("/a")), tree.read(Request::get_children("/a")));
    EXPECT_EQ(restored->find("/a")->children_created, 1);
    for (std::size_t size = 0; size < snapshot.size(); ++size) {
        EXPECT_FALSE(DataTree::restore(1, snapshot.slice(0, size))) << size;
    }
}

TEST_F(DataTreeTest, changes_from_another_history_have_no_effect) {
    write(Request::create("/a", ""));
    write(Request::create("/a/b", ""));
    const std::uint64_t digest = tree.digest();
    const TreeTransaction foreign{.op = OpCode::kMulti,
                                  .changes = {{.op = OpCode::kCreate, .path = "/a"},
                                              {.op = OpCode::kCreate, .path = "/x/y"},
                                              {.op = OpCode::kSetData, .path = "/x"},
                                              {.op = OpCode::kDelete, .path = "/a"}}};
    for (const Reply& result : tree.apply(9, foreign)) EXPECT_FALSE(result.ok());
    EXPECT_EQ(tree.digest(), digest);
}

}  // namespace
}  // namespace assize::model::zookeeper
