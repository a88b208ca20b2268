#include "model/znodes/data.h"

#include <gtest/gtest.h>

#include <string>

namespace assize::model::znodes {
namespace {

using metadata::to_broker_ids;

const sim::WallInstant kNow = sim::WallInstant::at(sim::Duration::seconds(7));

TEST(ZnodeData, broker_is_written_as_kafka_writes_it) {
    BrokerInfo broker{.endpoints = {{.name = "PLAINTEXT", .host = "h", .port = 9092}}};
    EXPECT_EQ(encode_broker(broker, kNow),
              R"({"features":{},"listener_security_protocol_map":{"PLAINTEXT":"PLAINTEXT"},)"
              R"("endpoints":["PLAINTEXT://h:9092"],"jmx_port":-1,"port":9092,"host":"h",)"
              R"("version":5,"timestamp":"7000"})");
    broker.rack = "a \"rack\"";
    EXPECT_EQ(decode_broker(encode_broker(broker, kNow)), broker);
}

TEST(ZnodeData, state_is_written_as_kafka_writes_it_and_takes_its_partition_epoch_from_the_znode) {
    LeaderAndIsr state{.leader = BrokerId(1), .isr = to_broker_ids({1, 2}), .controller_epoch = 1};
    EXPECT_EQ(encode_state(state),
              R"({"controller_epoch":1,"leader":1,"version":1,"leader_epoch":0,"isr":[1,2]})");
    state.leader.reset();
    state.recovery = metadata::LeaderRecoveryState::kRecovering;
    state.partition_epoch = PartitionEpoch(4);
    EXPECT_EQ(decode_state(encode_state(state), 4), state);
}

TEST(ZnodeData, topic_lists_only_the_moving_partitions_under_adding_and_removing) {
    const ReplicaAssignment resting{.replicas = to_broker_ids({1, 2})};
    const TopicAssignment topic{
        .id = Uuid(1, 2), .partitions = {resting, resting.reassigned_to(to_broker_ids({2, 3}))}};
    EXPECT_EQ(encode_topic(topic),
              R"({"partitions":{"0":[1,2],"1":[2,3,1]},"topic_id":"AAAAAAAAAAEAAAAAAAAAAg",)"
              R"("adding_replicas":{"1":[3]},"removing_replicas":{"1":[1]},"version":3})");
    EXPECT_EQ(decode_topic(encode_topic(topic)), topic);
}

TEST(ZnodeData, topic_of_an_old_tool_has_no_id) {
    EXPECT_EQ(decode_topic(R"({"version":1,"partitions":{"0":[2]}})"),
              (TopicAssignment{.partitions = {{.replicas = {BrokerId(2)}}}}));
}

TEST(ZnodeData, topic_with_a_gap_or_an_invalid_list_of_replicas_is_damaged) {
    for (const char* partitions : {R"({"1":[1]})", R"({"0":[]})", R"({"0":[1,1]})", R"({"0":[-1]})",
                                   R"({"0":["1"]})", R"({"0":[4294967297]})", "[[1]]"})
        EXPECT_FALSE(decode_topic(R"({"partitions":)" + std::string(partitions) + "}"))
            << partitions;
}

TEST(ZnodeData, other_znodes_decode_to_what_was_encoded) {
    EXPECT_EQ(decode_controller(encode_controller(BrokerId(3), kNow)), BrokerId(3));
    EXPECT_EQ(decode_cluster_id(encode_cluster_id("abc")), "abc");
    EXPECT_EQ(decode_log_dir_event(encode_log_dir_event(BrokerId(2))), BrokerId(2));
    const config::Settings settings{{"retention.ms", "5"}};
    EXPECT_EQ(decode_config(encode_config(settings)), settings);
    const ConfigChange change{.type = "users", .entity = "u/clients/c"};
    EXPECT_EQ(decode_config_change(encode_config_change(change)), change);
    const Reassignments moves{{{"t", 1}, to_broker_ids({2, 1})}};
    EXPECT_EQ(decode_reassignments(encode_reassignments(moves)), moves);
    const ProducerIdBlock block{.broker = BrokerId(1), .first = 1000, .last = 1999};
    EXPECT_EQ(decode_producer_id_block(encode_producer_id_block(block)), block);
}

TEST(ZnodeData, data_of_the_wrong_shape_decodes_to_nothing) {
    for (const Data& data :
         {Data(), Data(""), Data("{"), Data("[]"), Data("null"), Data("\xff"), Data("{}"),
          Data(std::string(20'000, '[')),
          Data(R"({"partitions":7,"config":{"a":1},"endpoints":["x"],"brokerid":"1","id":1,)"
               R"("leader":1.5,"broker":-1,"entity_path":"topics"})")}) {
        EXPECT_FALSE(decode_number(data) || decode_broker(data) || decode_controller(data) ||
                     decode_cluster_id(data) || decode_topic(data) || decode_state(data, 0) ||
                     decode_config(data) || decode_config_change(data) ||
                     decode_log_dir_event(data) || decode_partitions(data) ||
                     decode_reassignments(data) || decode_producer_id_block(data));
    }
}

TEST(ReplicaAssignment, new_target_of_a_move_starts_from_the_original_replicas) {
    const ReplicaAssignment resting{.replicas = to_broker_ids({1, 2})};
    const ReplicaAssignment moving = resting.reassigned_to(to_broker_ids({3, 4}));
    EXPECT_EQ(moving.replicas, to_broker_ids({3, 4, 1, 2}));
    EXPECT_EQ(moving.reassigned_to(to_broker_ids({5, 1})),
              resting.reassigned_to(to_broker_ids({5, 1})));
    EXPECT_EQ(moving.reassigned_to(moving.origin()), resting);
}

}  // namespace
}  // namespace assize::model::znodes
