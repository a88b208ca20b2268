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

/// The happens-before graph of a witness. The relation consists of the order of each process, send
/// before receive, the causes that events state, and a fault before its effects.
/// Invariant: a path leads from one node to another if and only if the first happens before the
/// second, also through events that are no nodes; no edge from a parent is implied by the others.
struct CauseGraph {
    static constexpr std::size_t kNodesMost = 40;

    enum class Kind : std::uint8_t { kFault, kMessage, kDecision, kViolation };
    /// A labelled arrow from a fault to its effect.
    struct Cause {
        std::size_t fault;      // An earlier node.
        std::string_view verb;  // "drops", "causes", "is needed for"
    };
    struct Node {
        sim::EventId event;
        Kind kind;
        bool in_witness;
        std::vector<std::string> label;         // Paragraphs.
        std::vector<std::size_t> parents = {};  // Earlier nodes with an edge to this one.
        std::vector<Cause> causes = {};         // These faults are not among the parents.
    };

    std::string title = {};
    std::vector<Node> nodes = {};  // In order of time.
    std::size_t omitted = 0;       // Faults, messages and decisions that have no node.
};

/// Returns the graph for the violated property that leads the verdict; none if there is no such
/// property, or the log has no event of its witness. Every fault in the graph has an arrow.
/// `needed_faults` is RunSummary::needed_faults. A needed fault that starts before the violation is
/// always a node; if none of its effects is known, its arrow leads to the violation.
std::optional<CauseGraph> make_cause_graph(
    const EventLog& log, const checkers::Verdict& verdict,
    const std::optional<std::vector<std::int64_t>>& needed_faults = std::nullopt);

/// Returns the graph and its legend as DOT without positions. Nodes link to their events in
/// `report`, a URL; an empty one is the page that contains the picture.
std::string to_dot(const CauseGraph& graph, const std::string& report);

}  // namespace assize::reports
