#include "scenarios/tools/inspect/examined_run.h"

#include <fmt/format.h>

#include <filesystem>
#include <utility>

#include "scenarios/run/run_folder.h"
#include "scenarios/tools/run/live_run.h"
#include "scenarios/tools/run/run_output.h"
#include "scenarios/tools/run/saved_run.h"
#include "scenarios/tools/serve/session_replay.h"

namespace assize::scenarios {

namespace fs = std::filesystem;

namespace {

std::string why_no_verdict(const std::string& path, const RunResult& result) {
    if (result.crash)
        return fmt::format("{}: the code under test crashed: {}", path, *result.crash);
    if (!result.file_errors.empty()) return result.file_errors.front();
    if (result.interrupted) return "interrupted";
    const std::vector<std::string> errors = errors_in_words(path, result);
    return errors.empty() ? path + ": nothing ran: no producer sends anything" : errors.front();
}

}  // namespace

sim::Result<ExaminedRun, LoadError> examine(const Plan& plan, const std::string& path,
                                            const CommonOptions& common) {
    const std::string reproduce = command_for({.path = path}, plan.seed);
    LiveRun live = run_live(plan, {.reproduce = reproduce}, common);
    if (!live.result.has_verdict() || !live.result.file_errors.empty()) {
        return sim::Failure(
            LoadError{exit_code_of(live.result), why_no_verdict(path, live.result)});
    }
    return ExaminedRun{.path = path,
                       .plan = plan,
                       .summary = summary_of(plan, path, live.result, reproduce),
                       .log = std::move(live.log)};
}

sim::Result<ExaminedRun, LoadError> examine(const std::string& path, const CommonOptions& common) {
    std::error_code ignored;
    if (!fs::is_directory(path, ignored)) {
        auto plan = TRY(load_plan({.path = path}));
        return examine(plan, path, common);
    }
    TRY(confine_run_folder(path).map_error(bad_input));
    const std::string plan_path = (fs::path(path) / kPlanFile).string();
    if (has_session(plan_path)) return sim::Failure(needs_standalone_plan(plan_path));
    auto plan = TRY(load_plan({.path = plan_path}));
    if (!fs::exists(fs::path(path) / kTraceFile, ignored) && !refuse_unrepeatable_run(path))
        return examine(plan, plan_path, common);
    auto saved = read_saved_run(path);
    if (!saved) return sim::Failure(bad_input(std::move(saved.error())));
    return ExaminedRun{.path = path,
                       .plan = std::move(plan),
                       .summary = std::move(saved->summary),
                       .log = std::move(saved->log)};
}

std::vector<BegunFault> faults_in(const reports::EventLog& log) {
    std::vector<BegunFault> faults;
    for (std::size_t i = 0; i < log.size(); ++i) {
        if (log.kind_of(i) != "fault_began") continue;
        faults.push_back({.fault = static_cast<std::size_t>(log.number(i, "fault").value_or(0)),
                          .at = log[i].at,
                          .what = std::string(log.text(i, "what").value_or(""))});
    }
    return faults;
}

std::optional<sim::Instant> start_of_faults(const reports::EventLog& log) {
    for (std::size_t i = 0; i < log.size(); ++i) {
        if (log.kind_of(i) == "phase_began" && log.text(i, "phase") == "faults") return log[i].at;
    }
    return std::nullopt;
}

}  // namespace assize::scenarios
