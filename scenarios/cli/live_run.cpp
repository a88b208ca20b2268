#include "scenarios/cli/live_run.h"

#include <fmt/format.h>

#include <cstdint>
#include <memory>

#include "scenarios/cli/crash_guard.h"
#include "scenarios/cli/interrupt.h"
#include "scenarios/cli/options/seed.h"
#include "scenarios/cli/output/print_error.h"
#include "scenarios/cli/output/progress.h"
#include "scenarios/format/units.h"
#include "scenarios/os/output_file.h"
#include "scenarios/run/history_file.h"

namespace assize::scenarios {

namespace {

/// Records the history, and writes it after the run. Adds a note or an error to `outcome`.
class HistoryKeeper final : public sim::TraceSubscriber {
public:
    HistoryKeeper(sim::Trace& trace, const LiveOptions& options, RunResult& outcome)
        : recorder_(trace, options.history_sends_max), options_(options), outcome_(outcome) {}
    ~HistoryKeeper() override {
        if (!recorder_.is_whole()) {
            outcome_.notes.push_back(
                fmt::format("no history.jsonl for more than {} sends; assize replay RUN --history "
                            "FILE writes it",
                            options_.history_sends_max));
            return;
        }
        const auto written =
            OutputFile::create(options_.history_file).and_then([&](OutputFile&& file) {
                recorder_.write_lines([&](std::string_view line) { file.append(line); });
                return file.write("");
            });
        if (!written) outcome_.file_errors.push_back(written.error());
    }
    HistoryKeeper(const HistoryKeeper&) = delete;
    HistoryKeeper& operator=(const HistoryKeeper&) = delete;

    void on_event(const sim::Event&) override {}

private:
    HistoryRecorder recorder_;
    const LiveOptions& options_;
    RunResult& outcome_;
};

void note_limit(RunResult& result, const std::string& limit) {
    const std::string note =
        fmt::format("the {} its limit: {}",
                    result.stopped_early ? "run was stopped at" : "session reached", limit);
    print_error(ExitCode::kUndecided, note);
    result.notes.insert(result.notes.begin(), note);
    if (result.stopped_early) {
        checkers::mark_incomplete(result.verdict);
    } else if (result.verdict.result == checkers::Result::kHeld) {
        result.verdict.result = checkers::Result::kUndecided;
    }
}

}  // namespace

LiveRun run_live(const Plan& plan, const LiveOptions& options, const CommonOptions& common) {
    LiveRun live_run;
    ProgressLine progress(common, fmt::format("running {}", plan.scenario));
    RunOptions run_options{.reproduce = options.reproduce,
                           .trace_file = options.trace_file,
                           .external_clients = options.external_clients,
                           .caveats = options.caveats};
    if (options.external_clients) run_options.max_time = sim::Duration::max();
    run_options.observers.push_back([&](sim::Trace& trace) {
        return std::make_unique<reports::EventRecorder>(trace, live_run.log);
    });
    RunResult of_history;
    if (!options.history_file.empty()) {
        run_options.observers.push_back([&](sim::Trace& trace) {
            return std::make_unique<HistoryKeeper>(trace, options, of_history);
        });
    }
    run_options.interrupted = [&] {
        if (options.ends_itself) return false;
        progress.show([&] {
            const auto at = live_run.log.empty()
                                ? sim::Duration::zero()
                                : live_run.log[live_run.log.size() - 1].at.since_origin();
            return fmt::format("{} events, {} s of virtual time", live_run.log.size(),
                               at / sim::Duration::seconds(1));
        });
        return InterruptGuard::is_interrupt_requested();
    };

    const std::string half_written = options.trace_file.empty() ? "" : options.trace_file + ".part";
    const InterruptGuard interrupt_guard;
    const CrashGuard crash_guard(
        fmt::format("assize: the code under test crashed, with seed {}\nreproduce  {}\n",
                    seed_text(plan.seed), options.reproduce),
        half_written);
    LimitGuard limit_guard(options.limits, options.reproduce, half_written);
    run_options.over_limit = [&](std::uint64_t events) {
        return limit_guard.step(events) && !options.ends_itself;
    };
    run_options.on_last_event = [&] { limit_guard.stop_timer(); };
    live_run.result = run(plan, run_options);
    for (const std::string& note : of_history.notes) live_run.result.notes.push_back(note);
    for (const std::string& error : of_history.file_errors)
        live_run.result.file_errors.push_back(error);

    const auto limit = live_run.result.livelock ? live_run.result.livelock : limit_guard.reached();
    if (live_run.result.stopped_early || (limit && options.ends_itself)) {
        note_limit(live_run.result,
                   limit.value_or(file::to_text(run_options.max_time) + " of virtual time"));
    }
    return live_run;
}

}  // namespace assize::scenarios
