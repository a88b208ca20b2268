#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "checkers/properties/group/delivery.h"
#include "checkers/properties/group/describe_incident.h"
#include "checkers/properties/group/pipeline_causes.h"
#include "checkers/properties/ledger_property.h"
#include "checkers/state/transaction_outcomes.h"

namespace assize::checkers {

namespace {

using PipelinePart = GroupDelivery::Part;

void count_inputs(PropertyVerdict& verdict, const PipelinePart& part) {
    verdict.exposure["inputs_processed_once"] += part.repeats.records - part.repeats.repeated;
    verdict.exposure["inputs_repeated"] += part.repeats.repeated;
    verdict.exposure["inputs_lost"] += part.skips.skipped;
    verdict.exposure["inputs_behind"] += part.skips.behind;
    verdict.exposure["wrong_folds"] += part.wrong_folds.count;
}

/// Describes an input with two committed results or none.
void describe_input(PropertyVerdict& verdict, const ledger::Ledger& ledger,
                    const Incident& incident) {
    tell(verdict, ledger, incident);
    const std::string& group = ledger.group_name(incident.group);
    const std::string& partition = ledger.partition_name(incident.partition);
    const std::string input = fmt::format("{}@{}", partition, incident.first);
    const bool is_repeated = incident.anomaly == GroupAnomaly::kRepeated;
    verdict.summary = fmt::format("pipeline {} has {} committed result of {}", group,
                                  is_repeated ? "more than one" : "no", input);
    verdict.expected = fmt::format("one committed result of {}", input);
    if (incident.transaction == ledger::kNoNumber) return;
    const ledger::Transaction& transaction = ledger.transactions().all()[incident.transaction];
    verdict.subjects.push_back({"transaction", ledger.word(transaction.id),
                                transaction.producer_epoch, transaction.producer_epoch + 1});
}

void describe_fold(PropertyVerdict& verdict, const ledger::Ledger& ledger,
                   const PipelinePart& part) {
    const WrongFolds::Case& found = *part.wrong_folds.first;
    verdict.group = part.group;
    verdict.summary =
        fmt::format("the result of {}@{} in pipeline {} does not follow from the inputs before it",
                    part.partition, found.offset, part.group);
    verdict.expected = fmt::format("count and fold {}", found.expected);
    verdict.observed = fmt::format("{} in record {}", found.observed, ledger.name_of(found.result));
    verdict.witness = {{ledger.sends().at(found.input).invoked, "the input is sent"},
                       {found.event, "violated here"}};
    verdict.subjects = {{"records", part.partition, found.offset, found.offset + 1},
                        {"send", ledger.sends().producer_name(found.result.producer),
                         found.result.number, std::int64_t{found.result.number} + 1}};
}

/// Returns the first transformation of the worker since it got the partition of a wrong result.
sim::EventId first_after_restore(const ledger::Ledger& ledger, const WrongFolds::Case& wrong) {
    for (const ledger::ReadSpan& read_span : ledger.read_spans().all()) {
        const auto& all = read_span.transformed;
        if (std::ranges::binary_search(all, wrong.event, {}, &ledger::Transformation::event)) {
            return all.front().event;
        }
    }
    return wrong.event;
}

/// The first input of a pipeline that has not one committed result, or the first wrong fold.
struct PipelineCase {
    const PipelinePart* part;
    const Incident* incident;  // Null: the fold is wrong.
};

Cases<PipelineCase> find_cases(const std::vector<PipelinePart>& parts, const ledger::Ledger& ledger,
                               const Contract& contract) {
    Cases<PipelineCase> cases;
    for (const PipelinePart& part : parts) {
        if (!part.pipeline) continue;
        for (const Incident& each : part.repeats.incidents)
            cases.add(each.guarantee, {&part, &each});
        for (const Incident& each : part.skips.incidents) cases.add(each.guarantee, {&part, &each});
    }
    if (cases.first() && cases.guarantee().promise == Promise::kPromised) return cases;
    for (const PipelinePart& part : parts) {
        // A wrong fold follows from an incident in its own partition.
        const bool has_incident = !part.repeats.incidents.empty() || !part.skips.incidents.empty();
        if (!part.wrong_folds.first || has_incident) continue;
        Guarantee guarantee = guarantee_of_pipeline(contract, *part.pipeline, part.partition);
        const auto result = part.wrong_folds.first->result;
        const std::string& worker = ledger.sends().producer_name(result.producer);
        const sim::EventId sent = first_after_restore(ledger, *part.wrong_folds.first);
        if (auto why = contract.excuse_for_stale_state(worker, *part.pipeline, sent)) {
            guarantee = {.promise = Promise::kNone, .reason = std::move(*why)};
        }
        cases.add(guarantee, {&part, nullptr});
    }
    return cases;
}

/// Gives the reason of the first pipeline that is promised exactly once, or else of any.
void take_promise_of_pipelines(PropertyVerdict& verdict, const RunConfig& setup) {
    std::optional<Guarantee> found;
    for (const PipelineSetup& pipeline : setup.pipelines) {
        Guarantee guarantee = guarantee_for_pipeline(setup, pipeline);
        if (found && guarantee.promise == Promise::kNone) continue;
        found = std::move(guarantee);
        if (found->promise == Promise::kPromised) break;
    }
    verdict.promise = found->promise;
    verdict.reason = std::move(found->reason);
}

bool has_running_worker(const PipelineSetup& pipeline, const Contract& contract) {
    return std::ranges::any_of(pipeline.workers, [&](const std::string& worker) {
        return contract.processes().is_running(worker);
    });
}

void note_behind(PropertyVerdict& verdict, const std::vector<PipelinePart>& parts,
                 const Contract& contract) {
    const auto behind = std::ranges::find_if(parts, [&](const PipelinePart& part) {
        return part.pipeline && part.skips.behind > 0 &&
               has_running_worker(*part.pipeline, contract);
    });
    if (behind == parts.end() || verdict.promise == Promise::kNone) return;
    verdict.status = Status::kUndecided;
    verdict.cases = verdict.exposure["inputs_behind"];
    verdict.summary = fmt::format("pipeline {} had not come to the end of {} when the run ended",
                                  behind->group, behind->partition);
    verdict.expected = "a committed result of each input";
    verdict.observed = fmt::format("{} inputs were still to be processed", verdict.cases);
}

}  // namespace

void check_pipelines(PropertyVerdict& verdict, const GroupDelivery& delivery,
                     const ledger::Ledger& ledger, const Contract& contract) {
    const std::vector<PipelinePart>& parts = delivery.parts(contract);
    if (contract.setup().pipelines.empty()) return;
    for (const PipelinePart& part : parts) {
        if (part.pipeline) count_inputs(verdict, part);
    }
    const Cases<PipelineCase> cases = find_cases(parts, ledger, contract);
    const bool was_violated = verdict.status == Status::kViolated;
    if (!cases.first()) {
        if (was_violated || verdict.status == Status::kUndecided) return;
        if (verdict.exposure["inputs_processed_once"] > 0) verdict.status = Status::kHeld;
        take_promise_of_pipelines(verdict, contract.setup());
        note_behind(verdict, parts, contract);
        return;
    }
    const std::int64_t inputs =
        verdict.exposure["inputs_repeated"] + verdict.exposure["inputs_lost"];
    const std::int64_t all = (was_violated ? verdict.cases : 0) +
                             (inputs > 0 ? inputs : verdict.exposure["wrong_folds"]);
    const bool is_worse =
        cases.guarantee().promise == Promise::kPromised && verdict.promise == Promise::kNone;
    if (!was_violated || is_worse) {
        mark_violated(verdict, cases);
        const PipelineCase& first = *cases.first();
        if (first.incident) {
            describe_input(verdict, ledger, *first.incident);
        } else {
            describe_fold(verdict, ledger, *first.part);
        }
    }
    verdict.cases = all;
}

std::vector<PipelineSummary> summaries_of_pipelines(const GroupDelivery& delivery,
                                                    const ledger::Ledger& ledger,
                                                    const Contract& contract) {
    std::vector<PipelineSummary> summaries;
    if (contract.setup().pipelines.empty()) return summaries;
    const std::vector<TransactionTally> tallies = tally_transactions(ledger);
    for (const PipelineSetup& pipeline : contract.setup().pipelines) {
        PipelineSummary& summary = summaries.emplace_back(
            PipelineSummary{.group = pipeline.group, .output = pipeline.output});
        std::vector<const Incident*> incidents;
        for (const PipelinePart& part : delivery.parts(contract)) {
            if (part.group != pipeline.group) continue;
            summary.processed_once += part.repeats.records - part.repeats.repeated;
            summary.repeated += part.repeats.repeated;
            summary.lost += part.skips.skipped;
            summary.behind += part.skips.behind;
            summary.wrong_folds += part.wrong_folds.count;
            for (const Incident& each : part.repeats.incidents) incidents.push_back(&each);
            for (const Incident& each : part.skips.incidents) incidents.push_back(&each);
        }
        summary.causes = causes_of(incidents, ledger);
        for (std::size_t i = 0; i < tallies.size(); ++i) {
            const auto name = ledger.transactions().producer_name(ledger.transactions().all()[i]);
            if (std::ranges::find(pipeline.workers, name) == pipeline.workers.end()) continue;
            summary.committed += tallies[i].is_committed() ? 1 : 0;
            summary.aborted += tallies[i].is_aborted() ? 1 : 0;
        }
    }
    return summaries;
}

}  // namespace assize::checkers
