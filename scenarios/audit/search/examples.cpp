#include "scenarios/audit/search/examples.h"

#include <algorithm>
#include <map>

#include "scenarios/audit/report/audit_words.h"
#include "scenarios/plan/format/plan_file.h"
#include "scenarios/run/output.h"
#include "scenarios/run/run_folder.h"
#include "scenarios/search/batch/shrink/shrink.h"
#include "scenarios/search/batch/workers/run_plans.h"
#include "sim/native/os/output_file.h"

namespace assize::scenarios::audit {

namespace {

/// Returns the index of the run that shows `impact` most clearly. Prefers the first run in which
/// `impact` is the worst impact, because the report of a run starts with its worst impact.
std::size_t clearest_run(const std::vector<const ImpactColumns*>& runs, Impact impact) {
    const auto distraction = [&](const ImpactColumns* run) {
        int weight = run->has(impact) ? 0 : 1;
        for (const auto& each : kRecordImpacts) {
            weight = 2 * weight +
                     (column_of(each.kind) < column_of(impact) && run->has(each.kind) ? 1 : 0);
        }
        return weight;
    };
    return static_cast<std::size_t>(std::ranges::min_element(runs, {}, distraction) - runs.begin());
}

/// Makes a run of `plan` fail if it has one of the impacts, which are in the order of kAllImpacts.
void forbid(const std::vector<Impact>& impacts, Plan& plan) {
    using enum Impact;
    using checkers::Measure;
    for (const Impact impact : impacts) {
        if (impact == kRepeated || impact == kReordered || impact == kFailedSends)
            plan.policy.denied.emplace(wording::kImpactNames[impact].effect);
        if (impact != kWriteOutage && impact != kReadOutage) continue;
        plan.limits.push_back(
            {impact == kWriteOutage ? Measure::kWriteOutage : Measure::kReadOutage,
             checkers::ServiceLimit::Unit::kNanoseconds, kLongestFailover.nanoseconds()});
    }
}

}  // namespace

sim::Result<std::string, std::string> write_plan(const std::string& path, const Plan& plan,
                                                 AuditResult& result) {
    auto written = save_plan(path, to_toml(plan));
    if (written || !os::is_out_of_space(written.error())) return written;
    result.file_error = written.error();
    return path;
}

Examples::Examples(const RowRuns& runs, AuditResult& result, std::filesystem::path folder,
                   std::string program, int workers)
    : runs_(runs),
      result_(result),
      folder_(std::move(folder)),
      program_(std::move(program)),
      workers_(workers) {
    for (const Impact impact : kAllImpacts) {
        for (std::size_t row = 0; row < result.rows.size(); ++row) {
            const Cell& cell = result.rows[row].cells[impact];
            if (cell.runs == 0 || cell.concern == Concern::kWithoutOperation) continue;
            const RowRuns::Job job{RowRuns::kUnchanged, row,
                                   clearest_run(runs.unchanged(row), impact)};
            auto* same = sim::find_by(chosen_, job, &Example::job);
            Example& example = same ? *same : chosen_.emplace_back(Example{job, {}});
            example.impacts.push_back(impact);
        }
    }
}

sim::Result<void, std::string> Examples::write_next(std::int64_t tries,
                                                    const RowRuns::Stop& stop_shrinking,
                                                    const RowRuns::Stop& stop) {
    Example example = std::move(chosen_.front());
    chosen_.pop_front();
    Plan plan = runs_.plan(example.job);
    plan.scenario = result_.rows[example.job.row].fault;
    ImpactColumns shown = *runs_.find(example.job);

    // Preserve the violations as well as the impacts. Otherwise shrinking could find a simpler but
    // different cause, such as a fault before a group's first commit.
    const auto shows_all = [&](const Outcome& outcome) {
        const ImpactColumns run = impact_of(outcome, runs_.release());
        return std::ranges::includes(run.violations, shown.violations) &&
               std::ranges::all_of(example.impacts, [&](Impact impact) { return run.has(impact); });
    };
    const Shrunk shrunk = shrink(plan, {},
                                 {.workers = workers_,
                                  .limits = RowRuns::kLimits,
                                  .interrupted = stop_shrinking,
                                  .wall_seconds = 3600,
                                  .fixed = Fixed::kClusterAndClients,
                                  .keeps = shows_all,
                                  .max_tries = tries});
    if (shrunk.plan != plan) {
        const Outcome outcome =
            run_in_worker(shrunk.plan, {.limits = RowRuns::kLimits, .interrupted = stop});
        if (shows_all(outcome)) {
            plan = shrunk.plan;
            shown = impact_of(outcome, runs_.release());
        }
    }

    forbid(example.impacts, plan);
    const std::filesystem::path usual = folder_ / run_name(plan.scenario, plan.seed);
    const std::filesystem::path run = RunFolder::place_for(usual, to_toml(plan));
    const std::string path = TRY(write_plan(usual.string() + ".toml", plan, result_));
    std::map<Impact, Cell*> cells;
    for (const Impact impact : example.impacts) {
        Cell& cell = result_.rows[example.job.row].cells[impact];
        cell.plan = path;
        cell.cause = shown.columns[impact].cause;
        cells[impact] = &cell;
    }
    if (program_.empty()) return {};
    const auto on_written = [this, cells, shown, run] {
        for (const auto& [impact, cell] : cells) {
            cell->report = run / kReportFile;
            cell->timeline = run / kTimelineSvgFile;
            queue_timeline(*cell, shown.columns[impact], run);
        }
    };
    // The audit tests its own fixes, so the examples need no experiments.
    waiting_.push_back({{"run", "--max-rerun-events=0", "--out", folder_, "--", path}, on_written});
    return {};
}

/// Queues the drawing of a timeline that shows the cell's impact. The run's default timeline is not
/// enough, because it shows the run's worst impact, which may be a different impact.
void Examples::queue_timeline(Cell& cell, const ImpactColumns::Column& shown,
                              const std::filesystem::path& run) {
    if (shown.property.empty()) return;
    const std::string path = run / (shown.property + ".svg");
    std::vector<std::string> arguments{"timeline", "--view", "story", "--property", shown.property,
                                       "-o",       path,     "--",    run.string()};
    waiting_.push_front({std::move(arguments), [&cell, path] { cell.timeline = path; }});
}

std::size_t Examples::draw() {
    running_.remove_if([](std::pair<Drawing, os::ChildProcess>& each) {
        const std::optional<int> status = each.second.exit_status();
        // Use the child's files only if its exit code is 0, 1 or 2. These codes mean that the run
        // has a verdict.
        if (status && status <= 2) each.first.on_written();
        return status.has_value();
    });
    for (; !waiting_.empty() && std::cmp_less(running_.size(), workers_); waiting_.pop_front()) {
        auto& [drawing, process] = running_.emplace_back();
        drawing = std::move(waiting_.front());
        drawing.arguments.insert(drawing.arguments.begin(), {program_, "--quiet"});
        if (!process.start(drawing.arguments, {.output = os::StandardOutput::kToStandardError}))
            running_.pop_back();
    }
    return running_.size() + waiting_.size();
}

}  // namespace assize::scenarios::audit
