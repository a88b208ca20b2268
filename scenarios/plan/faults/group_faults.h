#pragma once

// Actions on consumer groups.

#include <array>
#include <optional>
#include <string>
#include <variant>

#include "scenarios/plan/faults/keys.h"
#include "sim/time.h"

namespace assize::scenarios::fault {

struct SlowProcessing {
    static constexpr FaultKind kKind{
        .name = "slow_processing",
        .meaning = "the application of a group's member takes longer for each record",
        .example = "slow_processing = { target = \"member(billing, 0)\", by = \"10s\" }",
        .area = FaultArea::kPause,
        .lasting = Lasting::kUntilEnd,
        .noun = "the slowdown of {}",
        .recovery = Recovery::kEndless,
        .silences = Silences::kYes,
        .on_kafka = on_kafka::kSupported};
    Target target;
    sim::Duration by = sim::Duration::zero();
    static void keys(auto add) {
        add(Key<&SlowProcessing::target, as::Target>{"target", "a member of a group", kRequired});
        add(Key<&SlowProcessing::by, as::Duration<1'000>>{
            "by", "the additional time for each record", kRequired});
    }
    bool operator==(const SlowProcessing&) const = default;
};

struct ReadOffsets {
    static constexpr FaultKind kKind{
        .name = "read_offsets",
        .meaning = "the operator reads the committed offsets of a group, again and again",
        .example = R"(read_offsets = { group = "billing", every = "100ms" })",
        .area = FaultArea::kOperator,
        .lasting = Lasting::kUntilEnd,
        .noun = kQuoted,
        .recovery = Recovery::kNoSteps,
        .silences = Silences::kNo,
        .on_kafka = on_kafka::kSupported};
    std::string group;
    sim::Duration every = sim::Duration::seconds(1);
    /// The RequireStable flag of the OffsetFetch request. If true, the coordinator must not return
    /// an offset while an open transaction has a pending commit for it.
    bool require_stable = false;
    static void keys(auto add) {
        add(Key<&ReadOffsets::group, as::Group>{"group", "the group of a [[consumer]]", kRequired});
        add(Key<&ReadOffsets::every, as::Duration<1'000'000>>{
            "every", "the interval between two reads; default: 1s"});
        add(Key<&ReadOffsets::require_stable, as::Flag>{
            "require_stable",
            "waits for open transactions, like consumers; default: false, like Kafka's tools"});
    }
    bool operator==(const ReadOffsets&) const = default;
};

struct ResetOffsets {
    static constexpr FaultKind kKind{
        .name = "reset_offsets",
        .meaning =
            "the operator sets the committed offsets of a group that has no members, like "
            "kafka-consumer-groups --reset-offsets",
        .example = R"(reset_offsets = { group = "billing", to = "latest" })",
        .area = FaultArea::kOperator,
        .lasting = Lasting::kAtOnce,
        .noun = "an attempt to reset offsets",
        .recovery = Recovery::kEndless,
        .silences = Silences::kNo,
        .on_kafka = on_kafka::kSupported};
    enum class To : std::uint8_t { kEarliest, kLatest };
    static constexpr std::array kToWords{"earliest", "latest"};
    std::string group;
    std::optional<To> to = std::nullopt;
    std::optional<std::int64_t> offset = std::nullopt;
    std::optional<std::int64_t> shift_by = std::nullopt;
    std::optional<sim::Duration> by_duration = std::nullopt;
    std::optional<std::string> partition = std::nullopt;
    static void keys(auto add) {
        add(Key<&ResetOffsets::group, as::Group>{"group", "the group", kRequired});
        add(Key<&ResetOffsets::to, as::Word<To, kToWords>>{"to", "\"earliest\" or \"latest\""});
        add(Key<&ResetOffsets::offset, as::Number<std::int64_t, 0>>{"offset", "the new offset"});
        add(Key<&ResetOffsets::shift_by, as::Number<std::int64_t, INT32_MIN, INT32_MAX>>{
            "shift_by", "the number to add to the committed offset"});
        add(Key<&ResetOffsets::by_duration, as::Duration<0>>{
            "by_duration", "selects the first record that is at most this old"});
        add(Key<&ResetOffsets::partition, as::PartitionName>{
            "partition",
            "a partition such as orders-0; default: all that have a committed offset"});
    }
    KeyErrors errors() const {
        if (to.has_value() + offset.has_value() + shift_by.has_value() + by_duration.has_value() !=
            1)
            return {{"", "expected exactly one of 'to', 'offset', 'shift_by' and 'by_duration'"}};
        return {};
    }
    bool operator==(const ResetOffsets&) const = default;
};

struct Poison {
    static constexpr FaultKind kKind{
        .name = "poison",
        .meaning = "a group's application fails on one record each time, until the run ends",
        .example = R"(poison = { group = "billing", partition = "orders-0", policy = "skip" })",
        .area = FaultArea::kOperator,
        .lasting = Lasting::kAtOnce,
        .noun = kQuoted,
        .recovery = Recovery::kEndless,
        .silences = Silences::kNo,
        .on_kafka = on_kafka::kSupported};
    static constexpr std::array kPolicyWords{"crash", "retry", "skip", "dead_letter"};
    std::string group;
    std::string partition;
    model::PoisonPolicy policy = model::PoisonPolicy::kCrash;
    std::optional<std::int64_t> offset = std::nullopt;
    std::int32_t retries = 0;
    sim::Duration backoff = sim::Duration::seconds(1);
    std::optional<std::string> dead_letter_topic = std::nullopt;
    static void keys(auto add) {
        add(Key<&Poison::group, as::Group>{"group", "the group of a [[consumer]]", kRequired});
        add(Key<&Poison::partition, as::PartitionName>{"partition", "a partition such as orders-0",
                                                       kRequired});
        add(Key<&Poison::policy, as::Word<model::PoisonPolicy, kPolicyWords>>{
            "policy",
            "\"crash\", \"retry\" (without a limit), \"skip\" or \"dead_letter\"; default: "
            "\"crash\""});
        add(Key<&Poison::offset, as::Number<std::int64_t, 0>>{
            "offset", "the offset of the record; default: the next one that the group processes"});
        add(Key<&Poison::retries, as::Number<std::int32_t, 0>>{
            "retries", "the number of retries before the policy applies; default: 0"});
        add(Key<&Poison::backoff, as::Duration<10'000'000, kHour>>{
            "backoff", "the time before a retry or a restart; default: 1s"});
        add(Key<&Poison::dead_letter_topic, as::TopicName>{
            "dead_letter_topic", "the [[topic]] for the policy \"dead_letter\""});
    }
    KeyErrors errors() const {
        if (policy == model::PoisonPolicy::kDeadLetter && !dead_letter_topic)
            return {{"policy", "this policy needs 'dead_letter_topic', the name of a [[topic]]"}};
        return {};
    }
    bool operator==(const Poison&) const = default;
};

using GroupFault = std::variant<SlowProcessing, ReadOffsets, ResetOffsets, Poison>;

}  // namespace assize::scenarios::fault
