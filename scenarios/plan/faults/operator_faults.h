#pragma once

// Requests of the simulated administrator (the "operator") that change topics and brokers.

#include <algorithm>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <variant>
#include <vector>

#include "scenarios/plan/faults/keys.h"
#include "scenarios/plan/topic_plan.h"

namespace assize::scenarios::fault {

/// The new replicas of one partition.
struct Move {
    static constexpr std::string_view kPartition = "a partition such as orders-0";
    static constexpr std::string_view kReplicas =
        "the ids of the new brokers, the preferred leader first";
    std::string partition;
    std::vector<std::int32_t> replicas;
    static void keys(auto add) {
        add(Key<&Move::partition, as::PartitionName>{"partition", kPartition, kRequired});
        add(Key<&Move::replicas, as::Brokers>{"replicas", kReplicas, kRequired});
    }
    KeyErrors errors() const {
        for (const std::int32_t id : replicas) {
            if (std::count(replicas.begin(), replicas.end(), id) == 1) continue;
            return {{"replicas", "a broker is listed twice"}};
        }
        return {};
    }
    bool operator==(const Move&) const = default;
};

struct Reassign {
    static constexpr FaultKind kKind{
        .name = "reassign",
        .meaning = "the operator moves partitions to other brokers",
        .example = R"(reassign = { partition = "orders-0", replicas = [2, 3, 4] })",
        .area = FaultArea::kOperator,
        .lasting = Lasting::kAtOnce,
        .noun = "a reassignment",
        .recovery = Recovery::kReconnect | Recovery::kNewLeader,
        .silences = Silences::kNo,
        .on_kafka = on_kafka::kSupported};
    std::string partition = {};  // This and `replicas` are the short form of a single move.
    std::vector<std::int32_t> replicas = {};
    std::vector<Move> moves = {};
    bool wait = false;
    static void keys(auto add) {
        add(Key<&Reassign::partition, as::PartitionName>{"partition", Move::kPartition});
        add(Key<&Reassign::replicas, as::Brokers>{"replicas", Move::kReplicas});
        add(Key<&Reassign::moves, as::Tables<Move>>{
            "moves", "instead of these two keys, several pairs of them, which start together"});
        add(Key<&Reassign::wait, as::Flag>{
            "wait", "the fault ends only when all moves are done; default: false"});
    }
    std::vector<Move> all_moves() const {
        return moves.empty() ? std::vector<Move>{{partition, replicas}} : moves;
    }
    KeyErrors errors() const {
        if (partition.empty() != replicas.empty() || partition.empty() == moves.empty())
            return {{"", "expected either 'partition' with 'replicas', or 'moves'"}};
        std::set<std::string> seen;
        for (const Move& each : moves) {
            if (!seen.insert(each.partition).second)
                return {{"moves", each.partition + " is listed twice"}};
        }
        return Move{partition, replicas}.errors();
    }
    bool operator==(const Reassign&) const = default;
};

struct ElectLeader {
    static constexpr FaultKind kKind{
        .name = "elect_leader",
        .meaning = "the operator asks for an election",
        .example = R"(elect_leader = { partition = "orders-0", unclean = true })",
        .area = FaultArea::kOperator,
        .lasting = Lasting::kAtOnce,
        .noun = kQuoted,
        .recovery = Recovery::kNoSteps,
        .silences = Silences::kNo,
        .on_kafka = on_kafka::kSupported};
    std::string partition;
    bool unclean = false;
    static void keys(auto add) {
        add(Key<&ElectLeader::partition, as::PartitionName>{
            "partition", "a partition such as orders-0", kRequired});
        add(Key<&ElectLeader::unclean, as::Flag>{
            "unclean",
            "allows leaders outside of the ISR, which can lose records; default: false"});
    }
    bool operator==(const ElectLeader&) const = default;
};

struct CreateTopic {
    static constexpr FaultKind kKind{
        .name = "create_topic",
        .meaning = "the operator creates a topic, with the keys of a [[topic]]",
        .example = R"(create_topic = { name = "orders", partitions = 3 })",
        .area = FaultArea::kOperator,
        .lasting = Lasting::kAtOnce,
        .noun = kQuoted,
        .recovery = Recovery::kAllSteps,
        .silences = Silences::kNo,
        .on_kafka = on_kafka::kSupported};
    TopicPlan topic;
    static void keys(auto) {}  // This action uses the keys of a [[topic]].
    bool operator==(const CreateTopic&) const = default;
};

struct DeleteTopic {
    static constexpr FaultKind kKind{.name = "delete_topic",
                                     .meaning = "the operator deletes a topic with its records",
                                     .example = R"(delete_topic = "orders")",
                                     .area = FaultArea::kOperator,
                                     .lasting = Lasting::kAtOnce,
                                     .noun = kQuoted,
                                     .recovery = Recovery::kEndless,
                                     .silences = Silences::kNo,
                                     .on_kafka = on_kafka::kSupported};
    std::string topic;
    static void keys(auto add) {
        add(Key<&DeleteTopic::topic, as::TopicName>{"topic", "the topic", kRequired});
    }
    bool operator==(const DeleteTopic&) const = default;
};

struct AddPartitions {
    static constexpr FaultKind kKind{
        .name = "add_partitions",
        .meaning = "the operator adds partitions to a topic, until it has so many",
        .example = R"(add_partitions = { topic = "orders", count = 6 })",
        .area = FaultArea::kOperator,
        .lasting = Lasting::kAtOnce,
        .noun = kQuoted,
        .recovery = Recovery::kAllSteps,
        .silences = Silences::kNo,
        .on_kafka = on_kafka::kSupported};
    std::string topic;
    std::int32_t count = 1;
    bool zookeeper = false;
    static void keys(auto add) {
        add(Key<&AddPartitions::topic, as::TopicName>{"topic", "the topic", kRequired});
        add(Key<&AddPartitions::count, as::PartitionCount>{"count", "the new number of partitions",
                                                           kRequired});
        add(Key<&AddPartitions::zookeeper, as::Flag>{
            "zookeeper",
            "writes the topic's znode without its id, like kafka-topics --zookeeper before 2.8; "
            "default: false"});
    }
    bool operator==(const AddPartitions&) const = default;
};

struct AlterTopic {
    static constexpr FaultKind kKind{
        .name = "alter_topic",
        .meaning = "the operator changes keys of a topic, and changes them back at the end",
        .example = R"(alter_topic = { topic = "orders", config = { "min.insync.replicas" = 1 } })",
        .area = FaultArea::kOperator,
        .lasting = Lasting::kUntilEnd,
        .noun = kQuoted,
        .recovery = Recovery::kAllSteps,
        .silences = Silences::kNo,
        .on_kafka = on_kafka::kSupported};
    std::string topic;
    model::config::Settings config;
    static void keys(auto add) {
        add(Key<&AlterTopic::topic, as::TopicName>{"topic", "the topic", kRequired});
        add(Key<&AlterTopic::config, as::Settings<model::config::TopicConfig>>{
            "config", "Kafka's keys", kRequired});
    }
    bool operator==(const AlterTopic&) const = default;
};

struct AlterBrokers {
    static constexpr FaultKind kKind{
        .name = "alter_brokers",
        .meaning = "the operator sets dynamic keys of brokers, and removes them at the end",
        .example =
            R"(alter_brokers = { config = { "leader.replication.throttled.rate" = 100000 } })",
        .area = FaultArea::kOperator,
        .lasting = Lasting::kUntilEnd,
        .noun = kQuoted,
        .recovery = Recovery::kAllSteps,
        .silences = Silences::kNo,
        .on_kafka = on_kafka::kSupported};
    /// If this is empty, the action changes the cluster-wide default.
    std::optional<std::int32_t> broker = std::nullopt;
    model::config::Settings config = {};
    static void keys(auto add) {
        add(Key<&AlterBrokers::broker, as::Broker>{"broker",
                                                   "the id of one broker; default: all brokers"});
        add(Key<&AlterBrokers::config, as::Settings<model::config::BrokerConfig>>{
            "config", "Kafka's keys", kRequired});
    }
    bool operator==(const AlterBrokers&) const = default;
};

struct DeleteRecords {
    static constexpr FaultKind kKind{
        .name = "delete_records",
        .meaning = "the operator deletes the first records of a partition",
        .example = R"(delete_records = { partition = "orders-0", before = 40 })",
        .area = FaultArea::kOperator,
        .lasting = Lasting::kAtOnce,
        .noun = kQuoted,
        .recovery = Recovery::kAllSteps,
        .silences = Silences::kNo,
        .on_kafka = on_kafka::kSupported};
    std::string partition;
    std::int64_t before = -1;  // The first offset to keep. -1 means the high watermark.
    static void keys(auto add) {
        add(Key<&DeleteRecords::partition, as::PartitionName>{
            "partition", "a partition such as orders-0", kRequired});
        add(Key<&DeleteRecords::before, as::Number<std::int64_t, -1>>{
            "before", "the first offset to keep; default: -1, the high watermark"});
    }
    bool operator==(const DeleteRecords&) const = default;
};

using OperatorFault = std::variant<Reassign, ElectLeader, CreateTopic, DeleteTopic, AddPartitions,
                                   AlterTopic, AlterBrokers, DeleteRecords>;

}  // namespace assize::scenarios::fault
