#pragma once

// Actions on consumer groups.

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
        .lasting = Lasting::kUntilEnd};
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
        .lasting = Lasting::kUntilEnd};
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

using GroupFault = std::variant<SlowProcessing, ReadOffsets>;

}  // namespace assize::scenarios::fault
