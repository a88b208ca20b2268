#include "model/coordinator/shard.h"

#include <gtest/gtest.h>

#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "model/coordinator/versions.h"
#include "model/planted_bug_list.h"
#include "tests/model/replication/replication_world.h"

// A shard on a partition with two replicas.

namespace assize::model::coordinator {
namespace {

using namespace sim::literals;
using replication::ReplicationWorld;
using wire::ErrorCode;

/// The last word in the log. Readers see its committed version.
struct LastWord {
    void replay(const CoordinatorRecord& record, Offset at, Offset committed) {
        words.set(at, std::string(record.value->text()), committed);
    }
    void on_loaded(Offset, Now) {}
    void on_unloaded() {}
    sim::MonotonicInstant next_deadline() const { return sim::MonotonicInstant::never(); }
    Outcome<> expire_next(Now) { return {}; }

    Versions<std::string> words;
};
using WordShard = Shard<LastWord>;

Outcome<> write(const std::string& word) {
    return {
        .records = {{.key = wire::Bytes::copy_of("word"), .value = wire::Bytes::copy_of(word)}}};
}

ErrorCode say(sim::Fiber& fiber, WordShard& shard, const std::string& word) {
    const auto said = shard.write(fiber, [&](LastWord&, Now) { return write(word); });
    return said ? ErrorCode::kNone : said.error();
}

/// Returns the word that readers see; "?" if the shard rejects them.
std::string heard(const WordShard& shard) {
    const auto read = shard.read([](const LastWord& state, Offset committed) {
        const std::string* word = state.words.as_of(committed);
        return word ? *word : "";
    });
    return read ? *read : "?";
}

/// Loads a shard on that broker, calls the body with it, and closes it.
void with_shard(ReplicationWorld& world, std::int32_t broker, std::optional<PlantedBug> bug,
                const std::function<void(sim::Fiber&, WordShard&)>& body) {
    world.on(broker, [&](sim::Fiber& fiber, replication::ReplicaManager&) {
        sim::TaskGroup tasks(fiber);
        const auto shard = std::make_shared<WordShard>(
            ShardLog(world.orders(broker).shared_from_this(), bug), LastWord(), 1_s, tasks);
        EXPECT_EQ(shard->rejection(), ErrorCode::kCoordinatorLoadInProgress);
        EXPECT_EQ(heard(*shard), "?");
        tasks.spawn([shard](sim::Fiber& task) { shard->run(task); });
        fiber.sleep(100_ms);
        EXPECT_EQ(shard->rejection(), ErrorCode::kNone);
        body(fiber, *shard);
        shard->close();
        EXPECT_EQ(shard->rejection(), ErrorCode::kNotCoordinator);
        EXPECT_EQ(say(fiber, *shard, "late"), ErrorCode::kNotCoordinator);
    });
}

TEST(ShardTest, a_write_is_answered_and_read_when_it_is_replicated) {
    ReplicationWorld world(2);
    world.create_orders({1, 2});
    with_shard(world, 1, std::nullopt, [&](sim::Fiber& fiber, WordShard& shard) {
        EXPECT_EQ(say(fiber, shard, "a"), ErrorCode::kNone);
        EXPECT_EQ(heard(shard), "a");
        const auto cut_off = world.isolate(2);
        EXPECT_EQ(say(fiber, shard, "b"), ErrorCode::kRequestTimedOut);
        EXPECT_EQ(heard(shard), "a");
    });
}

TEST(ShardTest, the_variant_offsets_before_replicated_answers_at_once) {
    ReplicationWorld world(2);
    world.create_orders({1, 2});
    with_shard(world, 1, PlantedBug::kOffsetsBeforeReplicated,
               [&](sim::Fiber& fiber, WordShard& shard) {
                   const auto cut_off = world.isolate(2);
                   EXPECT_EQ(say(fiber, shard, "a"), ErrorCode::kNone);
                   EXPECT_EQ(heard(shard), "a");
               });
}

TEST(ShardTest, what_follows_an_operation_is_told_what_became_of_its_records) {
    ReplicationWorld world(2);
    world.create_orders({1, 2});
    with_shard(world, 1, std::nullopt, [&](sim::Fiber& fiber, WordShard& shard) {
        std::vector<ErrorCode> reported;
        const auto write_and_note = [&](LastWord&, Now) {
            Outcome<> outcome = write("a");
            outcome.then = [&](WriteResult result, Now) {
                EXPECT_TRUE(result.is_in_log);
                reported.push_back(result.error);
                return Outcome<>();
            };
            return outcome;
        };
        EXPECT_TRUE(shard.submit(fiber, write_and_note));
        fiber.sleep(100_ms);
        const auto cut_off = world.isolate(2);
        EXPECT_TRUE(shard.submit(fiber, write_and_note));
        fiber.sleep(2_s);
        EXPECT_EQ(reported, (std::vector{ErrorCode::kNone, ErrorCode::kRequestTimedOut}));
    });
}

/// Returns the words of a new leader: before its follower fetches, after that, and after a write.
/// The previous leader had "a", and then "b", which the new one does not know to be committed.
std::string heard_after_a_move(std::optional<PlantedBug> bug) {
    ReplicationWorld world(2);
    world.create_orders({1, 2});
    with_shard(world, 1, bug, [](sim::Fiber& fiber, WordShard& shard) {
        EXPECT_EQ(say(fiber, shard, "a"), ErrorCode::kNone);
        fiber.sleep(2_s);
        EXPECT_EQ(say(fiber, shard, "b"), ErrorCode::kNone);
    });
    auto cut_off = std::make_optional(world.isolate(1));
    world.elect(2);
    world.sim.run_for(100_ms);
    std::string all;
    with_shard(world, 2, bug, [&](sim::Fiber& fiber, WordShard& shard) {
        all += heard(shard);
        cut_off.reset();
        fiber.sleep(10_s);
        all += heard(shard);
        EXPECT_EQ(say(fiber, shard, "c"), ErrorCode::kNone);
        all += heard(shard);
    });
    return all;
}

TEST(ShardTest, a_new_leader_returns_old_values_until_its_followers_fetch) {
    EXPECT_EQ(heard_after_a_move(std::nullopt), "abc");
}

TEST(ShardTest, the_variant_missed_high_watermark_returns_old_values_until_the_next_write) {
    EXPECT_EQ(heard_after_a_move(PlantedBug::kMissedHighWatermark), "aac");
}

}  // namespace
}  // namespace assize::model::coordinator
