#pragma once

// Actions of an orchestrator, such as Kubernetes, that stop nodes and start them again.

#include <array>
#include <optional>
#include <string>
#include <variant>

#include "scenarios/plan/faults/keys.h"
#include "sim/time.h"

namespace assize::scenarios::fault {

struct Reschedule {
    static constexpr FaultKind kKind{.name = "reschedule",
                                     .meaning =
                                         "the node shuts down, and is started again at the end "
                                         "with its disk and a new IP address",
                                     .example = R"(reschedule = "broker-1")",
                                     .area = FaultArea::kDeath,
                                     .lasting = Lasting::kUntilEnd,
                                     .noun = "the move of {}",
                                     .recovery = Recovery::kEndless,
                                     .silences = Silences::kYes,
                                     .on_kafka = on_kafka::kNoNames};
    Target target;
    static void keys(auto add) {
        add(Key<&Reschedule::target, as::Target>{"target", "the node to move", kRequired});
    }
    bool operator==(const Reschedule&) const = default;
};

struct RollingRestart {
    static constexpr FaultKind kKind{
        .name = "rolling_restart",
        .meaning = "nodes are restarted one after another, starting with the highest id",
        .example = R"(rolling_restart = { target = "brokers", wait = "in_sync" })",
        .area = FaultArea::kOperator,
        .lasting = Lasting::kUntilEnd,
        .noun = "the rolling restart",
        .recovery = Recovery::kAllSteps,
        .silences = Silences::kNo,
        .on_kafka = on_kafka::kSupported};
    enum class Wait : std::uint8_t { kFixed, kReady, kInSync };
    static constexpr std::array kWaitWords{"fixed", "ready", "in_sync"};
    Target target = "brokers";
    Wait wait = Wait::kReady;
    sim::Duration pause = sim::Duration::zero();
    sim::Duration down = sim::Duration::seconds(2);
    bool new_addresses = false;
    std::optional<std::string> release = std::nullopt;
    static void keys(auto add) {
        add(Key<&RollingRestart::target, as::Target>{"target",
                                                     "the nodes to restart; default: the brokers"});
        add(Key<&RollingRestart::wait, as::Word<Wait, kWaitWords>>{
            "wait",
            "the condition for the next restart: \"fixed\" (only 'pause'), \"ready\" (the port is "
            "open) or \"in_sync\" (no partition is under-replicated); default: \"ready\""});
        add(Key<&RollingRestart::pause, as::Duration<0, kHour>>{
            "pause", "an additional wait after that condition, like minReadySeconds; default: 0s"});
        add(Key<&RollingRestart::down, as::Duration<0, kHour>>{
            "down", "the time between a node's exit and its start; default: 2s"});
        add(Key<&RollingRestart::new_addresses, as::Flag>{
            "new_addresses", "each node gets a new IP address, as a pod does; default: false"});
        add(Key<&RollingRestart::release, as::Text>{
            "release",
            "the version or folder of Kafka with which each node starts again; real Kafka only"});
    }
    KeyErrors errors() const {
        if (wait == Wait::kFixed && pause == sim::Duration::zero())
            return {{"wait", "wait = \"fixed\" needs 'pause', the time between two nodes"}};
        return {};
    }
    bool operator==(const RollingRestart&) const = default;
};

struct RestartWith {
    static constexpr FaultKind kKind{
        .name = "restart_with",
        .meaning =
            "the node is restarted with another cluster id or node id, which is corrected at the "
            "end",
        .example = R"(restart_with = { target = "broker-1", node_id = 7 })",
        .area = FaultArea::kOperator,
        .lasting = Lasting::kUntilEnd,
        .noun = "the restart of {} with other ids",
        .recovery = Recovery::kEndless,
        .silences = Silences::kNo,
        .on_kafka = on_kafka::kFixedIds};
    Target target;
    std::optional<std::string> cluster_id = std::nullopt;
    std::optional<std::int32_t> node_id = std::nullopt;
    static void keys(auto add) {
        add(Key<&RestartWith::target, as::Target>{"target", "the broker or controller", kRequired});
        add(Key<&RestartWith::cluster_id, as::Text>{
            "cluster_id", "the id with which its start script formats the disk"});
        add(Key<&RestartWith::node_id, as::Number<std::int32_t, 0>>{"node_id", "its node.id"});
    }
    KeyErrors errors() const {
        if (!cluster_id && !node_id) return {{"", "expected 'cluster_id' or 'node_id', or both"}};
        return {};
    }
    bool operator==(const RestartWith&) const = default;
};

struct ReplaceCluster {
    static constexpr FaultKind kKind{.name = "replace_cluster",
                                     .meaning =
                                         "all nodes are deleted with their disks, and a new "
                                         "cluster starts under the same names at the end",
                                     .example = R"(replace_cluster = "another-cluster")",
                                     .area = FaultArea::kDeath,
                                     .lasting = Lasting::kUntilEnd,
                                     .noun = "the replacement of the cluster",
                                     .recovery = Recovery::kEndless,
                                     .silences = Silences::kYes,
                                     .on_kafka = on_kafka::kFixedIds};
    std::string cluster_id;
    static void keys(auto add) {
        add(Key<&ReplaceCluster::cluster_id, as::Text>{
            "cluster_id", "the id of the new cluster; with ZooKeeper, a broker chooses it",
            kRequired});
    }
    bool operator==(const ReplaceCluster&) const = default;
};

using DeploymentFault = std::variant<Reschedule, RollingRestart, RestartWith, ReplaceCluster>;

}  // namespace assize::scenarios::fault
