#pragma once

// Actions on the parts of Kafka that the model does not have. They need real nodes.

#include <array>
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

using KafkaFault = std::variant<ChangeQuorum, SetFeature, RemoteStore, Migrate>;

}  // namespace assize::scenarios::fault
