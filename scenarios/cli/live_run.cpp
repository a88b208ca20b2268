#include "scenarios/cli/live_run.h"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <cstdint>
#include <limits>
#include <memory>
#include <string_view>

#include "scenarios/cli/crash_guard.h"
#include "scenarios/cli/interrupt.h"
#include "scenarios/cli/options/seed.h"
#include "scenarios/cli/output/print_error.h"
#include "scenarios/cli/output/progress.h"
#include "scenarios/format/units.h"
#include "scenarios/run/history_file.h"

namespace assize::scenarios {

namespace {

constexpr std::string_view kCutShortNote = "the run was stopped at its limit: ";
constexpr std::string_view kSessionLimitNote = "the session reached its limit: ";

/// Records the history, and returns it after the run.
class HistoryKeeper final : public sim::TraceSubscriber {
public:
    HistoryKeeper(sim::Trace& trace, std::string& into) : recorder_(trace), into_(into) {}
    ~HistoryKeeper() override { into_ = recorder_.to_json_lines(); }
    HistoryKeeper(const HistoryKeeper&) = delete;
    HistoryKeeper& operator=(const HistoryKeeper&) = delete;

    void on_event(const sim::Event&) override {}

private:
    HistoryRecorder recorder_;
    std::string& into_;
};

/// A run that is not complete cannot show that all promises hold, or that an expected violation
/// does not happen. The violations that it has seen still count.
void leave_open(checkers::Verdict& verdict) {
    const auto is_violated = [&](const std::string& name) {
        const checkers::PropertyVerdict* property = verdict.find(name);
        return property && property->status == checkers::Status::kViolated;
    };
    std::erase_if(verdict.expectations, [&](const checkers::Expectation& each) {
        return !each.met && !is_violated(each.property);
    });
    // A client or node that had no time to recover is not stuck.
    std::erase_if(verdict.account.harms, [&](const checkers::ImpactTotal& each) {
        return each.harm == checkers::Harm::kStuck && !is_violated(each.property);
    });
    const auto is_unexpected_violation = [&](const checkers::PropertyVerdict& each) {
        if (each.status != checkers::Status::kViolated) return false;
        const auto expected =
            std::ranges::find(verdict.expectations, each.name, &checkers::Expectation::property);
        if (expected != verdict.expectations.end()) return !expected->met;
        return each.promise != checkers::Promise::kNone;
    };
    verdict.result = std::ranges::any_of(verdict.properties, is_unexpected_violation)
                         ? checkers::Result::kViolated
                         : checkers::Result::kUndecided;
}

void note_limit(RunResult& result, const std::string& limit) {
    const std::string note =
        fmt::format("{}{}", result.stopped_early ? kCutShortNote : kSessionLimitNote, limit);
    print_error(ExitCode::kUndecided, note);
    result.notes.insert(result.notes.begin(), note);
    if (result.stopped_early) {
        leave_open(result.verdict);
    } else if (result.verdict.result == checkers::Result::kHeld) {
        result.verdict.result = checkers::Result::kUndecided;
    }
}

/// Adds an option whose text `take` stores. It returns false if the text is not `expected`.
template <class Take>
CLI::Option* add_limit(CLI::App& parser, const std::string& name, const std::string& help,
                       const char* expected, Take take) {
    const auto take_or_refuse = [=](const std::string& text) {
        if (take(text)) return;
        throw CLI::ValidationError(fmt::format("{} is '{}'; it is {}", name, text, expected));
    };
    return parser.add_option_function<std::string>(name, take_or_refuse, help);
}

}  // namespace

void add_limits(CLI::App& parser, Limits& limits) {
    add_limit(parser, "--max-memory", "Stop at this memory; default: half of the machine's",
              "a size such as 500MB or 4GiB",
              [&limits](const std::string& text) {
                  limits.memory_bytes = file::read_bytes(text).value_or(0);
                  return limits.memory_bytes > 0;
              })
        ->type_name("SIZE");
    add_limit(parser, "--max-events",
              fmt::format("Stop after this many events; default: {}", limits.events),
              "a number from 1",
              [&limits](const std::string& text) {
                  const char* const end = text.data() + text.size();
                  const auto [last, error] = std::from_chars(text.data(), end, limits.events);
                  return error == std::errc() && last == end && limits.events > 0;
              })
        ->type_name("N");
    add_limit(parser, "--max-wall", "Stop after this real time; default: no limit",
              "a duration such as 60s or 5m",
              [&limits](const std::string& text) {
                  limits.wall = file::read_duration(text).value_or(sim::Duration::zero());
                  return limits.wall > sim::Duration::zero();
              })
        ->type_name("TIME");
}

bool was_cut_short(const std::vector<std::string>& notes) {
    return std::ranges::any_of(
        notes, [](const std::string& note) { return note.starts_with(kCutShortNote); });
}

LiveRun run_live(const Plan& plan, const LiveOptions& options, const CommonOptions& common) {
    LiveRun kept;
    ProgressLine progress(common, fmt::format("running {}", plan.scenario));
    RunOptions run_options{.reproduce = options.reproduce,
                           .trace_file = options.trace_file,
                           .max_events = std::numeric_limits<std::uint64_t>::max(),
                           .outside = options.outside};
    if (options.outside) run_options.max_time = sim::Duration::max();
    run_options.observers.push_back([&](sim::Trace& trace) {
        return std::make_unique<reports::EventRecorder>(trace, kept.log);
    });
    run_options.observers.push_back(
        [&](sim::Trace& trace) { return std::make_unique<HistoryKeeper>(trace, kept.history); });
    run_options.interrupted = [&] {
        if (options.ends_itself) return false;
        progress.show([&] {
            const auto at = kept.log.empty() ? sim::Duration::zero()
                                             : kept.log[kept.log.size() - 1].at.since_origin();
            return fmt::format("{} events, {} s of virtual time", kept.log.size(),
                               at / sim::Duration::seconds(1));
        });
        return InterruptGuard::asked_to_leave_off();
    };

    const std::string half_written = options.trace_file.empty() ? "" : options.trace_file + ".part";
    const InterruptGuard interrupt_guard;
    const CrashGuard crash_guard(
        fmt::format("assize: the code under test crashed, with seed {}\nreproduce  {}\n",
                    seed_text(plan.seed), options.reproduce),
        half_written);
    LimitGuard limit_guard(options.limits, options.reproduce, half_written);
    run_options.over_limit = [&] {
        return limit_guard.step(kept.log.size()) && !options.ends_itself;
    };
    run_options.on_last_event = [&] { limit_guard.stop_timer(); };
    kept.result = run(plan, run_options);

    const auto limit = limit_guard.reached();
    if (kept.result.stopped_early || (limit && options.ends_itself)) {
        note_limit(kept.result,
                   limit.value_or(file::to_text(run_options.max_time) + " of virtual time"));
    }
    return kept;
}

}  // namespace assize::scenarios
