#include "scenarios/run/experiments/reruns.h"

#include <fcntl.h>
#include <poll.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <csignal>
#include <deque>
#include <type_traits>

#include "checkers/verdict.h"
#include "sim/native/os/owned_descriptor.h"
#include "sim/non_copyable.h"

namespace assize::scenarios {

namespace {

/// A child process that computes one result. A variation may crash although the original run did
/// not, and that must not cost the user the report.
class RerunProcess : sim::NonCopyable {
public:
    explicit RerunProcess(const std::function<Rerun()>& compute) {
        std::array<int, 2> ends{};
        if (pipe(ends.data()) != 0) return;
        output_ = os::OwnedDescriptor(ends[0]);
        const os::OwnedDescriptor input(ends[1]);
        process_ = fork();
        if (process_ == 0) respond(compute, input.get());
    }
    ~RerunProcess() {
        if (process_ <= 0) return;
        kill(process_, SIGKILL);
        waitpid(process_, nullptr, 0);
    }

    Rerun wait(const std::function<bool()>& interrupted) const {
        pollfd ready{.fd = output_.get(), .events = POLLIN, .revents = 0};
        while (process_ > 0 && poll(&ready, 1, 1) <= 0) {
            if (interrupted()) return {};
        }
        Rerun result;
        return read(output_.get(), &result, sizeof result) == sizeof result ? result : Rerun();
    }

private:
    [[noreturn]] static void respond(const std::function<Rerun()>& compute, int to) noexcept {
        static_assert(std::is_trivially_copyable_v<Rerun>);
        prctl(PR_SET_PDEATHSIG, SIGKILL);
        const int null = open("/dev/null", O_WRONLY);
        for (const int stream : {STDOUT_FILENO, STDERR_FILENO}) dup2(null, stream);
        const Rerun result = compute();
        _exit(write(to, &result, sizeof result) < 0);
    }

    os::OwnedDescriptor output_;
    pid_t process_ = -1;
};

bool is_missing_violation(const checkers::Objection& objection) {
    return objection.kind == checkers::Objection::Kind::kNotAsExpected &&
           objection.expectation->expected != checkers::Status::kHeld;
}

checkers::Status status_in(const checkers::Verdict& verdict, const checkers::Expectation& about) {
    if (const auto* property = verdict.find(about.property)) return property->status;
    const bool has_occurred =
        std::ranges::count(verdict.caveats(), about.caveat, &checkers::CaveatInfo::id) > 0;
    return has_occurred ? checkers::Status::kViolated : checkers::Status::kHeld;
}

}  // namespace

std::vector<Rerun> Reruns::run_each(std::size_t count,
                                    const std::function<Plan(std::size_t)>& plan_at,
                                    const std::function<bool(const Rerun&)>& suffices) {
    const auto usual = static_cast<std::int64_t>(original_.stats.events);
    const auto interrupted = [&] { return options_.interrupted && options_.interrupted(runs_); };
    std::vector<Rerun> results;
    // Later runs start ahead of time, but only the results that are taken count against the budget.
    std::deque<RerunProcess> running;
    while (results.size() < count && events_ + usual <= options_.max_events && !interrupted()) {
        for (std::size_t next = results.size() + running.size();
             next < count && std::ssize(running) < options_.workers; ++next)
            running.emplace_back([&] { return run_here(plan_at(next)); });
        const Rerun& result = results.emplace_back(running.front().wait(interrupted));
        running.pop_front();
        events_ += result.events > 0 ? result.events : usual;
        runs_ += 1;
        if (suffices && suffices(result)) return results;
    }
    results.resize(count);
    return results;
}

Rerun Reruns::run_here(const Plan& plan) const {
    // A variation that does not recover runs until its time for healing is over.
    const std::uint64_t most = 3 * original_.stats.events + 300'000;
    const RunResult result =
        run(plan, {.over_limit = [&](std::uint64_t events) { return events > most; },
                   .caveats = original_.verdict.policy,
                   .sees_nodes = original_.verdict.not_checked.empty(),
                   .strict = original_.verdict.is_strict});
    const auto events = static_cast<std::int64_t>(result.stats.events);
    if (!result.has_verdict() || result.stopped_early) return {.events = events};
    const bool is_decided =
        why_undecided(result.verdict).empty() || !why_undecided(original_.verdict).empty();
    Rerun rerun{.has_verdict = true,
                .is_conclusive = is_decided && result.errors.size() <= original_.errors.size(),
                .shows_same_effect = checkers::shows_same_effect(original_.verdict, result.verdict),
                .writes_to_same_partitions =
                    checkers::writes_to_same_partitions(original_.verdict, result.verdict),
                .effects = checkers::measure_effects(result.verdict),
                .events = events,
                .passes = std::ranges::all_of(objections_to(result.verdict), is_missing_violation)};
    const std::vector<checkers::Expectation>& expected = original_.verdict.expectations;
    for (std::size_t i = 0; i < std::min(expected.size(), rerun.statuses.size()); ++i)
        rerun.statuses[i] = status_in(result.verdict, expected[i]);
    return rerun;
}

Plan Reruns::with_other_timing(Plan plan, std::uint64_t number) const {
    if (!plan.reseed)
        plan.reseed = {.at = original_.verdict.time_zero.since_origin(), .seed = plan.seed};
    plan.reseed->seed += number;
    return plan;
}

}  // namespace assize::scenarios
