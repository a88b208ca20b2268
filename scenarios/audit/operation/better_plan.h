#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "scenarios/audit/operation/steps.h"

namespace assize::scenarios::audit {

/// An order of restarts in which every partition stays writable, and the quorum keeps its majority.
struct RestartOrder {
    /// The nodes of one round share no partition, and at most one of them is a voter.
    std::vector<BrokerIds> rounds = {};
    /// The nodes that cannot restart even alone, each with its most serious risk.
    std::vector<std::pair<std::int32_t, Risk>> blocked = {};
};

/// Orders the nodes that the operation restarts. There are no rounds while `answer` has a question.
RestartOrder restart_order_of(const Operation& operation, const Steps& answer);

struct CorrectedMoves {
    std::vector<Operation::Move> moves;
    std::int64_t changed = 0;  // The number of moves that were changed or added.
    std::int64_t undone = 0;   // The number of changed moves that keep the present replicas.
};

/// Changes the moves that have risks, and adds a move for each partition that stays on a removed
/// broker. Keeps as many of the planned replicas as possible. The kinds in `accepted` are left as
/// they are. Returns std::nullopt if no move can be improved.
std::optional<CorrectedMoves> corrected_moves(const Operation& operation, const Steps& answer,
                                              const ClusterState& before,
                                              const std::set<Risk::Kind>& accepted);

}  // namespace assize::scenarios::audit
