#include "scenarios/audit/operation_command.h"

#include <fmt/format.h>

#include "scenarios/audit/cluster/step_rows.h"
#include "scenarios/audit/report/audit_words.h"
#include "scenarios/audit/report/operation_report.h"
#include "scenarios/run/output.h"
#include "sim/native/os/input_file.h"
#include "sim/running_hash.h"

namespace assize::scenarios::audit {

sim::Result<void, std::string> check_operation_options(const AuditSettings& settings) {
    const OperationOptions& operation = settings.operation;
    if (const auto racks = parse_racks(settings.racks); !racks)
        return sim::Failure("--racks: " + racks.error());
    if (!operation.throttle.empty() && !parse_throttle(operation.throttle))
        return sim::Failure("--throttle: expected a rate such as 50MB/s, found " +
                            operation.throttle);
    if (operation.has_steps() && (!settings.emit_scenario.empty() || settings.runs == "0")) {
        return sim::Failure<std::string>(
            "an operation cannot be used with --emit-scenario or --runs 0; for only the exact "
            "answer, use "
            "--allow one-more-fault");
    }
    return {};
}

sim::Result<SmallCluster, std::vector<FileError>> cluster_to_audit(Deployment& deployment,
                                                                   const AuditSettings& settings) {
    ClusterState state = take_cluster_state(deployment);
    Operation planned = TRY(read_operation(settings.operation, settings.brokers, state));
    if (state.partitions.empty()) return small_cluster_of(deployment);
    auto operation = std::make_shared<AuditedOperation>(std::move(state), std::move(planned));
    if (operation->has_steps()) {
        deployment = deployment_for(*operation, std::move(deployment));
        return small_cluster_for(std::move(operation), deployment);
    }
    SmallCluster cluster = TRY(small_cluster_of(deployment));
    cluster.operation = std::move(operation);
    return cluster;
}

void print_exact_answer(const AuditResult& before, const std::string& page) {
    const std::string risks = wording::exact_risks_sentence(before);
    reports::Document document(reports::Tone::kUnsure, "The exact answer",
                               risks.empty() ? wording::safe_operation_sentence(before) : risks);
    wording::add_exact_risks(document, before);
    fmt::print(stderr, "{}The details are in {}. The runs with one more fault follow.\n\n",
               reports::to_text(document), page);
}

sim::Result<void, std::string> add_correction(AuditResult& result, Deployment deployment,
                                              SmallCluster cluster, AuditOptions options) {
    const AuditedOperation& given = *result.operation;
    std::set<Risk::Kind> accepted;
    for (std::size_t i = 0; i < Risk::kNames.size(); ++i) {
        const auto kind = static_cast<Risk::Kind>(i);
        if (result.policy.allows(kind)) accepted.insert(kind);
    }
    auto corrected = corrected_moves(given.operation, given.answer, given.before, accepted);
    if (!corrected) return {};
    // The name follows from the content, so no audit replaces a file that somebody wants to
    // execute.
    const std::string json = reassignment_json(corrected->moves, given.before);
    const std::filesystem::path path =
        options.folder / fmt::format("corrected-{:08x}.json", sim::hash_with_seed(json, 0) >> 32U);
    if (os::read_whole_file(path) != json) TRY(write_output(path, OutputKind::kResult, json));
    Operation better = given.operation;
    better.moves = std::move(corrected->moves);
    cluster.operation = std::make_shared<AuditedOperation>(given.before, std::move(better));
    deployment.questions.merge(std::set(cluster.operation->answer.questions));
    options.writes_examples = false;
    if (options.budget_seconds) {
        const std::int64_t used = options.clock.elapsed_ns() / 1'000'000'000;
        options.budget_seconds = std::max<std::int64_t>(*options.budget_seconds - used, 1);
        options.clock = {};
    }
    const auto conclusion = wording::conclusion_of(TRY(run_audit(deployment, cluster, options)));
    const bool is_open = conclusion.code == ExitCode::kUndecided;
    result.correction = {path, corrected->changed, corrected->undone, conclusion.label,
                         conclusion.sentence + (is_open ? ". " + conclusion.detail : ".")};
    return {};
}

}  // namespace assize::scenarios::audit
