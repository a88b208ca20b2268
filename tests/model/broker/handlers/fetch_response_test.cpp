#include "model/broker/handlers/fetch_response.h"

#include <gtest/gtest.h>

#include <string>

#include "tests/model/replication/replication_world.h"

namespace assize::model::broker {
namespace {

using namespace sim::literals;
using replication::FetchSessionCache;
using replication::kOrdersId;
using replication::ReplicaManager;
using replication::ReplicationWorld;
using wire::ErrorCode;

constexpr std::int16_t kHandledVersion = 17;

wire::FetchRequest ask(std::int32_t session, std::int32_t epoch) {
    wire::FetchRequest request;
    request.session_id = session;
    request.session_epoch = epoch;
    request.max_wait_ms = 0;
    request.min_bytes = 1;
    if (epoch > 0) return request;
    auto& topic = request.topics.emplace_back();
    topic.topic_id = kOrdersId;
    topic.partitions.push_back({.partition = 0, .fetch_offset = 0, .partition_max_bytes = 1 << 20});
    return request;
}

/// Returns for each partition of the response its high watermark, and whether it has records.
std::string text_of(const wire::FetchResponse& response) {
    if (response.error_code != ErrorCode::kNone) return std::string(to_string(response.error_code));
    std::string text;
    for (const auto& topic : response.responses) {
        for (const auto& partition : topic.partitions) {
            if (partition.error_code != ErrorCode::kNone) {
                text += std::string(to_string(partition.error_code)) + " ";
                continue;
            }
            text += std::to_string(partition.high_watermark) +
                    (partition.records && !partition.records->empty() ? " records " : " none ");
        }
    }
    return text;
}

class FetchTest : public testing::Test {
protected:
    FetchTest() { world_.create_orders({1, 2}); }

    wire::FetchResponse handle(std::int32_t broker, const wire::FetchRequest& request) {
        wire::FetchResponse response;
        world_.on(broker, [&](sim::Fiber& fiber, ReplicaManager& replicas) {
            response = handle_fetch(fiber, replicas, sessions_, request, kHandledVersion, nullptr,
                                    &quota_);
        });
        return response;
    }

    ReplicationWorld world_{2};
    FetchSessionCache sessions_{10, sim::Random(1)};
    sim::Duration throttle_ = 0_s;
    FetchQuota quota_{1 << 20, [this](const wire::FetchResponse&) { return throttle_; }};
};

TEST_F(FetchTest, an_incremental_answer_tells_only_what_is_new) {
    const auto first = handle(1, ask(0, 0));
    EXPECT_EQ(text_of(first), "0 none ");
    EXPECT_NE(first.session_id, 0);
    EXPECT_EQ(text_of(handle(1, ask(first.session_id, 1))), "");
    world_.produce(1, {"a"});
    EXPECT_EQ(text_of(handle(1, ask(first.session_id, 2))), "1 records ");
    EXPECT_EQ(text_of(handle(1, ask(first.session_id, 2))), "INVALID_FETCH_SESSION_EPOCH");
}

TEST_F(FetchTest, a_throttled_fetch_is_empty_and_the_next_one_tells_what_it_left_out) {
    const auto first = handle(1, ask(0, 0));
    world_.produce(1, {"a"});
    auto at_end = ask(0, 0);
    at_end.session_id = first.session_id;
    at_end.session_epoch = 1;
    at_end.topics[0].partitions[0].fetch_offset = 1;
    throttle_ = 2_s;
    const auto throttled = handle(1, at_end);
    EXPECT_EQ(text_of(throttled), "");
    EXPECT_EQ(throttled.throttle_time_ms, 2000);
    EXPECT_EQ(throttled.session_id, first.session_id);
    throttle_ = 0_s;
    EXPECT_EQ(text_of(handle(1, ask(first.session_id, 2))), "1 none ");
}

TEST_F(FetchTest, a_throttled_full_fetch_opens_no_session_and_a_follower_is_not_throttled) {
    throttle_ = 2_s;
    auto request = ask(0, 0);
    EXPECT_EQ(handle(1, request).session_id, 0);
    EXPECT_EQ(sessions_.size(), 0u);
    request.replica_state.replica_id = 2;
    EXPECT_EQ(text_of(handle(1, request)), "0 none ");
}

TEST_F(FetchTest, a_follower_in_another_leader_epoch_is_told_the_high_watermark_again) {
    const auto of_follower = [](wire::FetchRequest request) {
        request.replica_state.replica_id = 2;
        return request;
    };
    const auto first = handle(1, of_follower(ask(0, 0)));
    world_.elect(1);
    world_.sim.run_for(2_s);
    auto again = ask(0, 0);
    again.session_id = first.session_id;
    again.session_epoch = 1;
    again.topics[0].partitions[0].current_leader_epoch = 1;
    EXPECT_EQ(text_of(handle(1, of_follower(again))), "0 none ");
    EXPECT_EQ(text_of(handle(1, of_follower(ask(first.session_id, 2)))), "");
}

TEST_F(FetchTest, an_error_is_told_each_time) {
    const auto first = handle(2, ask(0, 0));
    // A consumer without a rack may read from a follower from version 11 on.
    EXPECT_EQ(text_of(first), "0 none ");
    world_.crash(1);
    world_.elect(2);
    world_.sim.run_for(1_s);
    world_.start(1);
    world_.elect(1);
    world_.sim.run_for(2_s);
    auto request = ask(0, 0);
    request.topics[0].partitions[0].current_leader_epoch = 0;
    const auto fenced = handle(1, request);
    EXPECT_EQ(text_of(fenced), "FENCED_LEADER_EPOCH ");
    EXPECT_EQ(text_of(handle(1, ask(fenced.session_id, 1))), "FENCED_LEADER_EPOCH ");
}

TEST_F(FetchTest, a_request_of_a_topic_that_is_not_there_is_answered_so) {
    auto request = ask(0, 0);
    request.topics[0].topic_id = Uuid(3, 3);
    EXPECT_EQ(text_of(handle(1, request)), "UNKNOWN_TOPIC_ID ");
}

}  // namespace
}  // namespace assize::model::broker
