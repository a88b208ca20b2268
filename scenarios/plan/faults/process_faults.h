#pragma once

// Faults that crash, shut down or pause a process, or that expire its session.

#include <variant>

#include "scenarios/plan/faults/keys.h"

namespace assize::scenarios::fault {

struct Crash {
    static constexpr FaultKind kKind{
        .name = "crash",
        .meaning = "the process crashes; it is started again at the end",
        .example = "crash = \"leader(orders-0)\"",
        .area = FaultArea::kDeath,
        .lasting = Lasting::kUntilEnd,
        .noun = "the crash of {}",
        .recovery = Recovery::kReconnect | Recovery::kNewLeader | Recovery::kFencing,
        .silences = Silences::kYes,
        .on_kafka = on_kafka::kSupported};
    Target target;
    static void keys(auto add) {
        add(Key<&Crash::target, as::Target>{"target", "the process to crash", kRequired});
    }
    bool operator==(const Crash&) const = default;
};

struct PowerLoss {
    static constexpr FaultKind kKind{
        .name = "power_loss",
        .meaning =
            "the host loses power, and with it what was not synced, wholly or in part; it is "
            "started again at the end",
        .example = R"(power_loss = "brokers")",
        .area = FaultArea::kDeath,
        .lasting = Lasting::kUntilEnd,
        .noun = "the power loss of {}",
        .recovery = Recovery::kAllSteps,
        .silences = Silences::kYes,
        .on_kafka = on_kafka::kOnlyInVirtualTime};
    Target target;
    static void keys(auto add) {
        add(Key<&PowerLoss::target, as::Target>{"target", "the node whose host loses power",
                                                kRequired});
    }
    bool operator==(const PowerLoss&) const = default;
};

struct Wipe {
    static constexpr FaultKind kKind{
        .name = "wipe",
        .meaning =
            "the process crashes and its disk is replaced by an empty one; it is started "
            "again at the end",
        .example = R"(wipe = "broker-1")",
        .area = FaultArea::kDeath,
        .lasting = Lasting::kUntilEnd,
        .noun = "the disk loss of {}",
        .recovery = Recovery::kEndless,
        .silences = Silences::kYes,
        .on_kafka = on_kafka::kSupported};
    Target target;
    static void keys(auto add) {
        add(Key<&Wipe::target, as::Target>{"target", "the node whose disk is replaced", kRequired});
    }
    bool operator==(const Wipe&) const = default;
};

struct Pause {
    static constexpr FaultKind kKind{
        .name = "pause",
        .meaning = "the process freezes while time goes on, as in a long garbage collection",
        .example = "pause = \"leader(orders-0)\"",
        .area = FaultArea::kPause,
        .lasting = Lasting::kUntilEnd,
        .noun = "the pause of {}",
        .recovery = Recovery::kAllSteps,
        .silences = Silences::kYes,
        .on_kafka = on_kafka::kSupported};
    Target target;
    static void keys(auto add) {
        add(Key<&Pause::target, as::Target>{"target", "the process to pause", kRequired});
    }
    bool operator==(const Pause&) const = default;
};

struct ShutDown {
    static constexpr FaultKind kKind{
        .name = "shut_down",
        .meaning = "an orderly shutdown; the process is started again at the end",
        .example = R"(shut_down = "broker-1")",
        .area = FaultArea::kDeath,
        .lasting = Lasting::kUntilEnd,
        .noun = "the shutdown of {}",
        .recovery = Recovery::kReconnect,
        .silences = Silences::kYes,
        .on_kafka = on_kafka::kSupported};
    Target target;
    static void keys(auto add) {
        add(Key<&ShutDown::target, as::Target>{"target", "the process to shut down", kRequired});
    }
    bool operator==(const ShutDown&) const = default;
};

struct ExpireSession {
    static constexpr FaultKind kKind{
        .name = "expire_session",
        .meaning = "ZooKeeper ends the session of a broker, which keeps running",
        .example = R"(expire_session = "controller")",
        .area = FaultArea::kPause,
        .lasting = Lasting::kAtOnce,
        .noun = kQuoted,
        .recovery = Recovery::kAllSteps,
        .silences = Silences::kYes,
        .on_kafka = on_kafka::kSupported};
    Target target;
    static void keys(auto add) {
        add(Key<&ExpireSession::target, as::Target>{"target", "the broker with that session",
                                                    kRequired});
    }
    bool operator==(const ExpireSession&) const = default;
};

using ProcessFault = std::variant<Crash, PowerLoss, Wipe, Pause, ShutDown, ExpireSession>;

}  // namespace assize::scenarios::fault
