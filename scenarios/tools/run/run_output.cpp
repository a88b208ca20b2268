#include "scenarios/tools/run/run_output.h"

#include <fmt/format.h>

#include "reports/html/html_report.h"
#include "reports/json/outline_json.h"
#include "reports/json/verdict_json.h"
#include "reports/story/run_document.h"
#include "scenarios/console/print_document.h"
#include "scenarios/tools/run/timeline_files.h"

namespace assize::scenarios {

namespace {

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
        auto written = folder.write(kOutlineFile, reports::to_outline_json(*outline));
        if (!written) return written;
    }
    if (live_run.result.served) summary.files.emplace_back(kSessionFile);
    if (live_run.is_brief) return folder.write(kVerdictFile, reports::to_verdict_json(summary));
    if (auto written = write_timelines(folder, summary, live_run.log); !written) return written;
    phases.done("drawing");
    const std::string report = reports::html_report(summary, live_run.log, plan_text);
    if (auto written = folder.write(kReportFile, report); !written) return written;
    phases.done("report.html");
    return folder.write(kVerdictFile, reports::to_verdict_json(summary));
}

}  // namespace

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
