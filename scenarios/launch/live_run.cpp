#include "scenarios/launch/live_run.h"

#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <csignal>
#include <cstddef>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <iterator>
#include <memory>
#include <utility>
#include <vector>

#include "checkers/verdict_inputs.h"
#include "reports/outline/outline_recorder.h"
#include "scenarios/console/interrupt.h"
#include "scenarios/console/print_error.h"
#include "scenarios/console/progress.h"
#include "scenarios/launch/load_plan.h"
#include "scenarios/launch/saved_run.h"
#include "scenarios/run/exit_code.h"
#include "scenarios/run/history_file.h"
#include "scenarios/run/monitor/metrics_history.h"
#include "scenarios/run/output.h"
#include "sim/native/os/output_file.h"

namespace assize::scenarios {
namespace {

/// Handles crashes of the program, such as a failed assertion or an invalid memory access. While
/// the guard exists, a crash is blamed on the code under test. The guard prints `message` to
/// standard error, removes the files and empty folders in `half_written`, and exits with
/// ExitCode::kCrashed. The guard also removes the files if an assertion of a checker ends the
/// program. Only one CrashGuard may exist at a time.
class CrashGuard : sim::NonCopyable {
public:
    CrashGuard(const std::string& message, std::vector<std::string> half_written);
    ~CrashGuard();
};

// Data for the signal handler, which must not allocate memory.
std::array<char, 1024> message_text;
std::vector<std::string> half_written_paths;
/// A separate stack for the handler, which is needed if a fiber's stack overflows.
std::array<std::byte, 64 * 1024> stack_of_handler;

constexpr std::array kCrashes{SIGABRT, SIGSEGV, SIGBUS, SIGFPE, SIGILL};

extern "C" void remove_half_written() {
    for (const std::string& path : half_written_paths) std::remove(path.c_str());
}

extern "C" void on_crash(int) {
    const std::size_t length = strnlen(message_text.data(), message_text.size());
    [[maybe_unused]] const auto written = write(STDERR_FILENO, message_text.data(), length);
    remove_half_written();
    _exit(static_cast<int>(ExitCode::kCrashed));
}

CrashGuard::CrashGuard(const std::string& message, std::vector<std::string> half_written) {
    message_text.fill('\0');
    message.copy(message_text.data(), message_text.size() - 1);
    half_written_paths = std::move(half_written);
    [[maybe_unused]] static const int registered = std::at_quick_exit(&remove_half_written);
    const stack_t stack{
        .ss_sp = stack_of_handler.data(), .ss_flags = 0, .ss_size = stack_of_handler.size()};
    sigaltstack(&stack, nullptr);
    struct sigaction action = {};
    action.sa_handler = &on_crash;
    action.sa_flags = SA_ONSTACK;
    for (const int signal : kCrashes) sigaction(signal, &action, nullptr);
}

CrashGuard::~CrashGuard() {
    half_written_paths.clear();
    struct sigaction action = {};
    action.sa_handler = SIG_DFL;
    for (const int signal : kCrashes) sigaction(signal, &action, nullptr);
    const stack_t none{.ss_sp = nullptr, .ss_flags = SS_DISABLE, .ss_size = 0};
    sigaltstack(&none, nullptr);
}

/// Records the operations of the clients in Jepsen's history format, and writes them to a file
/// after the run. If the file is not written, adds a note or an error to `outcome`.
class HistoryKeeper final : public sim::TraceSubscriber, sim::NonCopyable {
public:
    HistoryKeeper(sim::Trace& trace, const LiveOptions& options, RunResult& outcome)
        : recorder_(trace, options.history_sends_max), options_(options), outcome_(outcome) {}
    ~HistoryKeeper() override {
        if (!recorder_.is_whole()) {
            outcome_.notes.push_back(
                fmt::format("history.jsonl was not written, because the run has more than {} "
                            "sends; to write it, use: assize replay RUN --history FILE",
                            options_.history_sends_max));
            return;
        }
        const auto written =
            create_output(options_.history_file, OutputKind::kHistory)
                .and_then([&](os::OutputFile&& file) {
                    recorder_.write_lines([&](std::string_view line) { file.append(line); });
                    return file.write("");
                });
        if (!written) outcome_.file_errors.push_back(written.error());
    }

    void on_event(const sim::Event&) override {}
    bool takes_run(const sim::Event&) override { return true; }

private:
    HistoryRecorder recorder_;
    const LiveOptions& options_;
    RunResult& outcome_;
};

/// Collects metrics during the run, and writes them after it. Adds a note or an error to `outcome`.
class MetricsKeeper final : public sim::TraceSubscriber, sim::NonCopyable {
public:
    MetricsKeeper(RunOptions& run, const std::string& path, RunResult& outcome)
        : path_(path), outcome_(outcome) {
        run.after_step = [this](const World& world) { history_.after_step(world); };
    }
    ~MetricsKeeper() override {
        if (InterruptGuard::is_interrupt_requested()) return;
        const auto written =
            create_output(path_, OutputKind::kMetrics).and_then([&](os::OutputFile&& file) {
                return history_.write(file);
            });
        if (!written) outcome_.file_errors.push_back(written.error());
        outcome_.notes.push_back(
            fmt::format("metrics for every {} s of simulated time were written to {}",
                        history_.interval_seconds(), path_));
    }

    void on_event(const sim::Event&) override {}

private:
    monitor::MetricsHistory history_;
    const std::string& path_;
    RunResult& outcome_;
};

/// Adds the observers that write the optional files of a run.
void add_file_keepers(RunOptions& run, const LiveOptions& options, RunResult& outcome) {
    if (!options.history_file.empty()) {
        run.observers.push_back([&](sim::Trace& trace) {
            return std::make_unique<HistoryKeeper>(trace, options, outcome);
        });
    }
    if (!options.metrics_file.empty()) {
        run.observers.push_back([&](sim::Trace&) {
            return std::make_unique<MetricsKeeper>(run, options.metrics_file, outcome);
        });
    }
}

void note_limit(const std::string& limit, RunResult& result, checkers::OutsideEvidence& outside) {
    const std::string note =
        fmt::format("the {} its limit: {}",
                    result.stopped_early ? "run was stopped at" : "session reached", limit);
    print_error(ExitCode::kUndecided, note);
    result.notes.insert(result.notes.begin(), note);
    outside.unknowns.insert(outside.unknowns.begin(), note);
}

sim::Result<reports::EventLog::Origin, std::string> origin_of(const LiveOptions& options) {
    if (!options.trace_file.empty()) return reports::EventLog::Origin{.file = options.trace_file};
    const auto folder = TRY(os::make_private_folder());
    return reports::EventLog::Origin{.file = *folder / kTraceFile, .owner = folder};
}

os::PrivateFolder folder_for_nodes(const LiveOptions& options) {
    if (options.nodes_folder.empty()) return os::make_private_folder().value_or(nullptr);
    return std::make_shared<std::filesystem::path>(options.nodes_folder);
}

/// Returns the files that must be removed if the program ends in the middle of the run.
std::vector<std::string> leftovers_of(const reports::EventLog::Origin& origin) {
    std::vector<std::string> files;
    if (!origin.file.empty()) files.push_back(origin.file.string() + ".part");
    if (origin.owner) files.push_back(origin.file.parent_path().string());
    return files;
}

/// The most events that a log contains completely.
constexpr std::int64_t kMaxEventsInLog = 300'000;
/// The estimated memory for one event, both in the log and while the reports are generated.
constexpr std::int64_t kBytesOfEvent = 500;

bool is_long(const reports::RunOutline& outline, const Limits& limits) {
    return static_cast<std::int64_t>(outline.events) >
           std::min(kMaxEventsInLog, limits.memory_bytes / kBytesOfEvent);
}

/// Returns true if the log should be filled during the run, which is cheaper than parsing the trace
/// file. A run that becomes too long discards that log, and its limit on memory must not notice it.
bool fills_log(const Plan& plan, const LiveOptions& options) {
    std::int64_t partitions = 0;
    for (const TopicPlan& topic : plan.topics) partitions += topic.partitions;
    return !options.external_clients && !has_real_processes(plan) && partitions <= 1000 &&
           plan.phases.faults <= sim::Duration::seconds(600) &&
           options.limits.memory_bytes >= 8 * kMaxEventsInLog * kBytesOfEvent;
}

void add_recorder(RunOptions& run, reports::EventLog& log) {
    run.observers.push_back([&log](sim::Trace& trace) {
        return std::make_unique<reports::EventRecorder>(trace, log, kMaxEventsInLog);
    });
}

void read_log(const reports::EventLog::Origin& origin, LiveRun& live_run) {
    RunResult& result = live_run.result;
    if (result.interrupted || result.stats.events == 0) return;
    if (!origin.outline && live_run.log.size() == result.stats.events) {
        live_run.log.set_origin(origin);
        live_run.log.set_time_zero(result.verdict.time_zero);
        return;
    }
    auto excerpt = read_events(origin, result.verdict);
    if (excerpt) {
        live_run.log = std::move(excerpt->log);
    } else {
        result.file_errors.push_back(excerpt.error());
    }
}

}  // namespace

LiveRun run_live(const Plan& plan, const LiveOptions& options, const CommonOptions& common) {
    LiveRun live_run;
    auto origin = origin_of(options);
    RunResult of_files;
    if (!origin) {
        of_files.file_errors.push_back(origin.error());
        origin = reports::EventLog::Origin{};
    }
    if (has_real_processes(plan)) live_run.nodes_folder = folder_for_nodes(options);
    ProgressLine progress(common, fmt::format("running {}", plan.scenario));
    RunOptions run_options{.reproduce = options.reproduce,
                           .trace_file = origin->file.string(),
                           .external_clients = options.external_clients,
                           .caveats = options.caveats,
                           .on_begin = options.on_begin,
                           .sees_nodes = options.sees_nodes,
                           .nodes_folder = live_run.nodes_folder ? *live_run.nodes_folder : "",
                           .real_time = options.real_time,
                           .strict = options.strict};
    const auto outline = std::make_shared<reports::RunOutline>();
    run_options.observers.push_back([&](sim::Trace& trace) {
        auto recorder = std::make_unique<reports::OutlineRecorder>(trace, *outline);
        if (options.on_trace) options.on_trace(trace, *recorder);
        return recorder;
    });
    if (fills_log(plan, options)) add_recorder(run_options, live_run.log);
    add_file_keepers(run_options, options, of_files);
    run_options.interrupted = [&] {
        if (options.ends_itself) return false;
        progress.show([&] {
            return fmt::format("{} events, {} s of {} time", outline->events,
                               outline->last_ns / sim::Duration::seconds(1).nanoseconds(),
                               options.real_time ? "real" : "simulated");
        });
        return InterruptGuard::is_interrupt_requested();
    };

    const std::vector<std::string> half_written = leftovers_of(*origin);
    const InterruptGuard interrupt_guard;
    const CrashGuard crash_guard(
        fmt::format("assize: the simulation crashed with seed {}\nReproduce:  {}\n",
                    seed_text(plan.seed), options.reproduce),
        half_written);
    LimitGuard limit_guard(options.limits, options.reproduce, half_written);
    run_options.over_limit = [&](std::uint64_t events) {
        return limit_guard.step(events) && !options.ends_itself;
    };
    run_options.on_last_event = [&] { limit_guard.stop_timer(); };
    run_options.before_verdict = [&](RunResult& result, auto& required, auto& outside) {
        if (options.before_verdict) options.before_verdict(result, required, outside);
        const auto limit = result.livelock ? result.livelock : limit_guard.reached();
        live_run.is_at_limit = limit && (result.stopped_early || options.ends_itself);
        if (live_run.is_at_limit) note_limit(*limit, result, outside);
    };
    live_run.result = run(plan, run_options);
    std::ranges::move(of_files.notes, std::back_inserter(live_run.result.notes));
    std::ranges::move(of_files.file_errors, std::back_inserter(live_run.result.file_errors));

    // Take the number of events from the run's statistics, because the trace file is missing the
    // events of the teardown.
    outline->events = live_run.result.stats.events;
    if (is_long(*outline, options.limits)) origin->outline = outline;
    live_run.is_brief = !origin->outline && options.is_brief && options.is_brief(live_run.result);
    if (!live_run.is_brief) read_log(*origin, live_run);
    return live_run;
}

}  // namespace assize::scenarios
