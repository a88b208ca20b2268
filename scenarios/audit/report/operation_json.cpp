// The members of audit.json that docs/reference/audit.md describes.

#include <nlohmann/json.hpp>

#include "scenarios/audit/report/operation_report.h"
#include "sim/containers.h"

namespace assize::scenarios::audit::wording {

namespace {

nlohmann::ordered_json json_of_step(const AuditResult& result, const OperationStep& step,
                                    const std::vector<SimulatedRisk>& simulated) {
    using Json = nlohmann::ordered_json;
    const ClusterState& state = result.operation->before;
    Json risks = Json::array(), brokers = Json::array();
    for (const Risk& risk : step.risks) {
        Json& json = risks.emplace_back();
        json["kind"] = risk.name();
        json["partition"] = risk.partition ? Json(state.name_of(*risk.partition)) : Json();
        if (result.policy.allows(risk.kind)) json["allowed"] = true;
    }
    for (const auto& [partition, example] : simulated) {
        Json& json = risks.emplace_back();
        json["kind"] = Risk::kNames.back();
        json["partition"] = state.name_of(partition);
        if (!example.cell().plan.empty()) json["plan"] = example.cell().plan;
        if (!example.cell().timeline.empty()) json["timeline"] = example.cell().timeline;
    }
    const bool knows_sizes = step.unknown_sizes == 0;
    for (const auto& [id, bytes] : step.traffic) {
        if (knows_sizes)
            brokers.push_back({{"id", id}, {"sent", bytes.sent}, {"received", bytes.received}});
    }
    Json json{{"step", step_name(step)},
              {"bytes", knows_sizes ? Json(step.bytes()) : Json()},
              {"seconds", step.seconds ? Json(*step.seconds) : Json()},
              {"brokers", std::move(brokers)}};
    json["risks"] = std::move(risks);
    return json;
}

}  // namespace

void add_operation_json(nlohmann::ordered_json& json, const AuditResult& result) {
    const AuditedOperation& operation = *result.operation;
    json["restart_order"] = operation.order.rounds;
    json["cannot_restart"] = sim::collect<std::int32_t>(
        operation.order.blocked, [](const auto& each) { return each.first; });
    json["corrected"] = nullptr;
    if (const auto& each = result.correction) {
        json["corrected"] = {
            {"path", each->path}, {"changed", each->changed}, {"label", each->label}};
    }
    json["warnings"] = bug_warnings(operation);
    nlohmann::ordered_json& steps = json["operation"];
    const auto simulated = simulated_risks(result);
    for (std::size_t index = 0; index < simulated.size(); ++index)
        steps.push_back(json_of_step(result, operation.answer.steps[index], simulated[index]));
}

}  // namespace assize::scenarios::audit::wording
