#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "scenarios/audit/operation/cluster_state.h"
#include "scenarios/plan/format/file_error.h"
#include "sim/result.h"

namespace assize::scenarios::audit {

/// A planned change of a cluster. Its steps run in the order of the members.
struct Operation {
    struct Move {
        std::uint32_t partition;  // An index in ClusterState::partitions.
        BrokerIds replicas;
        std::vector<std::string> log_dirs = {};  // One for each replica, or empty for "any".
        bool operator==(const Move&) const = default;
    };
    std::vector<Move> moves = {};
    std::optional<std::int64_t> throttle = std::nullopt;  // In bytes per second.
    BrokerIds removed = {};
    std::vector<BrokerIds> restarts = {};  // The nodes of one entry restart together.
};

/// The options of an operation, as the user wrote them.
struct OperationOptions {
    std::string reassign = {};
    std::string throttle = {};
    std::string remove = {};
    std::vector<std::string> restarts = {};

    bool has_steps() const { return !reassign.empty() || !remove.empty() || !restarts.empty(); }
};

/// Parses the value of --racks, such as "1:a,2:b". A broker with an empty name has no rack.
sim::Result<ReportedState, std::string> parse_racks(std::string_view text);
/// Parses the value of --throttle, which is a rate such as "50MB/s", or bytes per second.
std::optional<std::int64_t> parse_throttle(std::string_view text);

/// Reads an operation. While `state` has fewer than `stated_brokers` brokers, an unknown broker in
/// the reassignment is added to it.
/// Fails: An option or the file is invalid, or names a node or a partition that `state` does not
/// have.
/// Requires: The throttle is empty or valid.
sim::Result<Operation, std::vector<FileError>> read_operation(
    const OperationOptions& options, std::optional<std::int32_t> stated_brokers,
    ClusterState& state);

/// Returns the moves as the input of kafka-reassign-partitions.
std::string reassignment_json(const std::vector<Operation::Move>& moves, const ClusterState& state);

}  // namespace assize::scenarios::audit
