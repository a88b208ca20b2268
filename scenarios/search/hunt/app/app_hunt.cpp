#include "scenarios/search/hunt/app/app_hunt.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstdlib>
#include <limits>
#include <map>
#include <utility>

#include "checkers/core/property_table.h"
#include "reports/words/quoting.h"
#include "scenarios/plan/format/plan_file.h"
#include "scenarios/plan/permissions.h"
#include "scenarios/plan/quantity_text.h"
#include "scenarios/search/batch/run_jobs.h"
#include "scenarios/search/hunt/app/aimed_faults.h"
#include "scenarios/search/hunt/app/service_faults.h"
#include "scenarios/search/hunt/app/shrink_by_sessions.h"
#include "scenarios/search/hunt/findings.h"
#include "scenarios/serve/app/references.h"
#include "sim/native/os/cores.h"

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
/// Faults may be this many times as long in virtual time, which passes faster than real time.
constexpr std::int64_t kSpeedOfVirtualTime = 10;
/// The most plans that are shrunk for one kind of failure, in the search for a reliable plan.
constexpr int kShrinksOfKind = 3;
/// The jobs from this number on are the candidates of the shrinker.
constexpr std::uint64_t kFirstTrialJob = std::uint64_t{1} << 62U;
constexpr int kNothingRanStatus = 4;
constexpr int kUndecidedStatus = 2;
constexpr int kCannotWriteStatus = 74;

class ApplicationHunt {
public:
    explicit ApplicationHunt(const AppHuntOptions& options);
    sim::Result<HuntResult, NoHunt> go();

private:
    std::optional<NoHunt> learn();
    void note_lengths(const Plan& plan, const FaultAims& aims);
    void search();
    bool start_next();
    Plan plan_for(std::uint64_t job, sim::Duration time);
    bool has_enough_kinds() const;
    void on_end_of_search(const std::shared_ptr<HuntedSession>& session);
    void add(const std::shared_ptr<HuntedSession>& session);
    void describe(std::size_t kind, const TriedPlan& tried);
    void shrink(std::size_t kind, const std::shared_ptr<HuntedSession>& session);
    void try_plans(std::vector<TriedPlan>& plans, int tries, const std::string& signature);

    void start(std::uint64_t job, Plan plan);
    bool has_to_stop();
    std::int64_t left_ns() const;
    HuntResult& result() { return findings_.result(); }

    const AppHuntOptions& options_;
    /// The caller's options, changed so that Findings gets the plan of the session that is added.
    HuntOptions hunt_ = options_.hunt;
    const std::int64_t budget_seconds_ = hunt_.limits.budget_seconds.value_or(kUsualBudgetSeconds);
    /// True if the plan determines a session, so that one session is enough to judge the plan.
    const bool is_exact_ = options_.sessions.has_virtual_time;
    const int confirmations_ = is_exact_ ? 1 : kConfirmingSessions;
    const std::int64_t speed_ = is_exact_ ? kSpeedOfVirtualTime : 1;
    const HuntJobs jobs_{hunt_};
    const os::Stopwatch stopwatch_;
    SessionPool pool_{options_.sessions};
    Findings findings_{hunt_};
    const Plan first_plan_ = hunt_.source.plan(jobs_.seed_of_run(0));
    std::string references_;  // The results of first_plan_ without faults, if it has any.
    std::optional<FaultSearch> faults_;
    std::vector<ServiceRequests> service_requests_;
    std::int64_t first_ns_ = 0;  // The duration of the first session.
    std::uint64_t next_ = 0;
    /// The number of seeds that the hunt has covered so far. It is counted from the first seed to
    /// the highest seed whose session has ended.
    std::int64_t seeds_ = 0;
    /// The sessions that wait to be shrunk, and the number of plans that have been shrunk. The key
    /// is an index in HuntResult::kinds.
    std::map<std::size_t, std::shared_ptr<HuntedSession>> unshrunk_;
    std::map<std::size_t, int> shrinks_;
    /// The sessions whose plans are running again without the errors that excuse them, by job.
    std::map<std::uint64_t, std::shared_ptr<HuntedSession>> excused_;
    /// The sessions of HuntResult::examples, with the same keys.
    std::map<std::string, std::shared_ptr<HuntedSession>> examples_;
    /// The plan that the report shows for each kind of failure. The key is an index in
    /// HuntResult::kinds.
    std::map<std::size_t, TriedPlan> kept_;
};

ApplicationHunt::ApplicationHunt(const AppHuntOptions& options) : options_(options) {
    // A seed does not determine a session, whose faults also depend on the earlier sessions.
    hunt_.source.reproduce = [this](std::uint64_t) { return hunt_.command; };
    // Remove the callback, so that Findings cannot report a failure before its description is
    // complete. describe() later calls the caller's callback from `options_`.
    hunt_.on_new_kind = nullptr;
    result().sessions.emplace();
}

sim::Result<HuntResult, NoHunt> ApplicationHunt::go() {
    if (auto rejection = learn()) return sim::Failure(std::move(*rejection));
    search();
    pool_.cancel();
    for (const auto& [key, session] : examples_) {
        session->is_kept = true;
        result().examples[key].reproduce =
            "assize serve " + reports::for_shell((session->run / "plan.toml").string()) +
            options_.serve_rest;
    }
    for (const auto& [kind, tried] : kept_) {
        if (tried.held_with_fewer == 0) continue;
        result().sessions->notes.insert(
            fmt::format("The plan did not violate {} without any one of its faults. Sessions tried "
                        "for each fault: {}",
                        result().kinds[kind].failure.property, tried.held_with_fewer));
    }
    result().wall_ns = stopwatch_.elapsed_ns();
    result().parts.front().has_ended = true;
    return std::move(result());
}

std::optional<NoHunt> ApplicationHunt::learn() {
    if (!first_plan_.app->results.empty()) {
        std::vector<std::string> words = options_.clock_options;
        words.push_back(fmt::format("--max-wall={}s", budget_seconds_));
        references_ =
            serve::run_references(first_plan_, words, options_.sessions.command, is_exact_);
    }
    start(jobs_.first_new_job(), first_plan_);
    const auto first = pool_.take([this] { return has_to_stop(); }).value_or(nullptr);
    if (result().interrupted) return std::nullopt;
    if (!result().errors.empty()) return NoHunt{result().errors.front(), kCannotWriteStatus};
    const Outcome outcome = outcome_of(*first, hunt_.of_run);
    if (first->was_cut_off && outcome.failures.empty()) {
        return NoHunt{
            "the first session, which has no added faults, did not end in time. COMMAND must exit, "
            "or catch up with a [[producer]]. If it only needs more time, raise --budget",
            kUndecidedStatus};
    }
    first_ns_ = first->wall_ns;
    const auto reject = [&](std::string why, int status) {
        const int own = first->exit_status.value_or(0);
        return NoHunt{std::move(why), own == 0 ? status : own, first->end_of_output()};
    };
    const auto* seen = first->summary && first->summary->verdict.clients
                           ? &*first->summary->verdict.clients
                           : nullptr;
    if (!seen || seen->requests.empty()) {
        return reject("COMMAND sent no request in the first session", kNothingRanStatus);
    }
    if (!outcome.failures.empty()) {
        result().sessions->notes.insert("the first session failed, so no faults were added");
        add(first);
        return std::nullopt;
    }
    if (outcome.ending != Outcome::Ending::kHeld) {
        return reject("the first session, which has no added faults, is undecided: " + outcome.why,
                      kUndecidedStatus);
    }
    if (seen->written.empty() && seen->read.empty()) {
        return reject("nothing can be checked: COMMAND neither wrote nor read records",
                      kUndecidedStatus);
    }
    const FaultAims aims{*seen, sim::Duration::seconds(budget_seconds_ * speed_ / kBudgetsForFault),
                         stated_timeouts(first->run)};
    faults_.emplace(aims);
    service_requests_ = requests_to_services(first->run);
    result().sessions->is_app_unchecked = first->summary->verdict.is_app_unchecked;
    result().sessions->unchecked = unchecked_in(*first);
    note_lengths(first->plan, aims);
    if (!allows_broker_faults(first->plan)) {
        result().sessions->unchecked.insert("broker faults other than those in the scenario");
    }
    return std::nullopt;
}

/// Reports where the durations of faults come from, and which durations the budget excludes.
void ApplicationHunt::note_lengths(const Plan& plan, const FaultAims& aims) {
    SessionCounts& counts = *result().sessions;
    std::set<sim::Duration> lengths;
    std::vector<std::string> stated;
    for (const std::int64_t each : kFaultSeconds) lengths.insert(sim::Duration::seconds(each));
    for (const sim::Duration each : aims.timeouts) {
        lengths.insert(beyond_timeout(each));
        stated.push_back(to_words(each));
    }
    if (!stated.empty())
        counts.notes.insert(
            fmt::format("The requests state timeouts of {}", fmt::join(stated, ", ")));
    const auto longer = lengths.upper_bound(std::max(aims.longest, *lengths.begin()));
    const auto seconds = [](sim::Duration each) { return each / sim::Duration::seconds(1); };
    if (longer != lengths.end()) {
        counts.unchecked.insert(fmt::format(
            "faults of more than {} s. --budget {}m adds faults of {} s",
            seconds(*std::prev(longer)),
            (seconds(*longer) * kBudgetsForFault - 1) / (60 * speed_) + 1, seconds(*longer)));
    }
    const std::int64_t outage = seconds(length_of_outage(*plan.app));
    if (outage * 3 <= budget_seconds_ * speed_) return;
    counts.unchecked.insert(fmt::format(
        "a broker that stays down for longer than the timeout in [app]. It requires --budget {}m",
        (outage * 3 - 1) / (60 * speed_) + 1));
}

// --- The search.

void ApplicationHunt::search() {
    const auto is_paused = [this] {
        return has_to_stop() || has_enough_kinds() || !unshrunk_.empty();
    };
    const auto on_end = [this](const auto& session) { on_end_of_search(session); };
    while (true) {
        run_jobs(pool_, [this] { return start_next(); }, on_end, is_paused);
        if (has_to_stop() || unshrunk_.empty()) return;
        // A failure that has not been shrunk yet comes before one whose plan is only unreliable.
        const auto found = unshrunk_.extract(std::ranges::min_element(
            unshrunk_, {}, [&](const auto& each) { return shrinks_[each.first]; }));
        shrink(found.key(), found.mapped());
    }
}

/// Starts the next session of the search. Returns false if the search has ended.
bool ApplicationHunt::start_next() {
    // Reserve the time to finish a session and to shrink its plan. Shrinking takes about four
    // rounds, with about 25 sessions in all.
    const std::int64_t reserve =
        std::min(hunt_.shrink ? first_ns_ * 5 + pool_.pace_ns() * 25 : first_ns_ * 2,
                 budget_seconds_ * kSecondInNs * 3 / 10);
    if (!faults_ || has_enough_kinds() || left_ns() < reserve) return false;
    if (!jobs_.is_within_runs(next_)) return false;
    const std::uint64_t job = next_++;
    // Long faults are tried only early, because shrinking has to repeat them.
    const auto time = sim::Duration::nanoseconds(
        std::min((left_ns() - reserve) / 5 * 3, budget_seconds_ * kSecondInNs / 3));
    start(job, jobs_.is_replay(job) ? hunt_.corpus[job].plan : plan_for(job, time * speed_));
    return true;
}

Plan ApplicationHunt::plan_for(std::uint64_t job, sim::Duration time) {
    Plan plan = options_.hunt.source.plan(jobs_.seed(job));
    // Results can be compared only if the input is the same.
    if (!references_.empty()) plan.producers = first_plan_.producers;
    if (plan.app->services.empty() || jobs_.run(job) % 2 == 1)
        return faults_->with_faults(plan, time);
    return with_service_faults(plan, service_requests_, std::min(time, faults_->longest()));
}

bool ApplicationHunt::has_enough_kinds() const {
    return hunt_.limits.kinds && findings_.new_kinds() >= *hunt_.limits.kinds;
}

/// An error at which an application may give up excuses it only if it gets stuck because of that
/// error. A second session without such errors shows whether that is so.
void ApplicationHunt::on_end_of_search(const std::shared_ptr<HuntedSession>& session) {
    if (const auto first = excused_.extract(session->job)) {
        ++result().repeated;
        return add(outcome_of(*session, hunt_.of_run).failures.empty() ? first.mapped() : session);
    }
    if (!may_have_given_up(*session) || !outcome_of(*session, hunt_.of_run).failures.empty())
        return add(session);
    const Plan effective = effective_plan(*session);
    Plan plan = with_only_faults(
        effective, [&](std::size_t i) { return !may_stop_application(effective.faults[i]); });
    if (plan.faults.empty()) return add(session);
    excused_[session->job] = session;
    start(session->job, std::move(plan));
}

void ApplicationHunt::add(const std::shared_ptr<HuntedSession>& session) {
    if (session->summary) {
        for (const FaultPlan& each : effective_plan(*session).faults)
            ++result().sessions->fired[kind_in_words(each.action)];
        const checkers::Verdict& verdict = session->summary->verdict;
        const auto* sent = verdict.find(checkers::Property::kOrderProducer);
        const auto* stated = verdict.find(checkers::Property::kAppOrder);
        if (sent && sent->has_violation() && stated &&
            stated->guaranteed == checkers::Guaranteed::kNo)
            result().sessions->notes.insert(
                "A producer reordered its records. If the application needs their order, add "
                "order = \"partition\" to its [[app.delivery]]");
    }
    const Outcome outcome = outcome_of(*session, hunt_.of_run);
    if (jobs_.is_replay(session->job)) {
        findings_.add_replayed(hunt_.corpus[session->job], outcome);
    } else {
        const std::uint64_t seed = jobs_.seed(session->job);
        hunt_.source.plan = [plan = session->plan](std::uint64_t) { return plan; };
        findings_.add_fresh(seed, outcome);
        for (const auto& [key, example] : result().examples) {
            if (example.seed == seed) examples_[key] = session;
        }
        if (faults_ && session->summary)
            faults_->learn(session->plan, reactions_to_faults(session->run));
        // Derive the count from the highest job number, because sessions end in any order and some
        // are cancelled.
        seeds_ = std::max(seeds_, static_cast<std::int64_t>(jobs_.run(session->job) + 1));
        result().parts.front().runs = seeds_;
    }
    std::vector<FailureKind>& kinds = result().kinds;
    if (kept_.size() < kinds.size())
        describe(kinds.size() - 1, {.plan = session->plan, .example = session});
    const FailureKind* kind =
        outcome.failures.empty() ? nullptr : find_kind(kinds, outcome.failures.front());
    if (!hunt_.shrink || !kind || kind->was_known) return;
    // Keep the shortest session with this failure, because it is the quickest to shrink.
    auto& waiting = unshrunk_[static_cast<std::size_t>(kind - kinds.data())];
    if (!waiting || session->wall_ns < waiting->wall_ns) waiting = session;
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
    described.reproduce = "assize serve " + reports::for_shell(plan) + options_.serve_rest;
    described.replay = tried.example->summary ? tried.example->summary->reproduce : "";
    if (is_exact_)
        described.replay =
            "assize replay " + reports::for_shell(described.run_folder) + permission_options();
    if (options_.hunt.on_new_kind) options_.hunt.on_new_kind(result());
}

// --- Shrinking.

void ApplicationHunt::shrink(std::size_t kind, const std::shared_ptr<HuntedSession>& session) {
    const auto has_time = [&](const TriedPlan& like, int rounds) {
        return left_ns() > like.example->wall_ns * rounds + pool_.pace_ns() * confirmations_;
    };
    const TriedPlan found{.plan = effective_plan(*session), .example = session};
    // Shrink another plan only if the saved plan is unreliable and time remains.
    const bool is_reliable =
        result().kinds[kind].failed_tries >= (is_exact_ ? 1 : kReliableSessions);
    if (shrinks_[kind] > 0 &&
        (is_reliable || shrinks_[kind] == kShrinksOfKind || !has_time(found, 4)))
        return;
    ++shrinks_[kind];
    if (has_enough_kinds()) pool_.cancel();
    const std::string signature = result().kinds[kind].failure.signature;
    const std::int64_t before = result().repeated;
    SessionTrials trials{.run = [&](auto& plans, int tries) { try_plans(plans, tries, signature); },
                         .has_time = has_time,
                         .confirmations = confirmations_};
    if (is_exact_) trials.tries = 1;
    const TriedPlan best = shrink_by_sessions(found, trials);
    if (best.sessions < confirmations_ && shrinks_[kind] == 1 && !result().interrupted) {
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
    std::size_t ended = 0;
    const auto start_candidate = [&] {
        // The search continues while the candidates run, but leaves room for the next candidates.
        if (started == all)
            return pool_.running() + kConfirmingSessions < hunt_.workers && start_next();
        const std::size_t index = started++ / static_cast<std::size_t>(tries);
        start(kFirstTrialJob + index, plans[index].plan);
        return true;
    };
    const auto on_end = [&](const std::shared_ptr<HuntedSession>& session) {
        if (session->job < kFirstTrialJob) return on_end_of_search(session);
        TriedPlan& tried = plans[session->job - kFirstTrialJob];
        ++ended;
        ++result().repeated;
        ++tried.sessions;
        const Outcome outcome = outcome_of(*session, hunt_.of_run);
        if (std::ranges::count(outcome.failures, signature, &Failure::signature) == 0) return;
        ++tried.failed;
        tried.example = session;
    };
    run_jobs(pool_, start_candidate, on_end,
             [&] { return ended == all || has_winner() || has_to_stop() || left_ns() <= 0; });
    pool_.cancel(kFirstTrialJob);
}

// --- Time.

void ApplicationHunt::start(std::uint64_t job, Plan plan) {
    // Set a time limit, because an application can make progress forever, for example by sending
    // the same records again and again.
    sim::Duration waits = (plan.app->timeout + plan.phases.healing.within) * 2;
    for (const DeliveryPlan& each : plan.app->deliveries)
        waits += each.within.value_or(sim::Duration::zero());
    for (const FaultPlan& each : plan.faults) waits += each.lasts.value_or(sim::Duration::zero());
    const std::int64_t limit_ns =
        first_ns_ == 0 ? budget_seconds_ * kSecondInNs : first_ns_ * 4 + waits.nanoseconds();
    // A plan of the corpus may have another input.
    const bool is_comparable =
        plan.producers == first_plan_.producers && plan.app == first_plan_.app;
    const auto started = pool_.start(job, std::move(plan), std::min(limit_ns, left_ns()),
                                     is_comparable ? references_ : "");
    if (!started) result().errors.push_back(started.error());
}

bool ApplicationHunt::has_to_stop() {
    result().wall_ns = stopwatch_.elapsed_ns();
    if (double load = 0;
        !is_exact_ && getloadavg(&load, 1) == 1 && load > 2 * os::number_of_cores()) {
        result().sessions->notes.insert(
            "the machine was overloaded, which can cause timeouts in the application. Lower -j");
    }
    if (hunt_.on_progress) hunt_.on_progress(result());
    if (hunt_.interrupted && hunt_.interrupted()) result().interrupted = true;
    return result().interrupted || !result().errors.empty();
}

/// Returns the time until the running sessions are cut off. They then need a few seconds to stop
/// the application and to write their verdicts.
std::int64_t ApplicationHunt::left_ns() const {
    if (!hunt_.limits.budget_seconds) return std::numeric_limits<std::int64_t>::max();
    const std::int64_t ending = std::min<std::int64_t>(budget_seconds_ / 20, 5);
    return (budget_seconds_ - ending) * kSecondInNs - stopwatch_.elapsed_ns();
}

}  // namespace

sim::Result<HuntResult, NoHunt> hunt_application(const AppHuntOptions& options) {
    return ApplicationHunt(options).go();
}

}  // namespace assize::scenarios
