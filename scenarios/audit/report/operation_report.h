#pragma once

#include <nlohmann/json_fwd.hpp>

#include <cstdint>
#include <string>
#include <vector>

#include "reports/document/document.h"
#include "scenarios/audit/report/audit_words.h"

/// The parts of an audit's reports that describe the state of the cluster and the operation.
/// Requires: AuditResult::operation is set, unless a function says otherwise.
namespace assize::scenarios::audit::wording {

/// Returns a name such as "now", "reassign" or "restart 3,4".
std::string step_name(const OperationStep& step);
/// Returns a clause that explains a risk, such as "its replicas 1,4,7 are all in rack a".
std::string risk_reason(const Risk& risk, const OperationStep& step, const ClusterState& state);
/// Returns a sentence such as "2 partitions go offline, and 1 ends in one rack", which counts the
/// exact risks that --allow does not accept. It is empty without such risks or without a state.
std::string exact_risks_sentence(const AuditResult& result);
/// Returns the result line of an operation for which no risk was found.
std::string safe_operation_sentence(const AuditResult& result);
/// Returns a text such as "12 brokers in 3 racks, 3 voters, 3,000 partitions".
std::string state_text(const ClusterState& state);
/// Returns a text such as "750 partitions like orders-3, with 3 replicas of which 1 restarts".
std::string group_text(const AuditedOperation& operation, const PlacementGroup& group);
/// Returns a warning for each known bug whose conditions the operation meets.
std::vector<std::string> bug_warnings(const AuditedOperation& operation);
/// Returns a size such as "1.5 GB".
std::string size_text(std::int64_t bytes);

/// A partition that one more fault harms during a step.
struct SimulatedRisk {
    std::uint32_t partition;
    CellPosition example;
};
/// Returns the simulated risks of each step.
std::vector<std::vector<SimulatedRisk>> simulated_risks(const AuditResult& result);

/// Adds the table of the exact risks, if there are any.
void add_exact_risks(reports::Document& document, const AuditResult& result);
/// Adds the steps, the bytes, the better plan, the known bugs and the groups of the simulation.
/// `picture` is the address of operation_svg(), or is empty.
void add_operation(reports::Document& document, const AuditResult& result,
                   const std::string& picture);

/// Draws the brokers by rack against the steps, with the partitions at risk in each cell.
std::string operation_svg(const AuditResult& result);

/// Adds the members "operation", "restart_order", "corrected" and "warnings" of audit.json.
void add_operation_json(nlohmann::ordered_json& json, const AuditResult& result);

}  // namespace assize::scenarios::audit::wording
