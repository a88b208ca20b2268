#include "scenarios/audit/search/examples.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "scenarios/format/plan_file.h"
#include "scenarios/hunt/shrink/shrink.h"
#include "scenarios/hunt/workers/run_plans.h"
#include "scenarios/os/output_file.h"
#include "scenarios/run/run_folder.h"

namespace assize::scenarios::audit {

namespace {

/// Returns the first run with the harm and the least worse harm, since a timeline shows the worst.
std::size_t clearest_run(const std::vector<const RunHarm*>& runs, Harm harm) {
    const auto distraction = [&](const RunHarm* run) {
        int weight = run->has(harm) ? 0 : 1;
        for (const auto& each : kHarmsToRecords) {
            weight = 2 * weight + (each.first < harm && run->has(each.first) ? 1 : 0);
        }
        return weight;
    };
    return static_cast<std::size_t>(std::ranges::min_element(runs, {}, distraction) - runs.begin());
}

}  // namespace

Examples::Examples(const RowRuns& runs, AuditResult& result, std::filesystem::path folder,
                   std::string program, int workers)
    : runs_(runs),
      result_(result),
      folder_(std::move(folder)),
      program_(std::move(program)),
      workers_(workers) {
    for (std::size_t column = 0; column < kHarms; ++column) {
        const auto harm = static_cast<Harm>(column);
        for (std::size_t row = 0; row < result.rows.size(); ++row) {
            if (result.rows[row].cells[column].runs == 0) continue;
            const RowRuns::Job job{RowRuns::kUnchanged, row,
                                   clearest_run(runs.unchanged(row), harm)};
            const auto same = std::ranges::find(chosen_, job, &Example::job);
            Example& example =
                same != chosen_.end() ? *same : chosen_.emplace_back(Example{job, {}});
            example.harms.push_back(harm);
        }
    }
}

Cell& Examples::cell_of(const Example& example, Harm harm) {
    return result_.rows[example.job.row].cells[static_cast<std::size_t>(harm)];
}

sim::Result<void, std::string> Examples::write_next(std::int64_t tries,
                                                    const RowRuns::Stop& stop_shrinking,
                                                    const RowRuns::Stop& stop) {
    Example example = std::move(chosen_.front());
    chosen_.pop_front();
    Plan plan = runs_.plan(example.job);
    plan.scenario = result_.rows[example.job.row].fault;
    RunHarm shown = *runs_.find(example.job);

    // The harm alone could get a simpler cause, such as a fault before a group's first commit.
    const auto shows_all = [&](const Outcome& outcome) {
        const RunHarm run = harm_of(outcome, runs_.release());
        return std::ranges::includes(run.violations, shown.violations) &&
               std::ranges::all_of(example.harms, [&](Harm harm) { return run.has(harm); });
    };
    const Shrunk shrunk = shrink(plan, {},
                                 {.workers = workers_,
                                  .limits = RowRuns::kLimits,
                                  .interrupted = stop_shrinking,
                                  .wall_seconds = 3600,
                                  .judged = RowRuns::kLimits.judged,
                                  .fixed = Fixed::kClusterAndClients,
                                  .keeps = shows_all,
                                  .max_tries = tries});
    if (shrunk.plan != plan) {
        const Outcome outcome =
            run_in_worker(shrunk.plan, {.limits = RowRuns::kLimits, .interrupted = stop});
        if (shows_all(outcome)) {
            plan = shrunk.plan;
            shown = harm_of(outcome, runs_.release());
        }
    }

    example.run = folder_ / run_name(plan.scenario, plan.seed);
    example.plan = example.run.string() + ".toml";
    if (auto written = write_whole_file(example.plan, to_toml(plan)); !written) return written;
    for (const Harm harm : example.harms) {
        cell_of(example, harm).plan = example.plan.string();
        cell_of(example, harm).cause = shown.of(harm).cause;
    }
    if (!program_.empty()) written_.push_back(std::move(example));
    return {};
}

bool Examples::draw() {
    drawings_.remove_if([&](Drawing& drawing) {
        const std::optional<int> status = drawing.process.exit_status();
        const Example& example = drawing.example;
        // Up to 2 the exit code is a verdict.
        for (const Harm harm : status&&* status <= 2 ? example.harms : std::vector<Harm>{}) {
            cell_of(example, harm).timeline = (example.run / kTimelineSvgFile).string();
            cell_of(example, harm).report = (example.run / kReportFile).string();
        }
        return status.has_value();
    });
    for (; !written_.empty() && std::cmp_less(drawings_.size(), workers_); written_.pop_front()) {
        Drawing& drawing = drawings_.emplace_back();
        drawing.example = written_.front();
        const std::vector<std::string> command{program_,
                                               "run",
                                               "--quiet",
                                               "--out",
                                               folder_.string(),
                                               "--",
                                               drawing.example.plan.string()};
        if (!drawing.process.start(command, StandardOutput::kToStandardError)) drawings_.pop_back();
    }
    return !drawings_.empty();
}

}  // namespace assize::scenarios::audit
