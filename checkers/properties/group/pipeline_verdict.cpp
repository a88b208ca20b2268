#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <string>
#include <vector>

#include "checkers/core/checker_assert.h"
#include "checkers/core/witness.h"
#include "checkers/properties/group/delivery.h"
#include "checkers/properties/group/describe_incident.h"
#include "checkers/properties/ledger_property.h"
#include "checkers/state/transaction_outcomes.h"

namespace assize::checkers {

namespace {

using PipelinePart = GroupDelivery::Part;

void count_inputs(Findings& findings, const PipelinePart& part) {
    findings.exposure["inputs_processed_once"] += part.repeats.records - part.repeats.repeated;
    findings.exposure["inputs_repeated"] += part.repeats.repeated;
    findings.exposure["inputs_lost"] += part.skips.skipped;
    findings.exposure["inputs_behind"] += part.skips.behind;
    findings.exposure["wrong_folds"] += part.wrong_folds.count;
}

/// Describes an input that has two committed results or no committed result.
void describe_input(PropertyVerdict& verdict, const state::Ledger& ledger,
                    const Incident& incident) {
    tell(verdict, ledger, incident);
    const std::string& group = ledger.group_name(incident.group);
    const std::string& partition = ledger.partition_name(incident.partition);
    const std::string input = fmt::format("{}@{}", partition, incident.first);
    const bool is_repeated = incident.anomaly == GroupAnomaly::kRepeated;
    verdict.summary = fmt::format("pipeline {} has {} committed result for offset {} of {}", group,
                                  is_repeated ? "more than one" : "no", incident.first, partition);
    verdict.expected = fmt::format("one committed result of {}", input);
    if (incident.transaction == state::kNoNumber) return;
    const state::Transaction& transaction = ledger.transactions().all()[incident.transaction];
    verdict.subjects.push_back({"transaction", ledger.word(transaction.id),
                                transaction.producer_epoch, transaction.producer_epoch + 1});
}

void describe_fold(PropertyVerdict& verdict, const state::Ledger& ledger,
                   const PipelinePart& part) {
    const WrongFolds::Case& found = *part.wrong_folds.first;
    verdict.group = part.group;
    verdict.summary = fmt::format(
        "the result for offset {} of {} in pipeline {} does not follow from the inputs before it",
        found.offset, part.partition, part.group);
    verdict.expected = fmt::format("count and fold {}", found.expected);
    verdict.observed = fmt::format("{} in record {}", found.observed, ledger.name_of(found.result));
    verdict.witness = {{ledger.sends().at(found.input).invoked, "the input is sent"},
                       {found.event, "violated here"}};
    keep_few(verdict.witness);
    verdict.subjects = {{"records", part.partition, found.offset, found.offset + 1},
                        {"send", ledger.sends().producer_name(found.result.producer),
                         found.result.number, std::int64_t{found.result.number} + 1}};
}

Violation wrong_result_of(const PipelinePart& part, const state::Ledger& ledger) {
    const WrongFolds::Case& wrong = *part.wrong_folds.first;
    return {.anomaly = Anomaly::kWrongResult,
            .scope = {.partition = part.partition,
                      .offsets = Range::of(wrong.offset),
                      .client = producer_of(ledger, wrong.result),
                      .group = part.group},
            .at = wrong.event,
            .describe = [&](PropertyVerdict& verdict) { describe_fold(verdict, ledger, part); },
            .cases = part.wrong_folds.count};
}

}  // namespace

void check_pipelines(Findings& findings, const GroupDelivery& delivery, const RunState& run) {
    const state::Ledger& ledger = run.ledger();
    std::vector<Violation> wrong_results;
    for (const PipelinePart& part : delivery.parts(run)) {
        if (!part.pipeline) continue;
        count_inputs(findings, part);
        CHECKER_ASSERT(part.wrong_folds.first.has_value() == (part.wrong_folds.count > 0),
                       "wrong results have a first case");
        findings.was_tested = findings.was_tested || part.repeats.records > 0;
        for (const auto* incidents : {&part.repeats.incidents, &part.skips.incidents}) {
            for (const Incident& each : *incidents) {
                findings.violations.push_back(violation_of(each, run));
                findings.violations.back().describe = [&](PropertyVerdict& verdict) {
                    describe_input(verdict, ledger, each);
                };
            }
        }
        // Each output record contains a hash of its inputs (the fold). A repeated or skipped input
        // also makes this hash wrong, so we do not report the wrong hash separately in that case.
        const bool has_incident = !part.repeats.incidents.empty() || !part.skips.incidents.empty();
        if (part.wrong_folds.first && !has_incident)
            wrong_results.push_back(wrong_result_of(part, ledger));
        if (part.is_stalled() && run.tries_to_read(part.group, part.partition)) {
            findings.stalls.push_back(stall_of(part, run));
        }
    }
    std::ranges::move(wrong_results, std::back_inserter(findings.violations));
}

std::vector<PipelineSummary> summaries_of_pipelines(const GroupDelivery& delivery,
                                                    const RunState& run,
                                                    const IsIncidentGuaranteed& guaranteed_for) {
    const state::Ledger& ledger = run.ledger();
    std::vector<PipelineSummary> summaries;
    if (run.setup().pipelines.empty()) return summaries;
    const std::vector<TransactionTally> tallies = tally_transactions(ledger);
    for (const PipelineSetup& pipeline : run.setup().pipelines) {
        PipelineSummary& summary = summaries.emplace_back(
            PipelineSummary{.group = pipeline.group, .output = pipeline.output});
        std::vector<const Incident*> incidents;
        for (const PipelinePart& part : delivery.parts(run)) {
            if (part.group != pipeline.group) continue;
            summary.processed_once += part.repeats.records - part.repeats.repeated;
            summary.repeated += part.repeats.repeated;
            summary.lost += part.skips.skipped;
            summary.behind += part.skips.behind;
            summary.wrong_folds += part.wrong_folds.count;
            for (const Incident& each : part.repeats.incidents) incidents.push_back(&each);
            for (const Incident& each : part.skips.incidents) incidents.push_back(&each);
        }
        summary.backlog = delivery.backlog_of(pipeline.group, run);
        summary.causes = causes_of(incidents, ledger, guaranteed_for);
        for (std::size_t i = 0; i < tallies.size(); ++i) {
            const auto name = ledger.transactions().producer_name(ledger.transactions().all()[i]);
            if (!sim::contains(pipeline.workers, name)) continue;
            summary.committed += tallies[i].is_committed() ? 1 : 0;
            summary.aborted += tallies[i].is_aborted() ? 1 : 0;
        }
    }
    return summaries;
}

}  // namespace assize::checkers
