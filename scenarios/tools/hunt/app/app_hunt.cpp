#include "scenarios/tools/hunt/app/app_hunt.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>
#include <deque>
#include <limits>
#include <map>
#include <utility>

#include "scenarios/format/plan_file.h"
#include "scenarios/os/cores.h"
#include "scenarios/tools/hunt/app/aimed_faults.h"
#include "scenarios/tools/hunt/app/shrink_by_sessions.h"
#include "scenarios/tools/hunt/findings.h"

namespace assize::scenarios {

namespace {

constexpr std::int64_t kSecondInNs = 1'000'000'000;
/// A single fault may last for at most one sixth of the hunt's time budget. If the user gave no
/// budget, kUsualBudgetSeconds counts as the budget.
constexpr std::int64_t kBudgetsForFault = 6;
constexpr std::int64_t kUsualBudgetSeconds = 300;
/// After shrinking, a plan is run kConfirmingSessions times. The plan counts as reliable if it
/// fails in at least this many of these sessions.
constexpr std::int64_t kReliableSessions = 8;
constexpr int kNothingRanStatus = 4;
constexpr int kUndecidedStatus = 2;
constexpr int kCannotWriteStatus = 74;

class ApplicationHunt {
public:
    explicit ApplicationHunt(const AppHuntOptions& options);
    sim::Result<HuntResult, NoHunt> go();

private:
    std::optional<NoHunt> learn();
    void search();
    std::optional<std::uint64_t> next_job();
    std::uint64_t seed_of(std::uint64_t job) const;
    void add(const std::shared_ptr<HuntedSession>& session);
    void describe(std::size_t kind, const TriedPlan& tried);
    void shrink(std::size_t kind, const TriedPlan& found);
    void try_plans(std::vector<TriedPlan>& plans, int tries, const std::string& signature);

    void start(std::uint64_t job, Plan plan);
    bool has_to_stop();
    std::int64_t left_ns() const;
    HuntResult& result() { return findings_.result(); }

    const AppHuntOptions& options_;
    /// The caller's options, changed so that each plan also gets the faults from
    /// with_aimed_faults().
    HuntOptions hunt_ = options_.hunt;
    const std::int64_t budget_seconds_ = hunt_.limits.budget_seconds.value_or(kUsualBudgetSeconds);
    /// Jobs below this number replay plans from the corpus. All other jobs run new seeds.
    const std::uint64_t replays_ = hunt_.shard.index == 0 ? hunt_.corpus.size() : 0;
    const Stopwatch stopwatch_;
    SessionPool pool_{options_.sessions};
    Findings findings_{hunt_};
    std::optional<FaultAims> aims_;
    std::int64_t first_ns_ = 0;    // The duration of the first session.
    std::int64_t longest_ns_ = 0;  // The duration of the longest session.
    std::uint64_t next_ = 0;
    /// The number of seeds that the hunt has covered so far. It is counted from the first seed to
    /// the highest seed whose session has ended.
    std::int64_t seeds_ = 0;
    /// The jobs that were cancelled to make room for shrinking, and must be started again.
    std::deque<std::uint64_t> postponed_;
    /// The plan that the report shows for each kind of failure. The key is an index in
    /// HuntResult::kinds.
    std::map<std::size_t, TriedPlan> kept_;
};

ApplicationHunt::ApplicationHunt(const AppHuntOptions& options) : options_(options) {
    hunt_.source.plan = [this](std::uint64_t seed) {
        Plan plan = options_.hunt.source.plan(seed);
        return aims_ ? with_aimed_faults(std::move(plan), *aims_) : plan;
    };
    // Remove the callback, so that Findings cannot report a failure before its description is
    // complete. describe() later calls the caller's callback from `options_`.
    hunt_.on_new_kind = nullptr;
    result().sessions.emplace();
}

sim::Result<HuntResult, NoHunt> ApplicationHunt::go() {
    if (auto refusal = learn()) return sim::Failure(std::move(*refusal));
    if (aims_) search();
    pool_.cancel();
    for (const auto& [kind, tried] : kept_) {
        if (tried.held_alone == 0) continue;
        result().sessions->notes.insert(fmt::format(
            "No single fault of the plan violated {}. Sessions tried with each fault: {}",
            result().kinds[kind].failure.property, tried.held_alone));
    }
    result().wall_ns = stopwatch_.elapsed_ns();
    result().parts.front().has_ended = true;
    return std::move(result());
}

std::optional<NoHunt> ApplicationHunt::learn() {
    start(replays_, hunt_.source.plan(seed_of(replays_)));
    std::shared_ptr<HuntedSession> first;
    while (!first && !has_to_stop()) first = pool_.take();
    if (result().interrupted) return std::nullopt;
    if (!result().errors.empty()) return NoHunt{result().errors.front(), kCannotWriteStatus};
    if (!first || !first->exit_status) {
        return NoHunt{
            "the first session, which has no added faults, did not end in time. COMMAND must exit, "
            "or catch up with a [[producer]]. If it only needs more time, raise --budget",
            kUndecidedStatus};
    }
    longest_ns_ = first_ns_ = first->wall_ns;
    const auto refuse = [&](std::string why, int status) {
        return NoHunt{std::move(why), *first->exit_status == 0 ? status : *first->exit_status,
                      first->end_of_output()};
    };
    const auto* seen = first->summary && first->summary->verdict.clients
                           ? &*first->summary->verdict.clients
                           : nullptr;
    if (!seen || seen->requests.empty()) {
        return refuse("COMMAND sent no request in the first session", kNothingRanStatus);
    }
    const Outcome outcome = outcome_of(*first, hunt_.of_run);
    if (!outcome.failures.empty()) {
        result().sessions->notes.insert("the first session failed, so no faults were added");
        add(first);
        return std::nullopt;
    }
    if (outcome.ending != Outcome::Ending::kHeld) {
        return refuse("the first session, which has no added faults, is undecided: " + outcome.why,
                      kUndecidedStatus);
    }
    if (seen->written.empty() && seen->read.empty()) {
        return refuse("nothing can be checked: COMMAND neither wrote nor read records",
                      kUndecidedStatus);
    }
    aims_ = {*seen, sim::Duration::seconds(budget_seconds_ / kBudgetsForFault)};
    result().sessions->unchecked = unchecked_in(*first);
    const auto* longer = std::ranges::upper_bound(kFaultSeconds.begin() + 1, kFaultSeconds.end(),
                                                  budget_seconds_ / kBudgetsForFault);
    if (longer != kFaultSeconds.end()) {
        result().sessions->unchecked.insert(
            fmt::format("faults of more than {} s. --budget {}m adds faults of {} s", *(longer - 1),
                        (*longer * kBudgetsForFault + 59) / 60, *longer));
    }
    if (!allows_broker_faults(first->plan)) {
        result().sessions->unchecked.insert("broker faults other than those in the scenario");
    }
    return std::nullopt;
}

// --- The search.

void ApplicationHunt::search() {
    while (!has_to_stop()) {
        if (pool_.has_room()) {
            const auto job = next_job();
            if (!job && pool_.is_empty()) return;
            if (job && *job < replays_) start(*job, hunt_.corpus[*job].plan);
            if (job && *job >= replays_) start(*job, hunt_.source.plan(seed_of(*job)));
        }
        if (const auto session = pool_.take()) add(session);
    }
}

/// Returns the next job to start, or std::nullopt if no more sessions should start.
std::optional<std::uint64_t> ApplicationHunt::next_job() {
    const HuntLimits& limits = hunt_.limits;
    if (limits.kinds && findings_.new_kinds() >= *limits.kinds) return std::nullopt;
    // Reserve enough time to finish the session, and to shrink its plan if it fails.
    const std::int64_t reserve =
        std::min(longest_ns_ * (hunt_.shrink ? 3 : 1), budget_seconds_ * kSecondInNs * 3 / 10);
    if (left_ns() < reserve) return std::nullopt;
    if (!postponed_.empty()) {
        const std::uint64_t job = postponed_.front();
        postponed_.pop_front();
        return job;
    }
    if (next_ < replays_) return next_++;
    // The --runs limit applies to all shards together, so count the earlier sessions of all shards.
    const std::uint64_t before = seed_of(next_) - hunt_.seed;
    if (limits.runs && std::cmp_greater_equal(before, *limits.runs)) return std::nullopt;
    return next_++;
}

std::uint64_t ApplicationHunt::seed_of(std::uint64_t job) const {
    return hunt_.seed + (job - replays_) * hunt_.shard.count + hunt_.shard.index;
}

void ApplicationHunt::add(const std::shared_ptr<HuntedSession>& session) {
    longest_ns_ = std::max(longest_ns_, session->wall_ns);
    for (const std::string& kind : fired_in(*session)) ++result().sessions->fired[kind];
    const Outcome outcome = outcome_of(*session, hunt_.of_run);
    if (session->job < replays_) {
        findings_.add_replayed(hunt_.corpus[session->job], outcome);
    } else {
        findings_.add_fresh(seed_of(session->job), outcome);
        // Derive the count from the highest job number, because sessions end in any order and some
        // are cancelled.
        seeds_ = std::max(seeds_, static_cast<std::int64_t>(session->job - replays_ + 1));
        result().parts.front().runs = seeds_;
    }
    const TriedPlan found{.plan = session->plan, .example = session};
    std::vector<FailureKind>& kinds = result().kinds;
    if (kept_.size() < kinds.size()) describe(kinds.size() - 1, found);
    const FailureKind* kind =
        outcome.failures.empty() ? nullptr : find_kind(kinds, outcome.failures.front());
    if (!hunt_.shrink || !kind || kind->was_known) return;
    // Shrink this session's plan if the failure has not been shrunk yet. Also shrink it if the
    // saved plan fails only sometimes and time remains, because the new plan may be more reliable.
    const bool is_worth_it =
        kind->failed_tries < kReliableSessions && left_ns() > session->wall_ns * 3;
    if (kind->tries == 0 || is_worth_it)
        shrink(static_cast<std::size_t>(kind - kinds.data()), found);
}

void ApplicationHunt::describe(std::size_t kind, const TriedPlan& tried) {
    FailureKind& described = result().kinds[kind];
    if (kept_[kind].example) kept_[kind].example->is_kept = false;
    kept_[kind] = tried;
    tried.example->is_kept = true;
    described.run_folder = tried.example->run.string();
    described.trace_hash = tried.example->summary ? tried.example->summary->trace_hash : 0;
    described.fault_lines = fault_lines_of(tried.plan);
    described.tries = tried.sessions;
    described.failed_tries = tried.failed;
    const std::string plan = described.plan_file.empty()
                                 ? (tried.example->run / "plan.toml").string()
                                 : described.plan_file;
    described.reproduce = "assize serve " + for_shell(plan) + options_.serve_rest;
    described.replay = tried.example->summary ? tried.example->summary->reproduce : "";
    if (options_.hunt.on_new_kind) options_.hunt.on_new_kind(result());
}

// --- Shrinking.

void ApplicationHunt::shrink(std::size_t kind, const TriedPlan& found) {
    for (const std::uint64_t job : pool_.cancel()) postponed_.push_back(job);
    const std::string signature = result().kinds[kind].failure.signature;
    const std::int64_t before = result().repeated;
    const TriedPlan best = shrink_by_sessions(
        found, {.run = [&](auto& plans, int tries) { try_plans(plans, tries, signature); },
                .has_time = [&](const TriedPlan& like,
                                int rounds) { return left_ns() > like.example->wall_ns * rounds; },
                .at_once = hunt_.workers});
    if (best.sessions < kConfirmingSessions && !result().interrupted) {
        result().sessions->notes.insert("the budget ended before a failure was fully shrunk");
    }
    if (best.failed <= result().kinds[kind].failed_tries && result().kinds[kind].tries > 0) return;
    if (best.sessions == 0) return;
    const Outcome outcome = outcome_of(*best.example, hunt_.of_run);
    findings_.add_shrunk(
        kind, {.plan = best.plan,
               .failure = *std::ranges::find(outcome.failures, signature, &Failure::signature),
               .tries = result().repeated - before,
               .events = outcome.stats.events,
               .events_at_first = outcome_of(*found.example, hunt_.of_run).stats.events});
    describe(kind, best);
}

void ApplicationHunt::try_plans(std::vector<TriedPlan>& plans, int tries,
                                const std::string& signature) {
    const auto has_winner = [&] {
        const auto first = std::ranges::find_if(
            plans, [](const TriedPlan& each) { return each.failed == each.sessions; });
        return first != plans.end() && first->failed == tries;
    };
    const std::size_t all = plans.size() * static_cast<std::size_t>(tries);
    std::size_t started = 0;
    while ((started < all || !pool_.is_empty()) && !has_winner() && !has_to_stop()) {
        if (started < all && pool_.has_room()) {
            const std::size_t job = started++ / static_cast<std::size_t>(tries);
            start(job, plans[job].plan);
        }
        const auto session = pool_.take();
        if (!session) continue;
        TriedPlan& tried = plans[session->job];
        ++result().repeated;
        ++tried.sessions;
        const Outcome outcome = outcome_of(*session, hunt_.of_run);
        if (std::ranges::count(outcome.failures, signature, &Failure::signature) == 0) continue;
        ++tried.failed;
        tried.example = session;
    }
    pool_.cancel();
}

// --- Time.

void ApplicationHunt::start(std::uint64_t job, Plan plan) {
    // Set a time limit, because an application can make progress forever, for example by sending
    // the same records again and again.
    sim::Duration waits = (plan.app->timeout + plan.phases.healing.within) * 2;
    for (const FaultPlan& each : plan.faults) waits += each.lasts.value_or(sim::Duration::zero());
    const std::int64_t limit_ns =
        first_ns_ == 0 ? budget_seconds_ * kSecondInNs : first_ns_ * 4 + waits.nanoseconds();
    const auto started = pool_.start(job, std::move(plan), limit_ns);
    if (!started) result().errors.push_back(started.error());
}

bool ApplicationHunt::has_to_stop() {
    result().wall_ns = stopwatch_.elapsed_ns();
    if (double load = 0; getloadavg(&load, 1) == 1 && load > 2 * number_of_cores()) {
        result().sessions->notes.insert(
            "the machine was overloaded, which can cause timeouts in the application. Lower -j");
    }
    if (hunt_.on_progress) hunt_.on_progress(result());
    if (hunt_.interrupted && hunt_.interrupted()) result().interrupted = true;
    return result().interrupted || !result().errors.empty() || left_ns() <= 0;
}

std::int64_t ApplicationHunt::left_ns() const {
    if (!hunt_.limits.budget_seconds) return std::numeric_limits<std::int64_t>::max();
    return budget_seconds_ * kSecondInNs - stopwatch_.elapsed_ns();
}

}  // namespace

sim::Result<HuntResult, NoHunt> hunt_application(const AppHuntOptions& options) {
    return ApplicationHunt(options).go();
}

}  // namespace assize::scenarios
