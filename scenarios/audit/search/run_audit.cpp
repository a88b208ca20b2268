#include "scenarios/audit/search/run_audit.h"

#include <fmt/format.h>
#include <poll.h>

#include <algorithm>
#include <set>
#include <utility>

#include "scenarios/audit/cluster/assumptions.h"
#include "scenarios/audit/cluster/fault_rows.h"
#include "scenarios/audit/search/examples.h"
#include "scenarios/audit/search/fix_search.h"
#include "sim/stable_sort.h"

namespace assize::scenarios::audit {

namespace {

constexpr std::size_t kMinRunsOfRow = 20;

// The deadline of each step, in thousandths of the time budget. If a step ends early, the next step
// gets the remaining time. The rest of the budget is reserved for the caller's reports.
constexpr std::int64_t kFirstTableUntil = 230;
constexpr std::int64_t kMinRunsUntil = 500;
/// The deadline for additional runs, which the audit makes if time remains after the minimum number
/// of runs. The audit adds only as many runs as it expects to finish by this deadline, including
/// the search for fixes.
constexpr std::int64_t kMoreRunsUntil = 650;
constexpr std::int64_t kFixesUntil = 750;
constexpr std::int64_t kShrinkingUntil = 880;
constexpr std::int64_t kLastFixesUntil = 950;
constexpr std::int64_t kDrawingUntil = 975;

class Auditor {
public:
    Auditor(const Deployment& deployment, const SmallCluster& cluster, const AuditOptions& options)
        : options_(options),
          result_(result_before_runs(deployment, cluster, options.policy)),
          runs_(deployment, cluster, options.seed, options.workers),
          fixes_(runs_) {}

    sim::Result<AuditResult, std::string> go();

private:
    std::int64_t used() const;
    RowRuns::Stop until(std::int64_t end, std::string step);
    bool run_rows(std::size_t runs, std::int64_t end);
    void count_runs();
    void run_configuration();
    void run_operation();
    sim::Result<void, std::string> write_examples();
    sim::Result<void, std::string> list_bugs();

    const AuditOptions& options_;
    AuditResult result_;
    RowRuns runs_;
    FixSearch fixes_;
    std::optional<Examples> examples_;
    std::size_t runs_of_row_ =
        options_.runs ? static_cast<std::size_t>(*options_.runs) : kMinRunsOfRow;
};

/// Returns the elapsed time in thousandths of the budget. Returns 0 if there is no budget.
std::int64_t Auditor::used() const {
    if (!options_.budget_seconds) return 0;
    return options_.clock.elapsed_ns() / 1'000'000 / *options_.budget_seconds;
}

RowRuns::Stop Auditor::until(std::int64_t end, std::string step) {
    return [this, end, step = std::move(step)] {
        if (options_.interrupted && options_.interrupted()) return true;
        if (options_.on_progress) options_.on_progress(step, runs_.count());
        if (examples_) examples_->draw();
        return used() >= end;
    };
}

/// Runs each row until it has `runs` runs. Returns false if the time ran out.
bool Auditor::run_rows(std::size_t runs, std::int64_t end) {
    const RowRuns::Stop stop = until(end, fmt::format("{} runs of each fault", runs));
    // Start a batch only if there is time to finish it, so that all rows get the same number of
    // runs.
    std::int64_t of_batch = 0;
    std::size_t run = 0;
    bool has_ended = true;
    while (has_ended && run < runs && used() + 2 * of_batch < end) {
        std::vector<RowRuns::Job> jobs;
        for (; run < runs && jobs.size() < runs_.batch_size(); ++run) {
            for (std::size_t row = 0; row < result_.rows.size(); ++row) {
                if (!result_.rows[row].not_applicable.empty()) continue;
                jobs.push_back({RowRuns::kUnchanged, row, run});
            }
        }
        const std::int64_t begin = used();
        has_ended = runs_.run(std::move(jobs), stop);
        of_batch = used() - begin;
    }
    count_runs();
    return has_ended && run == runs;
}

void Auditor::count_runs() {
    std::size_t most = 1;
    for (std::size_t index = 0; index < result_.rows.size(); ++index) {
        const std::vector<const ImpactColumns*> runs = runs_.unchanged(index);
        most = std::max(most, runs.size());
        Row& row = result_.rows[index];
        row.runs = std::ranges::count_if(runs, &ImpactColumns::has_verdict);
        row.undecided = std::ssize(runs) - row.runs;
        row.unchecked = std::ranges::count_if(runs, &ImpactColumns::is_unchecked);
        if (row.unchecked > 0) {
            row.why_unchecked =
                (*std::ranges::find_if(runs, &ImpactColumns::is_unchecked))->why_unchecked;
        }
        const auto duplicates = std::ranges::any_of(runs, &ImpactColumns::has_duplicates_in_log)
                                    ? Duplicates::kInLog
                                    : Duplicates::kOnlyProcessed;
        for (const Impact impact : kAllImpacts) {
            Cell& cell = row.cells[impact] = {};
            // Each further fault hits one node, as the faults of the row "crash" do.
            cell.concern =
                concern_of(runs_.cluster(), row.step ? "crash" : row.fault, impact, duplicates);
            if (cell.concern <= Concern::kAssumption && options_.policy.allows(impact))
                cell.concern = Concern::kAllowed;
            std::set<std::string> topics;
            for (const ImpactColumns* run : runs) {
                const ImpactColumns::Column& found = run->columns[impact];
                cell.longest = std::max(cell.longest, found.longest);
                if (found.cause.empty()) continue;
                ++cell.runs;
                cell.cause = found.cause;
                if (!row.step) cell.fix_status = Cell::FixStatus::kOutOfTime;
                topics.insert(found.topics.begin(), found.topics.end());
            }
            for (std::size_t group = 0; group < result_.groups.size(); ++group) {
                if (topics.contains(result_.groups[group].simulated)) cell.groups.push_back(group);
            }
        }
    }
    result_.reproduce = fmt::format("{} --seed {}", options_.command, options_.seed);
    if (options_.runs || !result_.has_steps()) result_.reproduce += fmt::format(" --runs {}", most);
}

/// Lists each bug once, with the plan of the first run in which the bug occurred. Violations
/// without a known cause are listed separately for each row, because they may come from different
/// bugs.
sim::Result<void, std::string> Auditor::list_bugs() {
    std::vector<KnownBug>& bugs = result_.known_bugs;
    for (std::size_t row = 0; row < result_.rows.size(); ++row) {
        const std::string& fault = result_.rows[row].fault;
        const std::vector<const ImpactColumns*> runs = runs_.unchanged(row);
        // The ids of the known causes for which `bugs` already lists this row's fault.
        std::set<std::string> counted;
        for (std::size_t run = 0; run < runs.size(); ++run) {
            for (KnownBug met : runs[run]->bugs) {
                if (auto* listed = sim::find_where(bugs, [&](const KnownBug& each) {
                        return each.caveat == met.caveat &&
                               (!met.caveat.empty() || each.fault == fault);
                    })) {
                    ++listed->runs;
                    if (counted.insert(met.caveat).second) listed->fault += ", " + fault;
                    continue;
                }
                const std::string name = met.caveat.empty() ? "unknown-cause" : met.caveat;
                counted.insert(met.caveat);
                met.fault = fault;
                met.runs = 1;
                met.plan = (options_.folder / fmt::format("{}-{}.toml", fault, name)).string();
                met.plan =
                    TRY(write_plan(met.plan, runs_.plan({RowRuns::kUnchanged, row, run}), result_));
                bugs.push_back(std::move(met));
            }
        }
    }
    return {};
}

void Auditor::run_configuration() {
    std::size_t& runs = runs_of_row_;
    run_rows(runs, kFirstTableUntil);
    if (options_.on_first_table) options_.on_first_table(result_);
    bool has_time = run_rows(runs, kMinRunsUntil);
    const RowRuns::Stop stop_fixes = until(kFixesUntil, "trying changes of settings");
    // Estimate how many more runs fit into the budget. The time is roughly proportional to the
    // number of runs, and earlier runs are not repeated.
    while (fixes_.search(result_, stop_fixes) && has_time && !options_.runs) {
        const auto percent = std::min<std::int64_t>(200, 100 * kMoreRunsUntil / (used() + 1));
        if (percent < 125) break;
        runs = runs * static_cast<std::size_t>(percent) / 100;
        has_time = run_rows(runs, kMoreRunsUntil);
    }
}

/// Runs each case once, and then repeats the rows that have an impact without the operation.
void Auditor::run_operation() {
    std::vector<RowRuns::Job> jobs;
    for (std::size_t row = 0; row < result_.rows.size(); ++row) {
        const std::size_t runs = options_.runs ? runs_of_row_ : result_.rows[row].step->runs;
        for (std::size_t run = 0; run < runs; ++run)
            jobs.push_back({RowRuns::kUnchanged, row, run});
    }
    sim::stable_sort(jobs, {}, &RowRuns::Job::run);
    runs_.run(jobs, until(kMoreRunsUntil, "the operation with one more fault"));
    count_runs();
    const auto is_open = [](const Cell& cell) {
        return cell.runs > 0 && cell.concern <= Concern::kAssumption;
    };
    std::erase_if(jobs, [&](const RowRuns::Job& job) {
        return !runs_.find(job) ||
               std::ranges::none_of(result_.rows[job.row].cells.values, is_open);
    });
    for (RowRuns::Job& job : jobs) job.cluster = RowRuns::kWithoutOperation;
    runs_.run(jobs, until(kFixesUntil, "the same faults without the operation"));
    std::vector<ByImpact<std::int64_t>> without(result_.rows.size());
    for (const RowRuns::Job& job : jobs) {
        for (const Impact impact : kAllImpacts)
            without[job.row][impact] += runs_.find(job) && runs_.find(job)->has(impact);
    }
    for (std::size_t row = 0; row < result_.rows.size(); ++row) {
        for (const Impact impact : kAllImpacts) {
            Cell& cell = result_.rows[row].cells[impact];
            if (is_open(cell) && without[row][impact] >= cell.runs)
                cell.concern = Concern::kWithoutOperation;
        }
    }
}

sim::Result<void, std::string> Auditor::write_examples() {
    examples_.emplace(runs_, result_, options_.folder, options_.program, options_.workers);
    const std::string step = "shrinking and drawing examples";
    const RowRuns::Stop stop = until(kDrawingUntil, step);
    while (const auto left = static_cast<std::int64_t>(examples_->left())) {
        const std::int64_t now = used();
        // Divide the remaining time among the examples. Round up, because with very many examples
        // each share would otherwise be zero.
        const std::int64_t end =
            std::min(kShrinkingUntil, now + (kShrinkingUntil - now) / left + 1);
        TRY(examples_->write_next(static_cast<std::int64_t>(runs_of_row_), until(end, step), stop));
        // If many timelines and reports are still unfinished, wait for them before shrinking the
        // next example. A timeline helps the user more than a smaller plan does.
        while (!stop() && examples_->draw() > (left > 1 ? runs_.workers() : 0))
            poll(nullptr, 0, 10);
    }
    return {};
}

sim::Result<AuditResult, std::string> Auditor::go() {
    result_.has_steps() ? run_operation() : run_configuration();
    TRY(list_bugs());
    if (options_.writes_examples) TRY(write_examples());
    if (!result_.has_steps())
        fixes_.search(result_, until(kLastFixesUntil, "trying changes of settings"));
    if (const auto& broken = runs_.broken()) {
        result_.broken_run = runs_.find(*broken)->broken;
        result_.broken_run->plan =
            TRY(write_plan(options_.folder / "internal-error.toml", runs_.plan(*broken), result_));
    }
    result_.is_completed = !options_.interrupted || !options_.interrupted();
    return std::move(result_);
}

}  // namespace

AuditResult result_before_runs(const Deployment& deployment, const SmallCluster& cluster,
                               const AuditPolicy& policy) {
    AuditResult result{.deployment = deployment,
                       .groups = cluster.groups,
                       .rows = all_rows_of(cluster),
                       .policy = policy,
                       .operation = cluster.operation};
    if (result.has_steps() && policy.named.allowed.contains(Risk::kNames.back()))
        result.rows.clear();
    result.topics_left_out = cluster.topics_left_out;
    result.deployment.questions = questions_about(deployment);
    const auto add = [](std::vector<Note>& notes, const std::vector<Note>& more) {
        notes.insert(notes.end(), more.begin(), more.end());
        sim::stable_sort(notes, {}, &Note::weight);
    };
    add(result.deployment.assumed, cluster.assumed);
    for (const Row& row : result.rows) {
        if (row.has_assumption)
            add(result.deployment.assumed, {{Note::Weight::kOutage, row.description}});
    }
    add(result.deployment.ignored, cluster.ignored);
    return result;
}

sim::Result<AuditResult, std::string> run_audit(const Deployment& deployment,
                                                const SmallCluster& cluster,
                                                const AuditOptions& options) {
    return Auditor(deployment, cluster, options).go();
}

}  // namespace assize::scenarios::audit
