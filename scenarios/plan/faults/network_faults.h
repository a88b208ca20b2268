#pragma once

// Network partitions, and other faults of links and connections.

#include <array>
#include <cstdint>
#include <optional>
#include <variant>
#include <vector>

#include "scenarios/plan/faults/keys.h"
#include "sim/time.h"

namespace assize::scenarios::fault {

struct Cut {
    static constexpr FaultKind kKind{
        .name = "cut",
        .meaning = "no message passes between two sides, or in one direction",
        .example = R"(cut = { from = ["broker-1"], to = ["brokers"], one_way = true })",
        .area = FaultArea::kNetwork,
        .lasting = Lasting::kUntilEnd,
        .noun = "a network partition",
        .recovery = Recovery::kAllSteps,
        .silences = Silences::kYes,
        .on_kafka = on_kafka::kSupported};
    std::vector<Target> from;
    std::vector<Target> to;
    bool one_way = false;  // If true, only the messages that `from` sends are lost.
    static void keys(auto add) {
        add(Key<&Cut::from, as::Targets>{"from", "one side", kRequired});
        add(Key<&Cut::to, as::Targets>{"to", "the other side", kRequired});
        add(Key<&Cut::one_way, as::Flag>{
            "one_way", "drops only messages from 'from' to 'to'; default: false"});
    }
    bool operator==(const Cut&) const = default;
};

struct Partition {
    static constexpr FaultKind kKind{
        .name = "partition",
        .meaning = "no message passes between these groups; hosts in none of them reach all",
        .example = R"(partition = { groups = [["broker-1"], ["broker-2", "broker-3"]] })",
        .area = FaultArea::kNetwork,
        .lasting = Lasting::kUntilEnd,
        .noun = "a network partition",
        .recovery = Recovery::kAllSteps,
        .silences = Silences::kYes,
        .on_kafka = on_kafka::kSupported};
    std::vector<std::vector<Target>> groups;
    static void keys(auto add) {
        add(Key<&Partition::groups, as::TargetGroups>{
            "groups", "groups that cannot reach each other; all other hosts reach everyone",
            kRequired});
    }
    bool operator==(const Partition&) const = default;
};

struct Ring {
    static constexpr FaultKind kKind{
        .name = "ring",
        .meaning = "each host reaches its two neighbours only",
        .example = R"(ring = { nodes = ["broker-1", "broker-2", "broker-3"] })",
        .area = FaultArea::kNetwork,
        .lasting = Lasting::kUntilEnd,
        .noun = "a network partition",
        .recovery = Recovery::kAllSteps,
        .silences = Silences::kNo,
        .on_kafka = on_kafka::kSupported};
    std::vector<Target> nodes;
    static void keys(auto add) {
        add(Key<&Ring::nodes, as::Targets>{
            "nodes", "the hosts, each of which reaches only its two neighbours", kRequired});
    }
    bool operator==(const Ring&) const = default;
};

inline constexpr char kBothWaysMeaning[] =
    "also affects the messages from 'to' to 'from'; default: false";

struct SlowLink {
    static constexpr FaultKind kKind{
        .name = "slow_link",
        .meaning = "messages from one side to the other take longer, or have less bandwidth",
        .example = R"(slow_link = { from = ["clients"], to = ["brokers"], by = "50ms" })",
        .area = FaultArea::kNetwork,
        .lasting = Lasting::kUntilEnd,
        .noun = "a slowdown of the network",
        .recovery = Recovery::kAllSteps,
        .silences = Silences::kNo,
        .on_kafka = on_kafka::kSupported};
    std::vector<Target> from;
    std::vector<Target> to;
    sim::Duration by = sim::Duration::zero();
    std::int64_t bandwidth_divisor = 1;
    bool both_ways = false;
    static void keys(auto add) {
        add(Key<&SlowLink::from, as::Targets>{"from", "one side", kRequired});
        add(Key<&SlowLink::to, as::Targets>{"to", "the other side", kRequired});
        add(Key<&SlowLink::by, as::Duration<0, kHour>>{"by", "the additional latency"});
        add(Key<&SlowLink::bandwidth_divisor, as::Number<std::int64_t, 1, 1'000'000>>{
            "bandwidth_divisor", "the divisor of the bandwidth; default: 1"});
        add(Key<&SlowLink::both_ways, as::Flag>{"both_ways", kBothWaysMeaning});
    }
    KeyErrors errors() const {
        if (by > sim::Duration::zero() || bandwidth_divisor > 1) return {};
        return {{"", "a slow link needs 'by' or 'bandwidth_divisor', or both"}};
    }
    bool operator==(const SlowLink&) const = default;
};

struct Stall {
    static constexpr FaultKind kKind{
        .name = "stall",
        .meaning = "messages from one side to the other wait until the end",
        .example = R"(stall = { from = ["broker-1"], to = ["controllers"] })",
        .area = FaultArea::kNetwork,
        .lasting = Lasting::kUntilEnd,
        .noun = "a stall of the network",
        .recovery = Recovery::kAllSteps,
        .silences = Silences::kYes,
        .on_kafka = on_kafka::kSupported};
    std::vector<Target> from;
    std::vector<Target> to;
    bool both_ways = false;
    static void keys(auto add) {
        add(Key<&Stall::from, as::Targets>{"from", "one side", kRequired});
        add(Key<&Stall::to, as::Targets>{"to", "the other side", kRequired});
        add(Key<&Stall::both_ways, as::Flag>{"both_ways", kBothWaysMeaning});
    }
    bool operator==(const Stall&) const = default;
};

struct Refuse {
    static constexpr FaultKind kKind{.name = "refuse",
                                     .meaning = "the host refuses new connections",
                                     .example = R"(refuse = "broker-1")",
                                     .area = FaultArea::kNetwork,
                                     .lasting = Lasting::kUntilEnd,
                                     .noun = "a network fault",
                                     .recovery = Recovery::kAllSteps,
                                     .silences = Silences::kNo,
                                     .on_kafka = on_kafka::kSupported};
    Target target;
    static void keys(auto add) {
        add(Key<&Refuse::target, as::Target>{"target", "the node that refuses connections",
                                             kRequired});
    }
    bool operator==(const Refuse&) const = default;
};

struct Reset {
    static constexpr FaultKind kKind{
        .name = "reset",
        .meaning = "the connections between two sides are reset",
        .example = R"(reset = { from = ["clients"], to = ["brokers"] })",
        .area = FaultArea::kNetwork,
        .lasting = Lasting::kAtOnce,
        .noun = "a network fault",
        .recovery = Recovery::kAllSteps,
        .silences = Silences::kNo,
        .on_kafka = on_kafka::kSupported};
    std::vector<Target> from;
    std::vector<Target> to;
    static void keys(auto add) {
        add(Key<&Reset::from, as::Targets>{"from", "one side", kRequired});
        add(Key<&Reset::to, as::Targets>{"to", "the other side", kRequired});
    }
    bool operator==(const Reset&) const = default;
};

struct Corrupt {
    static constexpr FaultKind kKind{
        .name = "corrupt",
        .meaning = "bits flip in the frames that one side sends to the other",
        .example = R"(corrupt = { from = ["clients"], to = ["brokers"], per_mille = 10 })",
        .area = FaultArea::kNetwork,
        .lasting = Lasting::kUntilEnd,
        .noun = "a network fault",
        .recovery = Recovery::kAllSteps,
        .silences = Silences::kNo,
        .on_kafka = on_kafka::kSupported};
    std::vector<Target> from;
    std::vector<Target> to;
    std::int32_t per_mille = 10;  // How many out of 1,000 frames are corrupted.
    static void keys(auto add) {
        add(Key<&Corrupt::from, as::Targets>{"from", "the senders", kRequired});
        add(Key<&Corrupt::to, as::Targets>{"to", "the receivers", kRequired});
        add(Key<&Corrupt::per_mille, as::Number<std::int32_t, 1, 1000>>{
            "per_mille", "the share of corrupted frames; default: 10"});
    }
    bool operator==(const Corrupt&) const = default;
};

struct Dns {
    static constexpr FaultKind kKind{.name = "dns",
                                     .meaning =
                                         "lookups of the names of nodes fail, are slow, or return "
                                         "the addresses that the nodes had when the fault started",
                                     .example = R"(dns = { effect = "fails", from = ["clients"] })",
                                     .area = FaultArea::kNetwork,
                                     .lasting = Lasting::kUntilEnd,
                                     .noun = "a fault of the name server",
                                     .recovery = Recovery::kEndless,
                                     .silences = Silences::kNo,
                                     .on_kafka = on_kafka::kNoNames};
    enum class Effect : std::uint8_t { kFails, kSlow, kStale };
    static constexpr std::array kEffectWords{"fails", "slow", "stale"};
    Effect effect = Effect::kFails;
    std::vector<Target> from = {};
    std::vector<Target> names = {};
    std::optional<sim::Duration> by = std::nullopt;
    static void keys(auto add) {
        add(Key<&Dns::effect, as::Word<Effect, kEffectWords>>{
            "effect", "\"fails\", \"slow\" or \"stale\"", kRequired});
        add(Key<&Dns::from, as::Targets>{"from",
                                         "the processes that ask; default: all nodes and clients"});
        add(Key<&Dns::names, as::Targets>{"names",
                                          "the nodes whose names are affected; default: all"});
        add(Key<&Dns::by, as::Duration<1'000'000, kHour>>{"by", "the time of a slow lookup"});
    }
    KeyErrors errors() const {
        if (by.has_value() != (effect == Effect::kSlow))
            return {{"effect", "effect = \"slow\" needs 'by', and no other effect allows it"}};
        return {};
    }
    bool operator==(const Dns&) const = default;
};

struct IdleTimeout {
    static constexpr FaultKind kKind{
        .name = "idle_timeout",
        .meaning = "a load balancer or NAT silently forgets connections that are idle for too long",
        .example = R"(idle_timeout = { after = "4m", from = ["clients"] })",
        .area = FaultArea::kNetwork,
        .lasting = Lasting::kUntilEnd,
        .noun = "the time with an idle timeout",
        .recovery = Recovery::kEndless,
        .silences = Silences::kNo,
        .on_kafka = on_kafka::kSupported};
    sim::Duration after = sim::Duration::zero();
    std::vector<Target> from = {"clients"};
    std::vector<Target> to = {};
    static void keys(auto add) {
        add(Key<&IdleTimeout::after, as::Duration<1'000'000>>{
            "after", "the longest time without traffic", kRequired});
        add(Key<&IdleTimeout::from, as::Targets>{"from", "one side; default: the clients"});
        add(Key<&IdleTimeout::to, as::Targets>{"to", "the other side; default: all others"});
    }
    bool operator==(const IdleTimeout&) const = default;
};

using NetworkFault =
    std::variant<Cut, Partition, Ring, SlowLink, Stall, Refuse, Reset, Corrupt, Dns, IdleTimeout>;

}  // namespace assize::scenarios::fault
