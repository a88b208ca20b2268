#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "model/config/parse.h"
#include "model/facts/trial.h"
#include "scenarios/plan/topic_plan.h"
#include "sim/disk/fault.h"
#include "sim/time.h"

namespace assize::scenarios {

/// A type of fault or operator action. Scenario files, reports, `assize list faults`, the JSON
/// Schema and docs/scenarios.md use this description.
struct FaultKind {
    std::string_view name;     // The key in a [[fault]].
    std::string_view meaning;  // A sentence without capital letter and full stop.
    std::string_view example;  // A line of a [[fault]].
    model::FaultArea area;
    model::Lasting lasting;
};

/// The processes or hosts that a fault affects: "broker-1", "producer-1", "brokers", "controllers",
/// "clients", "nodes", "controller" (the active one), "leader(orders-0)", "followers(orders-0)",
/// "isr(orders-0)", "follower(orders-0, 1)" (the nth by id, from 0), "coordinator(billing)" (of a
/// group or a transactional id), "member(billing, 0)" (the nth consumer of the group). A role is
/// resolved when the fault begins. Scenarios can also have "random broker", "random follower of
/// orders-0" etc.; plans cannot.
using Target = std::string;

/// Each type of fault with its parameters.
namespace fault {

using model::FaultArea;
using model::Lasting;

struct Crash {
    static constexpr FaultKind kKind{
        .name = "crash",
        .meaning = "the process crashes; it is started again at the end",
        .example = "crash = \"leader(orders-0)\"",
        .area = FaultArea::kDeath,
        .lasting = Lasting::kUntilEnd};
    Target target;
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
        .lasting = Lasting::kUntilEnd};
    Target target;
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
        .lasting = Lasting::kUntilEnd};
    Target target;
    bool operator==(const Wipe&) const = default;
};
struct Pause {
    static constexpr FaultKind kKind{
        .name = "pause",
        .meaning = "the process freezes while time goes on, as in a long garbage collection",
        .example = "pause = \"leader(orders-0)\"",
        .area = FaultArea::kPause,
        .lasting = Lasting::kUntilEnd};
    Target target;
    bool operator==(const Pause&) const = default;
};
struct ShutDown {
    static constexpr FaultKind kKind{
        .name = "shut_down",
        .meaning = "an orderly shutdown; the process is started again at the end",
        .example = R"(shut_down = "broker-1")",
        .area = FaultArea::kDeath,
        .lasting = Lasting::kUntilEnd};
    Target target;
    bool operator==(const ShutDown&) const = default;
};

struct Cut {
    static constexpr FaultKind kKind{
        .name = "cut",
        .meaning = "no message passes between two sides, or in one direction",
        .example = R"(cut = { from = ["broker-1"], to = ["brokers"], one_way = true })",
        .area = FaultArea::kNetwork,
        .lasting = Lasting::kUntilEnd};
    std::vector<Target> from;
    std::vector<Target> to;
    bool one_way = false;  // Only messages of `from` are lost.
    bool operator==(const Cut&) const = default;
};
struct Partition {
    static constexpr FaultKind kKind{
        .name = "partition",
        .meaning = "no message passes between these groups; hosts in none of them reach all",
        .example = R"(partition = { groups = [["broker-1"], ["broker-2", "broker-3"]] })",
        .area = FaultArea::kNetwork,
        .lasting = Lasting::kUntilEnd};
    std::vector<std::vector<Target>> groups;
    bool operator==(const Partition&) const = default;
};
struct Ring {
    static constexpr FaultKind kKind{
        .name = "ring",
        .meaning = "each host reaches its two neighbours only",
        .example = R"(ring = { nodes = ["broker-1", "broker-2", "broker-3"] })",
        .area = FaultArea::kNetwork,
        .lasting = Lasting::kUntilEnd};
    std::vector<Target> nodes;
    bool operator==(const Ring&) const = default;
};
struct SlowLink {
    static constexpr FaultKind kKind{
        .name = "slow_link",
        .meaning = "messages between two sides take longer, or have less bandwidth",
        .example = R"(slow_link = { from = ["clients"], to = ["brokers"], by = "50ms" })",
        .area = FaultArea::kNetwork,
        .lasting = Lasting::kUntilEnd};
    std::vector<Target> from;
    std::vector<Target> to;
    sim::Duration by = sim::Duration::zero();
    std::int64_t bandwidth_divisor = 1;
    bool operator==(const SlowLink&) const = default;
};
struct Stall {
    static constexpr FaultKind kKind{
        .name = "stall",
        .meaning = "messages between two sides wait until the end",
        .example = R"(stall = { from = ["broker-1"], to = ["controllers"] })",
        .area = FaultArea::kNetwork,
        .lasting = Lasting::kUntilEnd};
    std::vector<Target> from;
    std::vector<Target> to;
    bool operator==(const Stall&) const = default;
};
struct Refuse {
    static constexpr FaultKind kKind{.name = "refuse",
                                     .meaning = "the host refuses new connections",
                                     .example = R"(refuse = "broker-1")",
                                     .area = FaultArea::kNetwork,
                                     .lasting = Lasting::kUntilEnd};
    Target target;
    bool operator==(const Refuse&) const = default;
};
struct Reset {
    static constexpr FaultKind kKind{
        .name = "reset",
        .meaning = "the connections between two sides are reset",
        .example = R"(reset = { from = ["clients"], to = ["brokers"] })",
        .area = FaultArea::kNetwork,
        .lasting = Lasting::kAtOnce};
    std::vector<Target> from;
    std::vector<Target> to;
    bool operator==(const Reset&) const = default;
};
struct Corrupt {
    static constexpr FaultKind kKind{
        .name = "corrupt",
        .meaning = "bits flip in the frames that one side sends to the other",
        .example = R"(corrupt = { from = ["clients"], to = ["brokers"], per_mille = 10 })",
        .area = FaultArea::kNetwork,
        .lasting = Lasting::kUntilEnd};
    std::vector<Target> from;
    std::vector<Target> to;
    std::int32_t per_mille = 10;  // Share of corrupted frames.
    bool operator==(const Corrupt&) const = default;
};

struct Message {
    static constexpr FaultKind kKind{
        .name = "message",
        .meaning = "messages of one kind are dropped, delayed, held or corrupted",
        .example = R"(message = { api = "Produce", side = "response", nth = 1, fate = "drop" })",
        .area = FaultArea::kNetwork,
        .lasting = Lasting::kUntilEnd};
    enum class Side : std::uint8_t { kRequest, kResponse };
    enum class Fate : std::uint8_t { kDrop, kDelay, kHold, kCorrupt };
    std::string api;  // "Produce"
    Side side = Side::kRequest;
    std::vector<Target> from = {};  // Empty: any sender.
    std::vector<Target> to = {};
    std::optional<std::string> transactional_id = std::nullopt;  // In the request.
    std::optional<std::uint64_t> nth = std::nullopt;             // From 1; none: all of them.
    Fate fate = Fate::kDrop;
    sim::Duration by = sim::Duration::zero();  // The delay of Fate::kDelay.
    bool operator==(const Message&) const = default;
};

struct Disk {
    static constexpr FaultKind kKind{
        .name = "disk",
        .meaning = "operations on a disk fail, are slow, or lie",
        .example = R"(disk = { target = "broker-1", operation = "sync", effect = "fails" })",
        .area = FaultArea::kDisk,
        .lasting = Lasting::kUntilEnd};
    Target target;
    sim::DiskFault fault;
    bool operator==(const Disk&) const = default;
};
struct DiskFull {
    static constexpr FaultKind kKind{.name = "disk_full",
                                     .meaning = "every write that takes space fails",
                                     .example = R"(disk_full = "broker-1")",
                                     .area = FaultArea::kDisk,
                                     .lasting = Lasting::kUntilEnd};
    Target target;
    bool operator==(const DiskFull&) const = default;
};
struct RotLog {
    static constexpr FaultKind kKind{
        .name = "rot_log",
        .meaning = "one bit flips at the end of a partition's log",
        .example = R"(rot_log = { target = "broker-1", partition = "orders-0" })",
        .area = FaultArea::kDisk,
        .lasting = Lasting::kAtOnce};
    Target target;
    std::string partition;  // "orders-0"
    bool operator==(const RotLog&) const = default;
};
struct ClockJump {
    static constexpr FaultKind kKind{
        .name = "clock_jump",
        .meaning = "the wall clock is set forward, or back",
        .example = R"(clock_jump = { target = "broker-1", by = "-5s" })",
        .area = FaultArea::kClock,
        .lasting = Lasting::kAtOnce};
    Target target;
    sim::Duration by = sim::Duration::zero();
    bool operator==(const ClockJump&) const = default;
};
struct ClockDrift {
    static constexpr FaultKind kKind{
        .name = "clock_drift",
        .meaning = "the wall clock runs too fast, or too slow",
        .example = R"(clock_drift = { target = "broker-1", ppm = 200 })",
        .area = FaultArea::kClock,
        .lasting = Lasting::kUntilEnd};
    Target target;
    std::int64_t parts_per_million = 0;
    bool operator==(const ClockDrift&) const = default;
};

struct Reassign {
    static constexpr FaultKind kKind{
        .name = "reassign",
        .meaning = "the operator moves a partition to other brokers",
        .example = R"(reassign = { partition = "orders-0", replicas = [2, 3, 4] })",
        .area = FaultArea::kOperator,
        .lasting = Lasting::kAtOnce};
    std::string partition;
    std::vector<std::int32_t> replicas;
    bool operator==(const Reassign&) const = default;
};
struct ElectLeader {
    static constexpr FaultKind kKind{
        .name = "elect_leader",
        .meaning = "the operator asks for an election",
        .example = R"(elect_leader = { partition = "orders-0", unclean = true })",
        .area = FaultArea::kOperator,
        .lasting = Lasting::kAtOnce};
    std::string partition;
    bool unclean = false;
    bool operator==(const ElectLeader&) const = default;
};
struct CreateTopic {
    static constexpr FaultKind kKind{
        .name = "create_topic",
        .meaning = "the operator creates a topic, with the keys of a [[topic]]",
        .example = R"(create_topic = { name = "orders", partitions = 3 })",
        .area = FaultArea::kOperator,
        .lasting = Lasting::kAtOnce};
    TopicPlan topic;
    bool operator==(const CreateTopic&) const = default;
};
struct DeleteTopic {
    static constexpr FaultKind kKind{.name = "delete_topic",
                                     .meaning = "the operator deletes a topic with its records",
                                     .example = R"(delete_topic = "orders")",
                                     .area = FaultArea::kOperator,
                                     .lasting = Lasting::kAtOnce};
    std::string topic;
    bool operator==(const DeleteTopic&) const = default;
};
struct AddPartitions {
    static constexpr FaultKind kKind{
        .name = "add_partitions",
        .meaning = "the operator adds partitions to a topic, until it has so many",
        .example = R"(add_partitions = { topic = "orders", count = 6 })",
        .area = FaultArea::kOperator,
        .lasting = Lasting::kAtOnce};
    std::string topic;
    std::int32_t count = 1;
    bool operator==(const AddPartitions&) const = default;
};
struct AlterTopic {
    static constexpr FaultKind kKind{
        .name = "alter_topic",
        .meaning = "the operator changes keys of a topic, and changes them back at the end",
        .example = R"(alter_topic = { topic = "orders", config = { "min.insync.replicas" = 1 } })",
        .area = FaultArea::kOperator,
        .lasting = Lasting::kUntilEnd};
    std::string topic;
    model::config::Settings config;
    bool operator==(const AlterTopic&) const = default;
};
struct AlterBrokers {
    static constexpr FaultKind kKind{
        .name = "alter_brokers",
        .meaning = "the operator sets dynamic keys of brokers, and removes them at the end",
        .example =
            R"(alter_brokers = { config = { "leader.replication.throttled.rate" = 100000 } })",
        .area = FaultArea::kOperator,
        .lasting = Lasting::kUntilEnd};
    std::optional<std::int32_t> broker = std::nullopt;  // None: the cluster-wide default.
    model::config::Settings config = {};
    bool operator==(const AlterBrokers&) const = default;
};
struct DeleteRecords {
    static constexpr FaultKind kKind{
        .name = "delete_records",
        .meaning = "the operator deletes the first records of a partition",
        .example = R"(delete_records = { partition = "orders-0", before = 40 })",
        .area = FaultArea::kOperator,
        .lasting = Lasting::kAtOnce};
    std::string partition;
    std::int64_t before = -1;  // -1: the high watermark.
    bool operator==(const DeleteRecords&) const = default;
};

struct SlowProcessing {
    static constexpr FaultKind kKind{
        .name = "slow_processing",
        .meaning = "the application of a group's member takes longer for each record",
        .example = "slow_processing = { target = \"member(billing, 0)\", by = \"10s\" }",
        .area = FaultArea::kPause,
        .lasting = Lasting::kUntilEnd};
    Target target;
    sim::Duration by = sim::Duration::zero();
    bool operator==(const SlowProcessing&) const = default;
};
struct ReadOffsets {
    static constexpr FaultKind kKind{
        .name = "read_offsets",
        .meaning = "the operator reads the committed offsets of a group, again and again",
        .example = R"(read_offsets = { group = "billing", every = "100ms" })",
        .area = FaultArea::kOperator,
        .lasting = Lasting::kUntilEnd};
    std::string group;
    sim::Duration every = sim::Duration::seconds(1);
    /// True if the coordinator must not answer while transactions with offsets are open.
    bool require_stable = false;
    bool operator==(const ReadOffsets&) const = default;
};

}  // namespace fault

using FaultAction =
    std::variant<fault::Crash, fault::PowerLoss, fault::Wipe, fault::Pause, fault::ShutDown,
                 fault::Cut, fault::Partition, fault::Ring, fault::SlowLink, fault::Stall,
                 fault::Refuse, fault::Reset, fault::Corrupt, fault::Message, fault::Disk,
                 fault::DiskFull, fault::RotLog, fault::ClockJump, fault::ClockDrift,
                 fault::Reassign, fault::ElectLeader, fault::CreateTopic, fault::DeleteTopic,
                 fault::AddPartitions, fault::AlterTopic, fault::AlterBrokers, fault::DeleteRecords,
                 fault::SlowProcessing, fault::ReadOffsets>;

/// Returns the kinds in the order of the variant.
std::span<const FaultKind> fault_kinds();
const FaultKind& kind_of(const FaultAction& action);
/// Returns the name in scenario files: "crash", "power_loss" ...
inline std::string_view name_of(const FaultAction& action) {
    return kind_of(action).name;
}

}  // namespace assize::scenarios
