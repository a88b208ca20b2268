#include "scenarios/search/hunt/app/app_hunt.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>
#include <limits>
#include <map>
#include <ranges>
#include <set>
#include <utility>

#include "checkers/core/property_table.h"
#include "reports/words/quoting.h"
#include "reports/words/sentences.h"
#include "scenarios/plan/format/plan_file.h"
#include "scenarios/plan/permissions.h"
#include "scenarios/plan/quantity_text.h"
#include "scenarios/run/runner/runner.h"
#include "scenarios/search/batch/saved_plan.h"
#include "scenarios/search/batch/shrink/removal.h"
#include "scenarios/search/hunt/app/observed_requests.h"
#include "scenarios/search/hunt/app/session_faults.h"
#include "scenarios/search/hunt/findings.h"
#include "scenarios/search/hunt/systematic_source.h"
#include "scenarios/serve/app/cost_words.h"
#include "scenarios/serve/app/references.h"
#include "sim/native/os/cores.h"

namespace assize::scenarios {

namespace {

constexpr std::int64_t kSecondInNs = 1'000'000'000;
/// A single fault may last for at most one third of the hunt's time budget. If the user gave no
/// budget, kUsualBudgetSeconds counts as the budget.
constexpr std::int64_t kBudgetsForFault = 3;
constexpr std::int64_t kUsualBudgetSeconds = 300;
/// After shrinking, a plan is run kConfirmingSessions times. The plan counts as reliable if it
/// fails in at least this many of these sessions.
constexpr int kConfirmingSessions = 10;
constexpr std::int64_t kReliableSessions = 8;
/// Faults may be this many times as long in virtual time, which passes faster than real time.
constexpr std::int64_t kSpeedOfVirtualTime = 10;
/// The most plans that are shrunk for one kind of failure, in the search for a reliable plan.
constexpr int kShrinksOfKind = 3;
/// The time that is reserved for shrinking has room for faults of this length.
constexpr std::int64_t kAlwaysFittingSeconds = 10;
/// The budget of the hunt ends the shrinking, so the shrinker's own limit is never reached.
constexpr int kNoLimitSeconds = 10'000'000;
constexpr int kUndecidedStatus = 2;
constexpr int kCannotWriteStatus = 74;

class ApplicationHunt {
public:
    explicit ApplicationHunt(const AppHuntOptions& options);
    sim::Result<HuntResult, NoHunt> go();
    sim::Result<Plan, NoHunt> plan_of_case();

private:
    struct Job {
        enum class Purpose : std::uint8_t {
            kSearch,   // `number` is a job of HuntJobs.
            kListing,  // `number` is a case that runs only to list the steps of its recovery.
            kTrial,    // `number` is a job of the shrinker.
        };
        Purpose purpose;
        std::uint64_t number;
        bool may_skip_setup = false;
    };
    using Purpose = Job::Purpose;
    class Trials;

    std::optional<NoHunt> learn();
    void make_cases(const ProgramRun& first, const checkers::ClientsSummary& seen);
    void search();
    bool start_next();
    bool list_recoveries();
    void note_recovery(const Runner::Done& done);
    void add_case(std::uint64_t job, Outcome outcome);
    bool has_enough_kinds() const;
    void on_end_of_search(const Runner::Done& done);
    void add(std::uint64_t job, const Outcome& outcome);
    void note_costs(const ProgramRun& session);
    bool is_known(const Failure& failure) { return find_kind(result().kinds, failure) != nullptr; }
    std::string saved_setup() const { return setup_folder_ ? *setup_folder_ / "setup" : ""; }
    void describe(std::size_t kind, const Shrunk& tried);
    void shrink(std::size_t kind, const Outcome& failed);

    void start(Job job, Plan plan);
    std::int64_t slow_session_ns() const;
    SessionRunner::Session session_of(Plan plan) const;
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
    std::vector<Job> started_;  // By the number that the job has in `pool_`.
    /// It gets the databases after the setup. See SessionShortcuts::saved_setup.
    const os::PrivateFolder setup_folder_ = os::make_private_folder().value_or(nullptr);
    bool is_setup_trusted_ = true;  // False once a failure has not recurred with the setup.
    Plan starting_;                 // The plan of the last of these jobs.
    SessionRunner pool_{options_.sessions, hunt_.of_run,
                        [this](std::uint64_t) { return session_of(starting_); }};
    Findings findings_{hunt_};
    const Plan first_plan_ = hunt_.source.plan(hunt_.seed);
    std::string references_;           // The results of first_plan_ without faults, if it has any.
    std::optional<FaultCases> cases_;  // Set once the first session has passed.
    std::vector<StepSamples> usual_steps_;
    /// At depth 2: the first faults whose sessions have started, and the steps of those that have
    /// ended. The keys are indexes of cases.
    std::set<std::size_t> started_cases_;
    std::map<std::size_t, std::vector<StepSamples>> recoveries_;
    std::int64_t first_ns_ = 0;  // The duration of the first session.
    std::uint64_t next_ = 0;
    /// The number of seeds that the hunt has covered so far. It is counted from the first seed to
    /// the highest seed whose session has ended.
    std::int64_t seeds_ = 0;
    /// The sessions that wait to be shrunk, and the number of plans that have been shrunk. The key
    /// is an index in HuntResult::kinds.
    std::map<std::size_t, Outcome> unshrunk_;
    std::map<std::size_t, int> shrinks_;
    /// The sessions whose plans are running again without the errors that excuse them, by job.
    std::map<std::uint64_t, Outcome> excused_;
    /// The failures whose plans are running again with the setup, by job.
    std::map<std::uint64_t, Outcome> unconfirmed_;
    /// The sessions of HuntResult::examples, with the same keys.
    std::map<std::string, std::shared_ptr<ProgramRun>> examples_;
    /// The plan that the report shows for each kind of failure. The key is an index in
    /// HuntResult::kinds.
    std::map<std::size_t, Shrunk> kept_;
};

/// Runs the candidates of the shrinker in the pool of the hunt, while the search goes on beside
/// them.
class ApplicationHunt::Trials final : public Runner {
public:
    Trials(ApplicationHunt& hunt, MakePlan make_plan)
        : hunt_(hunt), make_plan_(std::move(make_plan)) {}
    ~Trials() override {
        hunt_.pool_.kill_if([this](std::uint64_t job) { return is_trial(job); });
    }

    bool has_room() const override { return hunt_.pool_.has_room(); }
    void start(std::uint64_t job) override { hunt_.start({Purpose::kTrial, job}, make_plan_(job)); }
    std::optional<Done> take(const std::function<bool()>& interrupted) override {
        const auto stops_or_searches = [&] {
            if (interrupted()) return true;
            // The search leaves room for the next candidates.
            if (has_room() && hunt_.pool_.running() + kConfirmingSessions < hunt_.hunt_.workers)
                hunt_.start_next();
            return false;
        };
        while (auto done = hunt_.pool_.take(stops_or_searches)) {
            if (is_trial(done->job)) {
                ++hunt_.result().repeated;
                return Done{hunt_.started_[done->job].number, std::move(done->outcome)};
            }
            hunt_.on_end_of_search(*done);
            // This call also starts the trials that were waiting for room.
            if (interrupted()) break;
        }
        return std::nullopt;
    }

private:
    bool is_trial(std::uint64_t job) const {
        return hunt_.started_[job].purpose == Purpose::kTrial;
    }

    ApplicationHunt& hunt_;
    const MakePlan make_plan_;
};

ApplicationHunt::ApplicationHunt(const AppHuntOptions& options) : options_(options) {
    // The commands of failures and examples are set later, when their plans have been saved.
    hunt_.source.reproduce = [this](std::uint64_t) { return hunt_.command; };
    // Remove the callback, so that Findings cannot report a failure before its description is
    // complete. describe() later calls the caller's callback from `options_`.
    hunt_.on_new_kind = nullptr;
    result().sessions.emplace();
    result().systematic.reset();
}

sim::Result<HuntResult, NoHunt> ApplicationHunt::go() {
    if (auto rejection = learn()) return sim::Failure(std::move(*rejection));
    search();
    pool_.kill_if([](std::uint64_t) { return true; });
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

sim::Result<Plan, NoHunt> ApplicationHunt::plan_of_case() {
    hunt_.shrink = nullptr;
    if (auto rejection = learn()) return sim::Failure(std::move(*rejection));
    if (!cases_)
        return sim::Failure(NoHunt{"the first session, which has no added faults, failed", 1});
    const std::uint64_t index = hunt_.systematic->skipped;
    const auto lacks_case = [&] {
        return index >= cases_->all().size() && result().systematic->lacks_second_faults;
    };
    run_jobs(
        pool_, [&] { return list_recoveries(); }, [&](const auto& each) { note_recovery(each); },
        [&] { return !lacks_case() || has_to_stop(); });
    if (lacks_case())
        return sim::Failure(NoHunt{"the cases of two faults were not listed", kUndecidedStatus});
    return cases_->plan(index);
}

std::optional<NoHunt> ApplicationHunt::learn() {
    if (!first_plan_.app->results.empty()) {
        std::vector<std::string> words = options_.clock_options;
        words.push_back(fmt::format("--max-wall={}s", budget_seconds_));
        references_ =
            serve::run_references(first_plan_, words, options_.sessions.command, is_exact_);
    }
    start({Purpose::kSearch, jobs_.first_new_job(), true}, first_plan_);
    const auto done = pool_.take([this] { return has_to_stop(); });
    if (result().interrupted) return std::nullopt;
    if (!result().errors.empty()) return NoHunt{result().errors.front(), kCannotWriteStatus};
    const Outcome& outcome = done->outcome;
    const ProgramRun* first = outcome.program.get();
    if (auto rejection = rejection_of_first_session(outcome)) return rejection;
    first_ns_ = first->wall_ns;
    note_costs(*first);
    if (!outcome.failures.empty()) {
        result().sessions->notes.insert("the first session failed, so no faults were added");
        add(jobs_.first_new_job(), outcome);
        return std::nullopt;
    }
    usual_steps_ = steps_of_session(first->run);
    if (usual_steps_.empty()) {
        return NoHunt{
            "nothing can be checked: no message of COMMAND changed state or delivered records",
            static_cast<int>(ExitCode::kUndecided), end_of_output(*first)};
    }
    result().sessions->is_app_unchecked = first->summary->verdict.is_app_unchecked;
    result().sessions->unchecked = unchecked_in(*first);
    make_cases(*first, *first->summary->verdict.clients);
    result().sessions->gap = note_untried_services(*first, is_exact_, *result().systematic);
    result().systematic->without_faults = effect_of_case(outcome);
    return std::nullopt;
}

void ApplicationHunt::make_cases(const ProgramRun& first, const checkers::ClientsSummary& seen) {
    StepFaultRules rules =
        application_fault_rules(*first_plan_.app, seen, stated_timeout(first.run));
    rules.http_services = http_services_in(first.run);
    const std::int64_t most =
        std::max<std::int64_t>(budget_seconds_ * speed_ / kBudgetsForFault, 1);
    if (const std::int64_t wanted = rules.longest() / sim::Duration::seconds(1); wanted > most) {
        result().sessions->unchecked.insert(
            fmt::format("faults of more than {} s. --budget {}m adds faults of up to {} s", most,
                        (wanted * kBudgetsForFault - 1) / (60 * speed_) + 1, wanted));
    }
    // The faults phase lasts until the end of the session.
    const Plan base = with_allowed_violations(first_plan_, outcome_of(first, hunt_.of_run));
    cases_.emplace(with_room_for_faults(base, sim::Duration::seconds(3'600)),
                   with_faults_up_to(rules, sim::Duration::seconds(most)), usual_steps_);
    CaseResults& results = result().systematic.emplace(hunt_.systematic->cases);
    results.lacks_second_faults = results.depth > 1;
    describe_cases(*cases_, hunt_, results);
}

// --- The search.

void ApplicationHunt::search() {
    const auto is_paused = [this] {
        return has_to_stop() || has_enough_kinds() || !unshrunk_.empty();
    };
    const auto on_end = [this](const Runner::Done& done) { on_end_of_search(done); };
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
    // Reserve the time to finish a session and to shrink its plan, which takes about four rounds.
    const std::int64_t reserve = std::min(
        hunt_.shrink ? first_ns_ * 5 + pool_.pace_ns() * (confirmations_ + 5) : first_ns_ * 2,
        budget_seconds_ * kSecondInNs * 3 / 10);
    if (!cases_ || has_enough_kinds() || left_ns() < reserve) return false;
    if (jobs_.is_replay(next_)) {
        start({Purpose::kSearch, next_}, hunt_.corpus[next_].plan);
        ++next_;
        return true;
    }
    for (; jobs_.is_within_runs(next_); ++next_) {
        const std::uint64_t index = jobs_.case_of(next_);
        if (index >= cases_->all().size() && result().systematic->lacks_second_faults) {
            if (list_recoveries()) return true;
            if (result().systematic->lacks_second_faults) return false;
        }
        if (index >= cases_->all().size() && !hunt_.systematic->goes_on) return false;
        Plan plan = cases_->plan(index);
        // In real time, a long fault near the end of the budget would only be cut off.
        sim::Duration length = sim::Duration::zero();
        for (const FaultPlan& each : plan.faults | std::views::drop(cases_->base().faults.size()))
            length += length_of_fault(each);
        if (!is_exact_ && length > sim::Duration::seconds(kAlwaysFittingSeconds) &&
            length.nanoseconds() > left_ns() - reserve)
            continue;
        started_cases_.insert(index);
        start({Purpose::kSearch, next_++, true}, std::move(plan));
        return true;
    }
    return false;
}

/// Starts a first fault that has not run in this process, and returns true. When all of them have
/// ended, adds the cases of two faults.
bool ApplicationHunt::list_recoveries() {
    for (const std::size_t index : cases_->first_faults()) {
        if (!started_cases_.insert(index).second) continue;
        start({Purpose::kListing, index}, cases_->plan(index));
        return true;
    }
    if (recoveries_.size() < cases_->first_faults().size() ||
        !std::exchange(result().systematic->lacks_second_faults, false))
        return false;
    cases_->add_second_faults(recoveries_, usual_steps_);
    describe_cases(*cases_, hunt_, *result().systematic);
    return false;
}

void ApplicationHunt::note_recovery(const Runner::Done& done) {
    const auto [purpose, number, may_skip_setup] = started_[done.job];
    const bool is_listing = purpose == Purpose::kListing;
    if ((!is_listing && jobs_.is_replay(number)) || !result().systematic->lacks_second_faults)
        return;
    const std::size_t index = is_listing ? number : jobs_.case_of(number);
    const ProgramRun& session = *done.outcome.program;
    if (sim::contains(cases_->first_faults(), index))
        recoveries_.try_emplace(index,
                                steps_of_session(session.run, std::ssize(cases_->base().faults)));
}

bool ApplicationHunt::has_enough_kinds() const {
    return hunt_.limits.kinds && findings_.new_kinds() >= *hunt_.limits.kinds;
}

/// An error at which an application may give up excuses it only if it gets stuck because of that
/// error. A second session without such errors shows whether that is so.
void ApplicationHunt::on_end_of_search(const Runner::Done& done) {
    note_recovery(done);
    const Job job = started_[done.job];
    if (job.purpose == Purpose::kListing) return;
    const Outcome& outcome = done.outcome;
    note_costs(*outcome.program);
    // A failure is reported from a session that has run the setup, as the user's session will.
    if (std::error_code ignored; job.may_skip_setup && !outcome.failures.empty() &&
                                 !is_known(outcome.failures.front()) &&
                                 std::filesystem::exists(saved_setup(), ignored)) {
        ++result().repeated;
        unconfirmed_[job.number] = outcome;
        return start({job.purpose, job.number}, outcome.program->plan);
    }
    if (const auto first = unconfirmed_.extract(job.number); first && outcome.failures.empty()) {
        if (outcome.program->was_cut_off) return add(job.number, first.mapped());
        is_setup_trusted_ = false;
    }
    if (const auto first = excused_.extract(job.number)) {
        ++result().repeated;
        return add(job.number, outcome.failures.empty() ? first.mapped() : outcome);
    }
    if (!may_have_given_up(*outcome.program) || !outcome.failures.empty())
        return add(job.number, outcome);
    const Plan effective = effective_plan(*outcome.program);
    Plan plan = with_only_faults(
        effective, [&](std::size_t i) { return !may_stop_application(effective.faults[i]); });
    if (plan.faults.empty()) return add(job.number, outcome);
    excused_[job.number] = outcome;
    start({job.purpose, job.number}, std::move(plan));
}

void ApplicationHunt::note_costs(const ProgramRun& session) {
    if (!session.summary) return;
    for (const reports::ProgramCost& each : session.summary->stats.programs) {
        std::int64_t& cpu_ns = result().sessions->cpu_ns[each.name];
        if (cpu_ns == 0 && each.is_restless())
            result().sessions->notes.insert(serve::restless_in_words(each));
        cpu_ns += each.cpu_ns;
    }
}

void ApplicationHunt::add(std::uint64_t job, const Outcome& outcome) {
    const std::shared_ptr<ProgramRun>& session = outcome.program;
    // A session that only the end of the budget has cut off says nothing, so its case remains.
    if (cases_ && !jobs_.is_replay(job) && session->was_cut_off && outcome.failures.empty() &&
        left_ns() <= 0 && session->wall_ns < slow_session_ns())
        return;
    if (session->summary) {
        const checkers::Verdict& verdict = session->summary->verdict;
        const auto* sent = verdict.find(checkers::Property::kOrderProducer);
        const auto* stated = verdict.find(checkers::Property::kAppOrder);
        if (sent && sent->has_violation() && stated &&
            stated->guaranteed == checkers::Guaranteed::kNo)
            result().sessions->notes.insert(
                "A producer reordered its records. If the application needs their order, add "
                "order = \"partition\" to its [[app.delivery]]");
    }
    if (jobs_.is_replay(job)) {
        findings_.add_replayed(hunt_.corpus[job], outcome);
    } else {
        const std::uint64_t seed = jobs_.seed(job);
        hunt_.source.plan = [plan = session->plan](std::uint64_t) { return plan; };
        add_case(job, outcome);
        for (const auto& [key, example] : result().examples) {
            if (example.seed == seed) examples_[key] = session;
        }
        // Derive the count from the highest job number, because sessions end in any order and some
        // are cancelled.
        seeds_ = std::max(seeds_, static_cast<std::int64_t>(jobs_.run(job) + 1));
        result().parts.front().runs = seeds_;
    }
    std::vector<FailureKind>& kinds = result().kinds;
    if (kept_.size() < kinds.size())
        describe(kinds.size() - 1, {.plan = session->plan, .failure = {}, .example = session});
    const FailureKind* kind =
        outcome.failures.empty() ? nullptr : find_kind(kinds, outcome.failures.front());
    if (!hunt_.shrink || !kind || kind->was_known) return;
    // Keep the shortest session with this failure, because it is the quickest to shrink.
    auto& waiting = unshrunk_[static_cast<std::size_t>(kind - kinds.data())];
    if (!waiting.program || session->wall_ns < waiting.program->wall_ns) waiting = outcome;
}

void ApplicationHunt::add_case(std::uint64_t job, Outcome outcome) {
    const std::shared_ptr<ProgramRun> kept = std::exchange(outcome.program, nullptr);
    const ProgramRun& session = *kept;
    const std::int64_t own = std::ssize(cases_ ? cases_->base().faults : session.plan.faults);
    for (std::int64_t i = own; session.summary && i < std::ssize(session.plan.faults); ++i) {
        if (!sim::contains(session.summary->faults_fired, i + 1)) outcome.idle_faults.push_back(i);
    }
    if (session.summary && outcome.undecided.empty() && cases_ && !outcome.idle_faults.empty() &&
        jobs_.case_of(job) < cases_->all().size())
        outcome.undecided = "the fault of the case had no effect";
    findings_.add_fresh(jobs_.seed(job), outcome);
}

void ApplicationHunt::describe(std::size_t kind, const Shrunk& tried) {
    FailureKind& described = result().kinds[kind];
    if (kept_[kind].example) kept_[kind].example->is_kept = false;
    kept_[kind] = tried;
    tried.example->is_kept = true;
    described.run_folder = tried.example->run.string();
    described.trace_hash = tried.example->summary ? tried.example->summary->trace_hash : 0;
    described.fault_lines = fault_lines_of(tried.plan);
    described.tries = tried.sessions;
    described.failed_tries = tried.failed_sessions;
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

void ApplicationHunt::shrink(std::size_t kind, const Outcome& failed) {
    const auto has_time = [&](const Shrunk& like, int rounds) {
        return left_ns() > like.example->wall_ns * rounds + pool_.pace_ns() * confirmations_;
    };
    const Plan saved = plan_to_save(failed.program->plan, hunt_.of_run, failed);
    const auto is_effective = [&](std::size_t i) {
        return !failed.program->summary || saved.faults[i].saved;
    };
    const Shrunk found{.plan = with_only_faults(saved, is_effective),
                       .failure = failed.failures.front(),
                       .example = failed.program};
    // Shrink another plan only if the saved plan is unreliable and time remains.
    const bool is_reliable =
        result().kinds[kind].failed_tries >= (is_exact_ ? 1 : kReliableSessions);
    if (shrinks_[kind] > 0 &&
        (is_reliable || shrinks_[kind] == kShrinksOfKind || !has_time(found, 4)))
        return;
    ++shrinks_[kind];
    if (has_enough_kinds()) pool_.kill_if([](std::uint64_t) { return true; });
    const SessionTrials sessions{
        .runner = [this](const MakePlan& plans) { return std::make_unique<Trials>(*this, plans); },
        .failed = failed,
        .has_time = has_time,
        .tries = is_exact_ ? 1 : 2,
        .confirmations = confirmations_};
    const Shrunk best =
        scenarios::shrink(found.plan, found.failure,
                          {.workers = hunt_.workers,
                           .interrupted = [this] { return has_to_stop() || left_ns() <= 0; },
                           .wall_seconds = kNoLimitSeconds,
                           .sessions = sessions});
    if (best.sessions < confirmations_ && shrinks_[kind] == 1 && !result().interrupted) {
        result().sessions->notes.insert("the budget ended before a failure was fully shrunk");
    }
    if (best.failed_sessions <= result().kinds[kind].failed_tries && result().kinds[kind].tries > 0)
        return;
    if (best.sessions == 0) return;
    findings_.add_shrunk(kind, best);
    describe(kind, best);
}

// --- Time.

void ApplicationHunt::start(Job job, Plan plan) {
    started_.push_back(job);
    starting_ = std::move(plan);
    pool_.start(started_.size() - 1);
    if (pool_.error() && !sim::contains(result().errors, *pool_.error()))
        result().errors.push_back(*pool_.error());
}

/// Returns the time after which a session counts as too slow for this hunt.
std::int64_t ApplicationHunt::slow_session_ns() const {
    return first_ns_ * 4 + budget_seconds_ * kSecondInNs / (is_exact_ ? 6 : 2);
}

SessionRunner::Session ApplicationHunt::session_of(Plan plan) const {
    // Set a time limit, because an application can make progress forever, for example by sending
    // the same records again and again.
    sim::Duration waits = (plan.app->timeout + plan.phases.healing.within) * 2;
    for (const DeliveryPlan& each : plan.app->deliveries)
        waits += each.within.value_or(sim::Duration::zero());
    for (const FaultPlan& each : plan.faults) waits += length_of_fault(each);
    const std::int64_t budget_ns = budget_seconds_ * kSecondInNs;
    std::int64_t limit_ns = first_ns_ == 0 ? budget_ns : first_ns_ * 4 + waits.nanoseconds();
    // If few sessions run at a time, a slow one must not use up the hunt.
    if (first_ns_ > 0 && (is_exact_ || hunt_.workers <= os::number_of_cores()))
        limit_ns = std::min(limit_ns, slow_session_ns());
    // A plan of the corpus may have another input.
    const bool is_comparable =
        plan.producers == first_plan_.producers && plan.app == first_plan_.app;
    return {std::move(plan), std::min(limit_ns, left_ns()), is_comparable ? references_ : "",
            is_setup_trusted_ && started_.back().may_skip_setup ? saved_setup() : ""};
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

sim::Result<Plan, NoHunt> plan_of_application_case(const AppHuntOptions& options) {
    return ApplicationHunt(options).plan_of_case();
}

}  // namespace assize::scenarios
