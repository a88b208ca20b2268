#pragma once

// Actions on the parts of Kafka that the model does not have. They need real nodes.

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <variant>

#include "scenarios/plan/faults/keys.h"
#include "sim/time.h"

namespace assize::scenarios::fault {

struct ChangeQuorum {
    static constexpr FaultKind kKind{
        .name = "change_quorum",
        .meaning =
            "the operator adds a controller to the voters, removes one, or does both; real Kafka "
            "only",
        .example = R"(change_quorum = { add = "controller-104", remove = "controller" })",
        .area = FaultArea::kOperator,
        .lasting = Lasting::kAtOnce,
        .noun = kQuoted,
        .recovery = Recovery::kAllSteps,
        .silences = Silences::kNo,
        .on_kafka = on_kafka::kSupported};
    std::optional<Target> add = std::nullopt;
    std::optional<Target> remove = std::nullopt;
    static void keys(auto key) {
        key(Key<&ChangeQuorum::add, as::Target>{
            "add", "a controller that is not a voter, or the one to remove if it has a new disk"});
        key(Key<&ChangeQuorum::remove, as::Target>{"remove", "a voter"});
    }
    KeyErrors errors() const {
        if (!add && !remove) return {{"", "expected 'add' or 'remove', or both"}};
        return {};
    }
    bool operator==(const ChangeQuorum&) const = default;
};

struct SetFeature {
    static constexpr FaultKind kKind{
        .name = "set_feature",
        .meaning =
            "the operator changes the level of a feature, like kafka-features; real Kafka only",
        .example = R"(set_feature = "metadata.version")",
        .area = FaultArea::kOperator,
        .lasting = Lasting::kAtOnce,
        .noun = kQuoted,
        .recovery = Recovery::kAllSteps,
        .silences = Silences::kNo,
        .on_kafka = on_kafka::kSupported};
    std::string name;
    std::optional<std::int16_t> level = std::nullopt;
    static void keys(auto add) {
        add(Key<&SetFeature::name, as::Text>{"name", "Kafka's name of the feature", kRequired});
        add(Key<&SetFeature::level, as::Number<std::int16_t, 0>>{
            "level", "default: the highest level that the active controller supports"});
    }
    bool operator==(const SetFeature&) const = default;
};

struct RemoteStore {
    static constexpr FaultKind kKind{.name = "remote_store",
                                     .meaning =
                                         "the calls of brokers to the store of tiered storage "
                                         "fail, are slow or hang; real Kafka only",
                                     .example = R"(remote_store = { effect = "slow", by = "2s" })",
                                     .area = FaultArea::kDelay,
                                     .lasting = Lasting::kUntilEnd,
                                     .noun = kQuoted,
                                     .recovery = Recovery::kAllSteps,
                                     .silences = Silences::kNo,
                                     .on_kafka = on_kafka::kSupported};
    enum class Effect : std::uint8_t { kFails, kSlow, kHangs };
    static constexpr std::array kEffectWords{"fails", "slow", "hangs"};
    Effect effect = Effect::kFails;
    Target target = "brokers";
    std::optional<sim::Duration> by = std::nullopt;
    static void keys(auto add) {
        add(Key<&RemoteStore::effect, as::Word<Effect, kEffectWords>>{
            "effect", "\"fails\", \"slow\" or \"hangs\"", kRequired});
        add(Key<&RemoteStore::target, as::Target>{"target", "the affected brokers; default: all"});
        add(Key<&RemoteStore::by, as::Duration<1'000'000, kHour>>{
            "by", "the additional time of a slow call"});
    }
    KeyErrors errors() const {
        if (by.has_value() != (effect == Effect::kSlow))
            return {{"effect", "effect = \"slow\" needs 'by', and no other effect allows it"}};
        return {};
    }
    bool operator==(const RemoteStore&) const = default;
};

struct Migrate {
    static constexpr FaultKind kKind{
        .name = "migrate",
        .meaning =
            "rolling restarts move the cluster from ZooKeeper to KRaft, or back; real Kafka only",
        .example = R"(migrate = "kraft")",
        .area = FaultArea::kOperator,
        .lasting = Lasting::kUntilEnd,
        .noun = kQuoted,
        .recovery = Recovery::kAllSteps,
        .silences = Silences::kNo,
        .on_kafka = on_kafka::kSupported};
    enum class Stage : std::uint8_t { kZooKeeper, kDualWrite, kKraftBrokers, kKraft };
    static constexpr std::array kStageWords{"zookeeper", "dual_write", "kraft_brokers", "kraft"};
    Stage to = Stage::kKraft;
    static void keys(auto add) {
        add(Key<&Migrate::to, as::Word<Stage, kStageWords>>{
            "to", R"(the stage to reach: "zookeeper", "dual_write", "kraft_brokers" or "kraft")",
            kRequired});
    }
    bool operator==(const Migrate&) const = default;
};

struct MoveLog {
    static constexpr FaultKind kKind{.name = "move_log",
                                     .meaning =
                                         "the operator moves replicas to another log directory of "
                                         "their brokers; real Kafka only",
                                     .example = R"(move_log = "orders-0")",
                                     .area = FaultArea::kOperator,
                                     .lasting = Lasting::kAtOnce,
                                     .noun = kQuoted,
                                     .recovery = Recovery::kNoSteps,
                                     .silences = Silences::kNo,
                                     .on_kafka = on_kafka::kSupported};
    std::string partition;
    Target target = "brokers";
    static void keys(auto add) {
        add(Key<&MoveLog::partition, as::PartitionName>{"partition", "a partition such as orders-0",
                                                        kRequired});
        add(Key<&MoveLog::target, as::Target>{
            "target", "the brokers, which need several log.dirs; default: all with a replica"});
    }
    bool operator==(const MoveLog&) const = default;
};

/// A fault that waits for a visit of a place in Kafka's code, and begins only then.
struct StallThread {
    static constexpr FaultKind kKind{
        .name = "stall_thread",
        .meaning =
            "a thread of a node or a Java client stops where it next takes a lock or hands over "
            "work; real Kafka only",
        .example = R"(stall_thread = { class = "Partition", method = "fetchRecords" })",
        .area = FaultArea::kDelay,
        .lasting = Lasting::kUntilEnd,
        .noun = "the stall of a thread of {}",
        .recovery = Recovery::kAllSteps,
        .silences = Silences::kNo,
        .on_kafka = on_kafka::kSupported};
    std::string type;
    std::optional<std::string> method = std::nullopt;
    std::optional<std::int32_t> line = std::nullopt;
    std::int32_t visit = 1;
    Target target = "nodes";
    static void keys(auto add) {
        add(Key<&StallThread::type, as::Text>{
            "class", "a class of Kafka, with or without its package", kRequired});
        add(Key<&StallThread::method, as::Text>{"method", "only in this method; default: in all"});
        add(Key<&StallThread::line, as::Number<std::int32_t, 1>>{
            "line", "only at this line of the source; default: at all"});
        add(Key<&StallThread::visit, as::Number<std::int32_t, 1>>{
            "visit", "the number of the visit, counted over all targets together; default: 1"});
        add(Key<&StallThread::target, as::Target>{
            "target", "the nodes or clients whose threads count; default: all nodes"});
    }
    bool operator==(const StallThread&) const = default;
};

using KafkaFault =
    std::variant<ChangeQuorum, SetFeature, RemoteStore, Migrate, MoveLog, StallThread>;

}  // namespace assize::scenarios::fault
