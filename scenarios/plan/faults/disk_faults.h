#pragma once

// Faults of disks and of stored data.

#include <string>
#include <variant>

#include "scenarios/plan/faults/keys.h"
#include "sim/disk/fault.h"

namespace assize::scenarios::fault {

struct Disk {
    static constexpr FaultKind kKind{
        .name = "disk",
        .meaning = "operations on a disk fail, are slow, or lie",
        .example = R"(disk = { target = "broker-1", operation = "sync", effect = "fails" })",
        .area = FaultArea::kDisk,
        .lasting = Lasting::kUntilEnd,
        .noun = "a fault of the disk of {}",
        .recovery = Recovery::kEndless,
        .silences = Silences::kNo,
        .on_kafka = on_kafka::kOnlyInVirtualTime};
    Target target;
    sim::DiskFault fault;
    /// Declares only the target. The keys for `fault` depend on each other, so DiskTable in
    /// scenarios/plan/format/action_tables.cpp defines them.
    static void keys(auto add) {
        add(Key<&Disk::target, as::Target>{"target", "the node with that disk", kRequired});
    }
    bool operator==(const Disk&) const = default;
};

struct DiskFull {
    static constexpr FaultKind kKind{.name = "disk_full",
                                     .meaning = "every write that takes space fails",
                                     .example = R"(disk_full = "broker-1")",
                                     .area = FaultArea::kDisk,
                                     .lasting = Lasting::kUntilEnd,
                                     .noun = "a fault of the disk of {}",
                                     .recovery = Recovery::kEndless,
                                     .silences = Silences::kNo,
                                     .on_kafka = on_kafka::kOnlyInVirtualTime};
    Target target;
    static void keys(auto add) {
        add(Key<&DiskFull::target, as::Target>{"target", "the node with the full disk", kRequired});
    }
    bool operator==(const DiskFull&) const = default;
};

struct RotLog {
    static constexpr FaultKind kKind{
        .name = "rot_log",
        .meaning = "one bit flips at the end of a partition's log",
        .example = R"(rot_log = { target = "broker-1", partition = "orders-0" })",
        .area = FaultArea::kDisk,
        .lasting = Lasting::kAtOnce,
        .noun = "a fault of the disk of {}",
        .recovery = Recovery::kEndless,
        .silences = Silences::kNo,
        .on_kafka = on_kafka::kNoCorruption};
    Target target;
    std::string partition;  // For example "orders-0".
    static void keys(auto add) {
        add(Key<&RotLog::target, as::Target>{"target", "the broker with the replica", kRequired});
        add(Key<&RotLog::partition, as::PartitionName>{"partition", "a partition such as orders-0",
                                                       kRequired});
    }
    bool operator==(const RotLog&) const = default;
};

using DiskFault = std::variant<Disk, DiskFull, RotLog>;

}  // namespace assize::scenarios::fault
