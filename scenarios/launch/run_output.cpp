#include "scenarios/launch/run_output.h"

#include <fmt/ranges.h>

#include <algorithm>
#include <iterator>
#include <set>
#include <utility>

#include "reports/html/html_report.h"
#include "reports/html/run_views.h"
#include "reports/json/outline_json.h"
#include "reports/json/verdict_json.h"
#include "reports/story/run_document.h"
#include "reports/timeline/text.h"
#include "reports/trace/event_log.h"
#include "reports/words/quoting.h"
#include "reports/words/sentences.h"
#include "scenarios/console/build_info.h"
#include "scenarios/console/print_document.h"
#include "scenarios/console/print_error.h"
#include "scenarios/launch/load_plan.h"
#include "scenarios/plan/format/plan_file.h"
#include "scenarios/plan/permissions.h"
#include "scenarios/plan/secured_cluster.h"
#include "sim/quoting.h"
#include "sim/result.h"

namespace assize::scenarios {
namespace {

std::string cluster_words(const Plan& plan) {
    using model::config::ProcessRoles;
    std::vector<std::string> words;
    const auto add = [&](std::int64_t count, const char* what) {
        if (count > 0) words.push_back(reports::count_of(count, what));
    };
    const auto nodes_with = [&](ProcessRoles roles) {
        return std::ranges::count(plan.cluster.nodes, roles, &model::NodeConfig::roles);
    };
    add(nodes_with(ProcessRoles::kBrokerAndController), "combined node");
    add(nodes_with(ProcessRoles::kBroker), "broker");
    add(nodes_with(ProcessRoles::kController), "controller");
    add(plan.cluster.zookeepers, "ZooKeeper server");
    const SecurityPlan security = completed(plan.security, plan.cluster);
    if (is_secure(security)) words.emplace_back(to_string(security.protocol));
    if (security.authorizer) words.emplace_back("ACLs");
    return fmt::format("{}", fmt::join(words, ", "));
}

std::string fault_words(const Plan& plan, const RunResult& result) {
    std::set<std::string_view> kinds(result.steered.begin(), result.steered.end());
    for (const FaultPlan& fault : plan.faults) kinds.insert(name_of(fault.action));
    return fmt::format("{}", fmt::join(kinds, ", "));
}

/// Writes the story picture as timeline.svg, and the message diagram as timeline.txt.
sim::Result<void, std::string> write_timelines(RunFolder& folder, const reports::RunViews& views) {
    TRY(folder.write(kTimelineSvgFile, views.story_svg));
    std::string text;
    for (const reports::Timeline& page : views.pages) {
        text += (text.empty() ? "" : "\n") + reports::to_text(page, {.legend = true});
    }
    return folder.write(kTimelineTextFile, sim::with_controls_escaped(text));
}

sim::Result<void, std::string> write_report_files(RunFolder& folder, reports::RunSummary& summary,
                                                  const LiveRun& live_run,
                                                  const std::string& plan_text, StepTimer& phases) {
    for (const std::string_view file : {kReportFile, kTimelineSvgFile, kTimelineTextFile}) {
        if (!live_run.is_brief) summary.files.emplace_back(file);
    }
    if (summary.target) summary.files.push_back(std::string(kNodesFolder) + "/");
    for (const std::string_view file : {kPlanFile, kVerdictFile, kHistoryFile, kTraceFile}) {
        std::error_code ignored;
        if (file == kHistoryFile && !std::filesystem::exists(folder.path_of(file), ignored))
            continue;
        summary.files.emplace_back(file);
    }
    if (const reports::RunOutline* outline = live_run.log.outline()) {
        summary.files.emplace_back(kOutlineFile);
        TRY(folder.write(kOutlineFile, reports::to_outline_json(*outline)));
    }
    if (live_run.result.served) summary.files.emplace_back(kSessionFile);
    if (live_run.is_brief) return folder.write(kVerdictFile, reports::to_verdict_json(summary));
    const reports::RunViews views(
        summary, live_run.log,
        {.command = fmt::format("assize timeline {} --all", reports::for_shell(summary.folder)),
         .target = summary.target_name()});
    TRY(write_timelines(folder, views));
    phases.done("drawing");
    TRY(folder.write(kReportFile, reports::html_report(views, plan_without_secrets(plan_text))));
    phases.done("report.html");
    return folder.write(kVerdictFile, reports::to_verdict_json(summary));
}

}  // namespace

reports::RunSummary summary_of(const Plan& plan, const std::string& path, const RunResult& result,
                               const std::string& reproduce) {
    // The notes about faults that had no effect come first, because the user must know that the
    // verdict does not cover these faults.
    std::vector<std::string> notes = errors_in_words(path, result);
    std::ranges::copy(result.notes, std::back_inserter(notes));
    std::vector<reports::IdleFault> idle = result.idle_faults;
    for (const RunError& each : result.errors) {
        if (each.kind == RunError::Kind::kIdleFault) idle.push_back({each.fault, false, each.what});
    }
    return {.scenario = plan.scenario,
            .path = path,
            .title = plan.title,
            .seed = plan.seed,
            .version = std::string(build_info().version),
            .git = std::string(build_info().git_revision),
            .cluster = cluster_words(plan),
            .faults = fault_words(plan, result),
            .bug = plan.cluster.bug ? std::string(to_string(*plan.cluster.bug)) : "",
            .stats = {.events = static_cast<std::int64_t>(result.stats.events),
                      .virtual_ns = result.stats.virtual_time.nanoseconds(),
                      .wall_ns = result.stats.wall_ns,
                      .records_acked = result.stats.records_acked,
                      .records_delivered = result.stats.records_delivered,
                      .faults = result.stats.faults,
                      .faults_idle = result.stats.faults_idle},
            .trace_hash = result.trace_hash,
            .notes = std::move(notes),
            .reproduce = reproduce,
            .permissions = permission_options(),
            .stopped_early = result.stopped_early,
            .verdict = result.verdict,
            .target = result.target,
            .completed = !result.stopped_early,
            .idle_faults = std::move(idle),
            .exit_code = static_cast<int>(exit_code_of(result))};
}

void print_plan_errors(const std::string& path, const RunResult& result) {
    // Print only the first file error, because later errors are usually its consequences.
    if (!result.file_errors.empty())
        print_error(ExitCode::kCannotWrite, result.file_errors.front());
    for (const std::string& error : errors_in_words(path, result)) {
        print_error(ExitCode::kBadInput, error);
    }
}

std::vector<std::string> errors_in_words(const std::string& path, const RunResult& result) {
    std::vector<std::string> words;
    for (const RunError& error : result.errors) {
        const std::string place = error.line > 0 ? fmt::format("{}:{}", path, error.line) : path;
        const bool has_place = error.kind == RunError::Kind::kDamagedReport;
        words.push_back(has_place ? error.what : fmt::format("{}: {}", place, error.what));
    }
    return words;
}

ExitCode print_run_error(const Plan& plan, const std::string& path, const RunResult& result,
                         const std::string& reproduce) {
    const ExitCode code = exit_code_of(result);
    if (result.crash) {
        print_error(code, fmt::format("the simulation crashed with seed {}: {}\nReproduce:  {}",
                                      seed_text(plan.seed), *result.crash, reproduce));
    }
    if (result.interrupted)
        print_error(code, "the run was interrupted, so it has no result and no report");
    print_plan_errors(path, result);
    if (code == ExitCode::kNothingRan) {
        print_error(
            code,
            fmt::format("{}: nothing ran, because no producer has any records to send", path));
    }
    return code;
}

sim::Result<RunFolder, std::string> open_run_folder(const std::filesystem::path& wanted,
                                                    const std::string& plan_text,
                                                    const RunFolder::Options& options,
                                                    const CommonOptions& common) {
    auto folder = RunFolder::create(wanted, plan_text, options);
    if (!folder || common.quiet) return folder;
    if (!folder->why_elsewhere().empty())
        fmt::print(stderr, "assize: {}\n", folder->why_elsewhere());
    const std::filesystem::path latest = wanted.parent_path() / "latest";
    if (std::error_code ignored;
        std::filesystem::exists(latest, ignored) && !std::filesystem::is_symlink(latest, ignored))
        fmt::print(stderr, "assize: {} is not a link, so it does not lead to this run\n",
                   latest.string());
    return folder;
}

void write_reports(RunFolder& folder, reports::RunSummary& summary, LiveRun& live_run,
                   const std::string& plan_text, StepTimer& phases) {
    std::vector<std::string>& errors = live_run.result.file_errors;
    if (folder.error()) errors.insert(errors.begin(), *folder.error());
    if (errors.empty()) {
        summary.folder = folder.path().string();
        const auto written = write_report_files(folder, summary, live_run, plan_text, phases);
        if (written) return;
        errors.push_back(written.error());
    }
    summary.exit_code = static_cast<int>(exit_code_of(live_run.result));
    summary.folder.clear();
    summary.files.clear();
    summary.notes.insert(summary.notes.begin(), "the run was not saved: " + errors.front());
}

void print_report(const reports::RunSummary& summary, const LiveRun& live_run,
                  const CommonOptions& common) {
    if (common.json) fmt::print("{}", reports::to_verdict_json(summary));
    if ((!common.json && !common.quiet) || !common.summary.empty())
        print_document(reports::run_document(summary, live_run.log), common);
}

}  // namespace assize::scenarios
