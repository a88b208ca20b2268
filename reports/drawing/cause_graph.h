#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "checkers/verdict.h"
#include "reports/trace/event_log.h"

namespace assize::reports {

/// The happens-before graph of a witness (the events that show how a violation happened). An event
/// happens before the later events of its process, and before the events that name it as a cause. A
/// send happens before its receive, and a fault happens before its effects.
/// Invariant: a path leads from node A to node B if and only if A happens before B, possibly
/// through events that have no node. No parent edge is implied by the other edges.
struct CauseGraph {
    static constexpr std::size_t kMaxNodes = 40;

    enum class Kind : std::uint8_t { kFault, kMessage, kDecision, kViolation };
    /// A labelled arrow from a fault to its effect.
    struct Cause {
        std::size_t fault;      // The index of the fault's node, which is an earlier node.
        std::string_view verb;  // The label: "drops", "causes" or "is needed for".
    };
    struct Node {
        sim::EventId event;
        Kind kind;
        bool in_witness;
        std::vector<std::string> label;         // The paragraphs of the node's label.
        std::vector<std::size_t> parents = {};  // The earlier nodes that have an edge to this node.
        /// Labelled arrows from faults. These faults are not also listed in `parents`.
        std::vector<Cause> causes = {};
    };

    std::string title = {};
    std::vector<Node> nodes = {};  // Sorted by time.
    /// The number of events that were left out of the graph because it has too many nodes.
    std::size_t omitted = 0;
};

/// Returns the graph for the main violated guarantee of the verdict. Returns std::nullopt if no
/// guarantee is violated, or if the log contains no event of the witness.
///
/// `needed_faults` lists the faults that are necessary for the violation (see RunSummary). A needed
/// fault always gets a node if it starts before the violation. Every fault in the graph has an
/// arrow. If a needed fault has no known effect, the arrow points to the violation.
std::optional<CauseGraph> make_cause_graph(
    const EventLog& log, const checkers::Verdict& verdict,
    const std::optional<std::vector<std::int64_t>>& needed_faults = std::nullopt);

/// Returns the graph and its legend in DOT format, without positions. Each node links to its event
/// in the report at the URL `report`. If `report` is empty, the links point to the page that
/// contains the picture.
std::string to_dot(const CauseGraph& graph, const std::string& report);

}  // namespace assize::reports
