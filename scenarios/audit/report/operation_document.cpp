// The sections and the picture that describe an operation.

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <set>

#include "reports/drawing/svg.h"
#include "reports/story/table_picture.h"
#include "reports/trace/timeline.h"
#include "reports/words/quoting.h"
#include "reports/words/sentences.h"
#include "scenarios/audit/cluster/step_rows.h"
#include "scenarios/audit/report/operation_report.h"
#include "sim/containers.h"
#include "sim/stable_sort.h"

namespace assize::scenarios::audit::wording {

using reports::count_of;
using reports::Document;
using reports::grouped;

namespace {

/// A table with more rows than this is shown only with -v and in audit.html.
constexpr std::size_t kRowsOfShortTable = 16;

/// Returns at most `most` rows for each kind of risk, and a row that counts the others.
std::vector<Document::Row> rows_of_risks(const AuditResult& result, std::int64_t most) {
    const AuditedOperation& operation = *result.operation;
    std::map<Risk::Kind, std::vector<Document::Row>> by_kind;
    std::map<Risk::Kind, std::int64_t> counts;
    const auto simulated = simulated_risks(result);
    for (std::size_t index = 0; index < simulated.size(); ++index) {
        const OperationStep& step = operation.answer.steps[index];
        const auto add = [&](Risk::Kind kind, std::optional<std::uint32_t> partition, auto reason) {
            if (counts[kind]++ >= most) return;
            // A simulated risk is listed only if its own impact is not allowed.
            const bool is_simulated = kind == Risk::Kind::kOneMoreFault && index > 0;
            const bool is_allowed = !is_simulated && result.policy.allows(kind);
            const std::string name(Risk::kNames[static_cast<std::size_t>(kind)]);
            by_kind[kind].push_back({{name + (is_allowed ? " (allowed)" : ""), "",
                                      is_allowed ? reports::Tone::kUnsure : reports::Tone::kBad},
                                     step_name(step),
                                     partition ? operation.before.name_of(*partition) : "",
                                     reason()});
        };
        for (const Risk& risk : step.risks)
            add(risk.kind, risk.partition,
                [&] { return risk_reason(risk, step, operation.before); });
        for (const auto& [partition, example] : simulated[index]) {
            add(Risk::Kind::kOneMoreFault, partition, [&] {
                return fmt::format("{} {}", example.row->fault, kImpactNames[example.impact].verb);
            });
        }
    }
    std::vector<Document::Row> all;
    for (const auto& [kind, rows] : by_kind) {
        all.insert(all.end(), rows.begin(), rows.end());
        if (counts[kind] > most)
            all.push_back(
                {"", fmt::format("audit.json has {} more.", grouped(counts[kind] - most))});
    }
    return all;
}

void add_step_table(Document& document, const AuditResult& result) {
    const auto simulated = simulated_risks(result);
    std::vector<Document::Row> rows;
    std::int64_t most = 0;
    for (std::size_t index = 1; index < simulated.size(); ++index) {
        const OperationStep& step = result.operation->answer.steps[index];
        std::map<Risk::Kind, std::int64_t> counts;
        for (const Risk& risk : step.risks) counts[risk.kind] += 1;
        if (!simulated[index].empty())
            counts[Risk::Kind::kOneMoreFault] = std::ssize(simulated[index]);
        std::vector<std::string> risks;
        for (const auto& [kind, count] : counts)
            risks.push_back(grouped(count) + " " += Risk::kNames[static_cast<std::size_t>(kind)]);
        rows.push_back({step_name(step), grouped(step.partitions), grouped(step.without_margin),
                        risks.empty() ? "none" : fmt::to_string(fmt::join(risks, ", "))});
        most = std::max(most, step.without_margin);
    }
    document.heading("The steps", rows.size() > kRowsOfShortTable ? Document::Level::kDetail
                                                                  : Document::Level::kMain);
    document.table({"step", "changed ISRs", "at minimum ISR", "risks"}, std::move(rows));
    if (most == 0) return;
    document.paragraph(
        "A partition at its minimum ISR accepts writes, but rejects them if another of its brokers "
        "fails during the step.");
}

std::string time_text(std::int64_t seconds) {
    if (seconds < 120) return fmt::format("{} s", seconds);
    if (seconds < 7200) return fmt::format("{} min {} s", seconds / 60, seconds % 60);
    return fmt::format("{} h {} min", grouped(seconds / 3600), seconds / 60 % 60);
}

void add_traffic(Document& document, const AuditedOperation& operation) {
    const OperationStep* step =
        sim::find_by(operation.answer.steps, OperationStep::Kind::kReassign, &OperationStep::kind);
    if (!step) return;
    document.heading("The reassignment");
    if (step->unknown_sizes > 0) {
        document.paragraph(fmt::format(
            "The bytes and the time are unknown, because no input has the size of {}. Pass the "
            "output of kafka-log-dirs --describe.",
            count_of(step->unknown_sizes, "new replica")));
    } else if (step->seconds && step->bytes() > 0) {
        document.paragraph(fmt::format(
            "It copies {}, which takes at least {} at {}/s for each broker. That time leaves out "
            "the "
            "records that arrive meanwhile, other throttled replicas, and slower disks or links.",
            size_text(step->bytes()), time_text(*step->seconds),
            size_text(*operation.operation.throttle)));
    } else {
        document.paragraph(
            fmt::format("It copies {}.{}", size_text(step->bytes()),
                        step->bytes() > 0 ? " Add --throttle to get its least time." : ""));
    }
    const auto is_moving = [](const PartitionState& each) {
        return !each.adding.empty() || !each.removing.empty();
    };
    if (const auto moving = std::ranges::count_if(operation.before.partitions, is_moving)) {
        document.paragraph(fmt::format(
            "An earlier reassignment is still moving {}, so Kafka's tool needs --additional.",
            count_of(moving, "partition")));
    }
    if (step->unknown_sizes > 0) return;
    std::vector<Document::Row> rows;
    for (const auto& [id, bytes] : step->traffic)
        rows.push_back({std::to_string(id), size_text(bytes.sent), size_text(bytes.received)});
    if (rows.size() > kRowsOfShortTable)
        document.heading("The bytes of each broker", Document::Level::kDetail);
    document.table({"broker", "sends", "receives"}, std::move(rows));
}

void add_better_plan(Document& document, const AuditResult& result) {
    const AuditedOperation& operation = *result.operation;
    if (const auto& correction = result.correction) {
        document.heading("A corrected reassignment");
        const std::string undone = correction->undone == 0
                                       ? ""
                                       : fmt::format(", and leaves {} on the present brokers",
                                                     count_of(correction->undone, "partition"));
        document.paragraph(fmt::format(
            "It changes or adds the {} of {}{}. With it, the result is {}: {}",
            correction->changed == 1 ? "move" : "moves", count_of(correction->changed, "partition"),
            undone, correction->label, correction->sentence));
        document.code("Check it", "--reassign " + reports::for_shell(correction->path));
    }
    document.heading("The order of restarts");
    std::vector<std::string> rounds;
    for (const BrokerIds& round : operation.order.rounds)
        rounds.push_back(fmt::format("--restart {}", fmt::join(round, ",")));
    if (!rounds.empty()) {
        document.paragraph(
            "These restarts stop the writes of no partition. The nodes of one option may restart "
            "together. Wait until they are in sync before the next ones.");
        document.code("", fmt::to_string(fmt::join(rounds, " ")));
    }
    std::vector<Document::Row> rows;
    for (const auto& [id, risk] : operation.order.blocked) {
        rows.push_back({std::to_string(id), std::string(risk.name()),
                        risk.partition ? operation.before.name_of(*risk.partition) : "",
                        risk_reason(risk, {OperationStep::Kind::kRestart}, operation.before)});
    }
    if (rows.empty()) return;
    document.paragraph(
        fmt::format("{} cannot restart now, not even alone.", count_of(std::ssize(rows), "node")));
    if (rows.size() > kRowsOfShortTable)
        document.heading("The nodes that cannot restart", Document::Level::kDetail);
    document.table({"node", "risk", "such as", "reason"}, std::move(rows));
}

/// Returns the cells of one step by node.
std::map<std::int32_t, Document::Cell> column_of_step(const AuditResult& result,
                                                      const OperationStep& step,
                                                      const std::vector<SimulatedRisk>& simulated) {
    const AuditedOperation& operation = *result.operation;
    std::map<std::int32_t, std::set<std::uint32_t>> at_risk;
    const auto add = [&](std::uint32_t partition) {
        if (step.kind <= OperationStep::Kind::kReassign) {
            for (const std::int32_t id : operation.before.partitions[partition].replicas)
                at_risk[id].insert(partition);
        }
        if (step.kind == OperationStep::Kind::kNow) return;
        for (const std::int32_t id : operation.answer.after.partitions[partition].replicas)
            at_risk[id].insert(partition);
    };
    for (const Risk& risk : step.risks) {
        if (risk.partition) add(*risk.partition);
    }
    for (const SimulatedRisk& risk : simulated) add(risk.partition);
    const bool loses_quorum = sim::find_by(step.risks, Risk::Kind::kQuorum, &Risk::kind);
    std::map<std::int32_t, Document::Cell> cells;
    for (const auto& [id, node] : operation.before.nodes) {
        std::vector<std::string> parts, names;
        if (sim::contains(step.nodes, id))
            parts.emplace_back(step.kind == OperationStep::Kind::kRemove ? "stops" : "restarts");
        if (step.kind == OperationStep::Kind::kNow && !node.is_running) parts.emplace_back("down");
        if (step.kind == OperationStep::Kind::kNow && node.is_running &&
            node.vote == ClusterState::Node::Vote::kOut)
            parts.emplace_back("voter behind");
        if (const auto* bytes = sim::lookup(step.traffic, id); bytes && bytes->received > 0)
            parts.push_back("+" + size_text(bytes->received));
        const std::size_t neutral = parts.size();
        if (loses_quorum && node.vote != ClusterState::Node::Vote::kNone)
            parts.emplace_back("no quorum");
        for (const std::uint32_t partition : at_risk[id]) {
            if (names.size() < kRowsOfShortTable)
                names.push_back(operation.before.name_of(partition));
        }
        if (names.size() == 1) parts.push_back(names.front());
        if (names.size() > 1) parts.push_back(count_of(std::ssize(at_risk[id]), "partition"));
        Document::Cell cell(fmt::to_string(fmt::join(parts, "; ")));
        if (parts.size() > neutral) cell.tone = reports::Tone::kBad;
        cell.command = fmt::to_string(fmt::join(names, " "));
        cells.emplace(id, std::move(cell));
    }
    return cells;
}

}  // namespace

void add_exact_risks(Document& document, const AuditResult& result) {
    constexpr std::int64_t kFew = 8, kMany = 500;
    const Document::Row headings{"risk", "step", "partition", "reason"};
    auto few = rows_of_risks(result, kFew), many = rows_of_risks(result, kMany);
    const bool has_more = many.size() > few.size();
    document.heading(result.has_steps() ? "The risks" : "The partitions that are at risk now");
    document.table(headings, std::move(few));
    document.heading("More of these risks", Document::Level::kDetail);
    if (has_more) document.table(headings, std::move(many));
}

void add_operation(Document& document, const AuditResult& result, const std::string& picture) {
    const AuditedOperation& operation = *result.operation;
    document.footer();
    if (!picture.empty()) document.pictures({{"", picture}});
    add_step_table(document, result);
    add_traffic(document, operation);
    add_better_plan(document, result);
    document.heading("The operation meets the conditions of known Kafka bugs");
    for (const std::string& each : bug_warnings(operation)) document.paragraph(each);
    if (result.rows.empty()) return;
    document.heading("What one more fault would do");
    std::vector<Document::Row> groups;
    for (std::size_t index = 0; index < operation.answer.groups.size(); ++index) {
        groups.push_back({name_of_group(operation, index),
                          group_text(operation, operation.answer.groups[index])});
    }
    document.table({}, std::move(groups));
    document.paragraph(
        "In a run, the partition is called simulated-0, and its brokers are numbered from 1.");
}

std::string operation_svg(const AuditResult& result) {
    constexpr std::size_t kMostColumns = 16;
    const AuditedOperation& operation = *result.operation;
    const auto simulated = simulated_risks(result);
    const std::vector<OperationStep>& steps = operation.answer.steps;
    // The steps without risks give way first.
    std::vector<std::size_t> shown;
    for (const bool wants_risks : {true, false}) {
        for (std::size_t i = 0; i < steps.size() && shown.size() < kMostColumns; ++i) {
            if (wants_risks == (!steps[i].risks.empty() || !simulated[i].empty()))
                shown.push_back(i);
        }
    }
    std::ranges::sort(shown);
    BrokerIds ids = sim::keys_of(operation.before.nodes);
    sim::stable_sort(ids, {}, [&](std::int32_t id) {
        return std::pair(!operation.before.nodes.at(id).is_broker,
                         operation.before.nodes.at(id).rack);
    });
    std::vector<Document::Row> rows;
    for (const std::int32_t id : ids) {
        const ClusterState::Node& node = operation.before.nodes.at(id);
        const std::string rack = node.rack.value_or("");
        rows.push_back({fmt::format("{}{} {}", rack.empty() ? "" : "rack " + rack + ", ",
                                    node.is_broker ? "broker" : "controller", id)});
    }
    Document::Row headings{""};
    for (const std::size_t index : shown) {
        headings.emplace_back(step_name(steps[index]));
        const auto cells = column_of_step(result, steps[index], simulated[index]);
        for (std::size_t row = 0; row < ids.size(); ++row) rows[row].push_back(cells.at(ids[row]));
    }
    std::vector<std::string> notes{
        "A filled cell has the partitions that are at risk in that step, and have a replica on "
        "that "
        "broker. A size is what the broker receives."};
    if (shown.size() < steps.size()) {
        notes.push_back(
            fmt::format("The picture has {} of the {} steps, and prefers those with risks.",
                        shown.size(), steps.size()));
    }
    return to_svg(
        reports::table_picture("The partitions at risk in each step", headings, rows, notes));
}

}  // namespace assize::scenarios::audit::wording
