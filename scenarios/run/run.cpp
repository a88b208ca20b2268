#include "scenarios/run/run.h"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <optional>
#include <set>
#include <span>
#include <utility>

#include "checkers/check.h"
#include "model/events/trial.h"
#include "scenarios/plan/kafka_release.h"
#include "scenarios/run/config_notes.h"
#include "scenarios/run/fault_driver.h"
#include "scenarios/run/final_read.h"
#include "scenarios/run/quiet_checks.h"
#include "scenarios/run/requirements.h"
#include "scenarios/run/run_config.h"
#include "scenarios/run/target/external_clients.h"
#include "scenarios/run/target/operator.h"
#include "scenarios/run/target/recovery_check.h"
#include "scenarios/run/target/topics.h"
#include "scenarios/run/target/world.h"
#include "scenarios/run/time_limits.h"
#include "scenarios/run/workloads/workloads.h"
#include "sim/native/os/stopwatch.h"
#include "sim/reseeding.h"
#include "sim/trace_file.h"

namespace assize::scenarios {

using namespace sim::literals;

namespace {

constexpr sim::Duration kStep = 10_ms;

RunResult (*runner_for_kafka)(const Plan&, RunOptions) = nullptr;

sim::Duration date_shift_of(const RunOptions& options) {
    if (options.external_clients) return options.external_clients->date_shift();
    return options.real ? options.real->date_shift : 0_s;
}

/// Executes the phases of a run. The method for each phase returns false if the run cannot
/// continue.
class Run final : public RunSoFar {
public:
    Run(const Plan& plan, const RunOptions& options)
        : plan_(plan),
          options_(options),
          simulation_({.seed = plan.seed,
                       .ready_order = plan.schedule.order,
                       .priority_changes = plan.schedule.changes,
                       .link = plan.link,
                       .reproduce = options.reproduce,
                       .date_shift = date_shift_of(options)}),
          checkers_(options.sees_nodes ? run_config(plan) : run_config_without_nodes(plan),
                    simulation_.trace(),
                    {.on_violation = [this](checkers::Property) { violated_ = true; }}) {}
    /// Ends the fibers before the members are destroyed. If the run was stopped early, some fibers
    /// still use the members.
    ~Run() { simulation_.end(); }
    Run(const Run&) = delete;
    Run& operator=(const Run&) = delete;

    RunResult go();

    RunResult figures() override {
        RunResult result;
        add_figures(result);
        return result;
    }
    checkers::VerdictSoFar decide(const checkers::Verdict* earlier) override;
    void lend_trace_file(const std::function<void(const std::filesystem::path&)>& read) override {
        if (trace_file_) trace_file_->lend(read);
    }

private:
    void reseed_in_time();
    const Plan& branch() const { return options_.branch ? options_.branch() : plan_; }
    void open_files();
    bool boot();
    bool warm_up();
    bool start_clients();
    void prepare_faults();
    bool do_faults();
    bool spend_faults_phase();
    bool heal();
    void await_operator(bool is_whole);
    void drain_pipelines();
    void await_replication(const RecoveryCheck& recovery_check, sim::Instant healed_at);
    void start_committed_read();
    bool final_check();
    void finish(bool is_complete);
    checkers::OutsideEvidence evidence_so_far(bool is_complete,
                                              const std::vector<RunError>& errors) const;
    void add_figures(RunResult& result);

    void begin(model::Phase phase);
    bool is_serving() const {
        return options_.external_clients && options_.external_clients->is_open();
    }
    bool spend_phase(sim::Duration duration);
    bool go_on(sim::Duration duration);
    template <class Predicate>
    bool await(sim::Duration limit, Predicate holds);
    bool has_to_stop();
    void give_up(std::string why) { result_.errors.push_back({std::move(why)}); }

    template <class Payload>
    void state(const Payload& event) {
        simulation_.emit(event, {.changed = sim::Changed::kYes});
    }

    const Plan& plan_;
    const RunOptions& options_;
    KafkaWorkload* const kafka_workload_ = options_.real ? options_.real->workload : nullptr;
    RunResult result_;
    bool violated_ = false;
    bool serves_after_plan_ = false;  // True if `assize serve` continues after the faults phase.
    std::set<std::string> living_;    // The nodes that run after healing.
    std::optional<sim::Reseeding> reseeding_;
    sim::Simulation simulation_;  // Must outlive all members that use it.
    checkers::CheckerSet checkers_;
    std::vector<std::unique_ptr<sim::TraceSubscriber>> observers_;
    std::unique_ptr<sim::TraceFile> trace_file_;
    std::unique_ptr<World> world_;
    std::unique_ptr<Operator> operator_;
    std::unique_ptr<Topics> topics_;
    std::unique_ptr<Workloads> workload_;
    std::unique_ptr<FaultDriver> faults_;
    std::unique_ptr<QuietChecks> quiet_checks_;
    std::unique_ptr<Drain> drain_;
    std::unique_ptr<FinalRead> final_read_;
    std::unique_ptr<CommittedRead> committed_read_;
};

RunResult Run::go() {
    const os::Stopwatch stopwatch;
    simulation_.stop_at_livelock();
    reseed_in_time();
    for (const auto& make : options_.observers) {
        observers_.push_back(make(simulation_.trace()));
    }
    if (options_.on_begin) options_.on_begin(*this);
    open_files();
    bool is_complete = false;
    try {
        is_complete = boot() && warm_up() && do_faults() && heal() && final_check();
    } catch (const sim::ProcessFailure& failure) {
        result_.crash = failure.what();
    } catch (const sim::Livelock& livelock) {
        result_.livelock = livelock.what();
        result_.stopped_early = true;
    }
    if (options_.external_clients) options_.external_clients->close();
    if (options_.on_last_event) options_.on_last_event();
    finish(is_complete);
    result_.stats.wall_ns = stopwatch.elapsed_ns();
    return std::move(result_);
}

checkers::VerdictSoFar Run::decide(const checkers::Verdict* earlier) {
    const auto errors = faults_ ? faults_->errors() : std::vector<RunError>();
    return checkers_.so_far(requirements_of(plan_, options_),
                            evidence_so_far(serves_after_plan_, errors), earlier);
}

/// Schedules the reseeding. This is called first, so that the reseeding precedes all other events
/// at the same instant.
void Run::reseed_in_time() {
    if (!plan_.reseed) return;
    simulation_.at(simulation_.now() + plan_.reseed->at,
                   [this] { reseeding_.emplace(branch().reseed->seed); });
}

/// Creates the trace file. If that fails, the run continues, because the verdict does not need the
/// file.
void Run::open_files() {
    if (options_.trace_file.empty()) return;
    auto file = sim::TraceFile::create(options_.trace_file, simulation_.trace());
    if (file) trace_file_ = std::move(*file);
    if (!file) result_.file_errors.push_back(file.error().what);
}

bool Run::boot() {
    if (plan_.app && !options_.external_clients) {
        give_up(
            "this scenario is about an application; name it: assize serve SCENARIO -- COMMAND, or "
            "assize hunt SCENARIO -- COMMAND");
        return false;
    }
    if (const std::string part = plan_.on ? "" : part_that_needs_kafka(plan_); !part.empty()) {
        give_up(part + " needs real Kafka. Add the option --on kafka:" +
                default_release_for(plan_.cluster));
        return false;
    }
    ClusterResult made = options_.real ? options_.real->make_cluster(simulation_)
                                       : make_model_cluster(simulation_, plan_);
    if (!made) {
        give_up(made.error());
        return false;
    }
    world_ = std::make_unique<World>(simulation_, plan_, std::move(*made), date_shift_of(options_));
    ClusterUnderTest& cluster = world_->cluster();
    const sim::Duration boot_limit = kBootLimit + cluster.start();
    checkers_.setup().date_shift = date_shift_of(options_);
    operator_ = std::make_unique<Operator>(*world_, checkers_.setup().admin_requests);
    const auto has_ended = [&] { return cluster.is_up() || cluster.has_failed_to_start(); };
    if (!await(boot_limit, has_ended) || !cluster.is_up()) {
        if (!has_to_stop()) give_up(cluster.why_not_up());
        return false;
    }
    topics_ = std::make_unique<Topics>(*world_, *operator_);
    // The limit applies to a wait without progress, because many topics take long.
    const auto await_topics = [&](auto holds) {
        for (std::optional<std::size_t> seen; seen != topics_->progress();) {
            seen = topics_->progress();
            if (await(kBootLimit, holds)) return true;
        }
        return false;
    };
    const bool there =
        await_topics([&] { return topics_->are_topics_ready() || !topics_->errors().empty(); });
    for (const std::string& error : topics_->errors()) give_up(error);
    if (!there && !has_to_stop()) give_up("the topics were not created in time");
    if (!there || !result_.errors.empty()) return false;
    // If a broker cannot create its logs, the run goes on, and shows the effect.
    if (!await_topics([&] { return topics_->are_logs_ready(); }) && has_to_stop()) return false;
    operator_->set_quotas();
    if (await(kBootLimit, [&] { return operator_->jobs() == 0; })) return true;
    if (!has_to_stop()) give_up("the quotas were not set in time");
    return false;
}

bool Run::warm_up() {
    begin(model::Phase::kWarmUp);
    if (options_.external_clients) options_.external_clients->open(*world_, checkers_.setup());
    if (plan_.app && !plan_.app->offsets.empty()) {
        // The offsets must lie within the logs, so the producers start before the application.
        if (!start_clients()) return false;
        operator_->commit_start_offsets();
        if (!await(kBootLimit, [&] { return operator_->jobs() == 0; })) {
            if (!has_to_stop()) give_up("app.offsets: the producers did not reach them in time");
            return false;
        }
    }
    if (plan_.app) {
        // An application can take a long time to start, so the times in the plan are measured from
        // the application's first request.
        prepare_faults();
        while (is_serving() && options_.external_clients->requests() == 0 && go_on(kStep)) continue;
    }
    if (!workload_ && !start_clients()) return false;
    if (!plan_.app) prepare_faults();
    if (options_.external_clients) options_.external_clients->run_beside(*workload_);
    world_->time_zero = simulation_.now() + plan_.phases.warm_up;
    checkers_.set_time_zero(*world_->time_zero);
    return spend_phase(plan_.phases.warm_up);
}

bool Run::start_clients() {
    auto workload =
        Workloads::start(*world_, plan_.clients ? *options_.real->clients : simulated_clients());
    if (!workload) give_up(workload.error());
    if (workload) workload_ = std::move(*workload);
    if (kafka_workload_) kafka_workload_->start(*world_, *operator_);
    return workload_ != nullptr;
}

void Run::prepare_faults() {
    faults_ = std::make_unique<FaultDriver>(*world_, *operator_, options_.sees_nodes,
                                            options_.real ? options_.real->traps : nullptr);
    if (!options_.external_clients) return;
    faults_->load(plan_.faults);
    options_.external_clients->begin(*faults_);
}

bool Run::do_faults() {
    if (options_.late_branch) {
        faults_->load(std::span(plan_.faults).first(plan_.faults.size() - 1));
    } else if (!options_.external_clients) {
        faults_->load(plan_.reseed ? plan_.faults : branch().faults);
    }
    begin(model::Phase::kFaults);
    faults_->begin();
    if (!spend_faults_phase()) return false;
    if (!is_serving()) return true;
    // The user of `assize serve` can add faults at any time. So end only the plan's faults now, and
    // delay healing until the real clients have finished.
    faults_->end_planned();
    serves_after_plan_ = true;
    while (is_serving() && go_on(kStep)) continue;
    return !has_to_stop();
}

bool Run::spend_faults_phase() {
    const sim::Instant began = simulation_.now();
    sim::Instant end = began + plan_.phases.faults;
    if (!plan_.phases.checks.empty() && !options_.external_clients)
        quiet_checks_ =
            std::make_unique<QuietChecks>(*world_, *operator_, *workload_, checkers_.run_state());
    const auto go_on_until = [&](const auto& holds) {
        while (simulation_.now() < end && !holds()) {
            if (!go_on(std::min(kStep, end - simulation_.now()))) return;
            if (quiet_checks_) end = quiet_checks_->tend(end);
        }
    };
    if (options_.late_branch) {
        go_on_until([&] {
            const Plan* branch = options_.late_branch(simulation_.now() + kStep - began);
            if (branch) faults_->load_late(branch->faults.back(), began);
            return branch != nullptr;
        });
    }
    if (plan_.phases.after_recovery && !options_.external_clients) {
        const RecoveryCheck recovery(*world_, {world_->nodes().begin(), world_->nodes().end()});
        go_on_until([&] {
            return simulation_.now() > workload_->last_change() && faults_->are_all_over() &&
                   recovery.is_whole() && (!quiet_checks_ || quiet_checks_->have_all_begun());
        });
        end = std::min(end, simulation_.now() + *plan_.phases.after_recovery);
    }
    if (!quiet_checks_) return spend_phase(end - simulation_.now());
    go_on_until([] { return false; });
    return !has_to_stop();
}

bool Run::heal() {
    begin(model::Phase::kHealing);
    const sim::Instant healed_at = simulation_.now();
    workload_->stop_sending();
    auto living = nodes_after_healing(*world_);
    if (!living) {
        give_up("phases.heal: " + living.error());
        return false;
    }
    living_ = std::move(*living);
    faults_->heal(living_);
    world_->logins().heal();
    operator_->remove_quotas();
    RecoveryCheck recovery_check(*world_, living_);
    const bool whole = await(plan_.phases.healing.within, [&] {
        // Until the killed nodes have unwound, their views still say that they run.
        if (plan_.phases.healing.heal_all_if_needed && simulation_.now() > healed_at &&
            living_.size() < world_->nodes().size() && recovery_check.lacks_candidate()) {
            living_ = {world_->nodes().begin(), world_->nodes().end()};
            recovery_check.set_living(living_);
            faults_->heal(living_);
        }
        faults_->tend(living_);
        return recovery_check.is_whole();
    });
    // If the wait was interrupted, we cannot conclude anything about the cluster or its clients.
    if (has_to_stop()) return false;
    const model::HealingEnded healed = recovery_check.result();
    if (whole && !healed.lacks.empty()) result_.notes.push_back(healed.lacks);
    if (const auto note = note_on_short_healing(plan_, checkers_.setup()); note && !whole) {
        result_.notes.push_back(*note);
    }
    state(healed);
    await_operator(whole);
    const bool ended =
        await(workload_->longest_send(), [&] { return workload_->sends_have_ended(); });
    if (has_to_stop()) return false;
    state(model::SendsAwaited{.ended = ended});
    if (!plan_.pipelines.empty() && world_->runs_own_clients()) drain_pipelines();
    if (!go_on(kSettling + options_.quiet_period)) return false;
    if (whole) await_replication(recovery_check, healed_at);
    return !has_to_stop();
}

/// Waits for the operator's requests. If faults have defeated some of them, the operator then makes
/// up for that, because clients cannot finish without their topic or their access.
void Run::await_operator(bool is_whole) {
    const auto is_idle = [&] { return operator_->jobs() == 0; };
    if (!await(kOperatorLimit, is_idle) || !is_whole || !faults_->may_need_repair()) return;
    go_on(kSettling);  // Lets the brokers carry out the requests that the operator has given up on.
    faults_->repair();
    operator_->remove_quotas();  // Undoing a change of a quota restores the quota of the plan.
    await(kOperatorLimit, is_idle);
}

/// Waits until the high watermarks have reached the log end offsets, because the final read stops
/// at the high watermarks. Also waits for late effects of faults, such as an election, which could
/// make the final read miss a partition.
void Run::await_replication(const RecoveryCheck& recovery_check, sim::Instant healed_at) {
    const checkers::RunConfig& setup = checkers_.setup();
    const auto awaits_no_follower = [](const auto& producer) { return producer.acks >= 0; };
    const auto is_replicated = [&] {
        return std::ranges::all_of(world_->partitions(), [&](const model::TopicPartition& each) {
            return world_->cluster().is_replicated(each);
        });
    };
    // After this time, every follower of a real leader has either caught up or left the ISR.
    if (plan_.on && std::ranges::any_of(setup.producers, awaits_no_follower))
        await(healed_at + setup.cluster.replica_lag_time_max * 3 / 2 - simulation_.now(),
              is_replicated);
    await(plan_.phases.healing.within,
          [&] { return recovery_check.is_whole() && recovery_check.is_all_readable(); });
}

/// Lets the pipelines transform all their inputs, so that the final read finds the last outputs.
void Run::drain_pipelines() {
    drain_ = std::make_unique<Drain>(*world_, *operator_, *workload_);
    await(longest_join(checkers_.setup()),
          [&] { return drain_->is_done() || !checkers_.is_pending(); });
    await(workload_->time_to_catch_up(), [&] { return drain_->is_done(); });
    drain_->stop();
}

/// The model's events show the outcomes of the real clients' transactions. With real nodes, only
/// this read shows them.
void Run::start_committed_read() {
    checkers::RunConfig& setup = checkers_.setup();
    const auto transacts = [](const auto& each) {
        return each.is_real && !each.transactional_id.empty();
    };
    const bool is_planned = has_transactions(plan_) && world_->runs_own_clients();
    if (!is_planned && (options_.sees_nodes || std::ranges::none_of(setup.producers, transacts)))
        return;
    if (!is_planned)
        setup.consumers.push_back({.name = std::string(kCommittedReader), .reads_committed = true});
    committed_read_ = std::make_unique<CommittedRead>(*world_);
}

bool Run::final_check() {
    begin(model::Phase::kFinalCheck);
    final_read_ = std::make_unique<FinalRead>(*world_);
    await(plan_.phases.healing.within, [&] { return final_read_->is_done(); });
    const bool has_late_input = !workload_->pipelines_have_read(final_read_->ends());
    start_committed_read();
    await(plan_.phases.healing.within + longest_join(checkers_.setup()),
          [&] { return !checkers_.is_pending(); });
    sim::Duration for_transactions = has_late_input ? longest_transaction(checkers_.setup()) : 0_s;
    if (committed_read_ && !options_.sees_nodes)
        for_transactions = longest_transaction(checkers_.setup()) + kAbortLimit;
    const bool caught_up = await(workload_->time_to_catch_up() + for_transactions, [&] {
        return workload_->consumers_have_read(final_read_->ends()) &&
               (!committed_read_ || committed_read_->is_done(final_read_->ends()));
    });
    // The coordinator responds to a commit before the markers are written, so wait for the markers.
    if (has_late_input && caught_up) go_on(kSettling);
    if (kafka_workload_)
        await(plan_.phases.healing.within, [&] { return kafka_workload_->has_caught_up(); });
    if (has_to_stop()) return false;
    state(model::ConsumersAwaited{.caught_up = caught_up});
    return true;
}

void Run::finish(bool is_complete) {
    if (trace_file_) {
        if (auto written = trace_file_->finish(); !written) {
            result_.file_errors.push_back(written.error().what);
        }
    }
    add_figures(result_);
    checkers::OutsideEvidence outside = evidence_so_far(is_complete, result_.errors);
    for (const reports::IdleFault& each : result_.idle_faults) {
        if (!each.is_optional) outside.unknowns.push_back(each.what);
    }
    if (is_complete) {
        const auto notes = world_->cluster().check_files(checkers_, outside);
        result_.notes.insert(result_.notes.begin(), notes.begin(), notes.end());
        if (kafka_workload_) kafka_workload_->check(checkers_, outside);
    }
    if (options_.external_clients) options_.external_clients->check(checkers_, outside);
    checkers::Requirements required = requirements_of(plan_, options_);
    if (options_.before_verdict) options_.before_verdict(result_, required, outside);
    result_.verdict = checkers_.finish(required, std::move(outside));
    result_.is_empty = is_empty_run(plan_, result_);
    // If the start fails, there is no report that lists the rejected logins and requests. So add
    // the most frequent rejection to the error message.
    const auto& rejections = result_.verdict.run_impact.rejections;
    if (!workload_ && !result_.errors.empty() && !rejections.empty()) {
        const auto most =
            std::ranges::max_element(rejections, {}, &checkers::AccessRejection::times);
        result_.errors.front().what += fmt::format("; {}; remedy: {}", most->reason, most->fix);
    }
    if (options_.on_verdict) options_.on_verdict(result_.verdict);
    observers_.clear();
}

checkers::OutsideEvidence Run::evidence_so_far(bool is_complete,
                                               const std::vector<RunError>& errors) const {
    checkers::OutsideEvidence outside{.is_complete = is_complete};
    for (const RunError& each : errors) {
        if (each.kind == RunError::Kind::kIdleFault) outside.unknowns.push_back(each.what);
    }
    if (faults_) outside.impacts = faults_->stuck();
    if (quiet_checks_ && quiet_checks_->has_failed())
        quiet_checks_->add_problem(outside, !faults_->errors().empty());
    if (options_.external_clients) options_.external_clients->check_requests(outside);
    return outside;
}

void Run::add_figures(RunResult& result) {
    result.trace_hash = simulation_.trace().hash();
    result.stats.events = simulation_.trace().size();
    result.stats.virtual_time = simulation_.now().since_origin();
    if (faults_) {
        result.stats.faults = faults_->begun();
        std::ranges::copy(faults_->notes(), std::back_inserter(result.notes));
    }
    std::ranges::move(config_notes(plan_), std::back_inserter(result.notes));
    if (faults_ && final_read_) {
        result.stats.faults_idle = faults_->begun_idle();
        result.idle_faults = faults_->idle();
        for (const reports::IdleFault& each : result.idle_faults) {
            if (each.is_optional) result.notes.push_back(each.what);
        }
    }
    const bool was_cut_short = quiet_checks_ && quiet_checks_->has_failed();
    if (faults_ && (final_read_ || is_serving()) && !was_cut_short)
        std::ranges::move(faults_->errors(), std::back_inserter(result.errors));
    if (workload_) {
        result.stats.records_acked = workload_->acknowledged();
        result.stats.records_delivered = workload_->delivered();
    }
    if (options_.external_clients) options_.external_clients->report(result);
}

// --- Simulated time.

void Run::begin(model::Phase phase) {
    state(model::PhaseBegan{.phase = phase});
}

/// Like go_on(), but returns early when the real clients have finished.
bool Run::spend_phase(sim::Duration duration) {
    if (!options_.external_clients) return go_on(duration);
    await(duration, [&] { return !is_serving(); });
    return !has_to_stop();
}

/// Runs the simulation for `duration`. Returns false if the run has to stop before then.
bool Run::go_on(sim::Duration duration) {
    const sim::Instant limit = simulation_.now() + duration;
    while (simulation_.now() < limit) {
        if (has_to_stop()) return false;
        const sim::Instant next = std::min(simulation_.now() + kStep, limit);
        if (is_serving()) {
            options_.external_clients->run_until(next);
        } else {
            world_->cluster().run_until(next);
        }
        if (options_.after_step) options_.after_step(*world_);
    }
    return !has_to_stop();
}

/// Runs the simulation until the condition holds. Returns false if the time limit is reached or the
/// run has to stop.
template <class Predicate>
bool Run::await(sim::Duration limit, Predicate holds) {
    const sim::Instant end = simulation_.now() + limit;
    while (!holds()) {
        if (simulation_.now() >= end || !go_on(kStep)) return false;
    }
    return true;
}

bool Run::has_to_stop() {
    if (options_.interrupted && options_.interrupted()) result_.interrupted = true;
    if (options_.over_limit && options_.over_limit(simulation_.trace().size()))
        result_.stopped_early = true;
    if (options_.stop_at_violation && violated_) result_.stopped_early = true;
    if (simulation_.now().since_origin() > options_.max_time) result_.stopped_early = true;
    return result_.interrupted || result_.stopped_early;
}

}  // namespace

void set_runner_for_kafka(RunResult (*runner)(const Plan&, RunOptions)) {
    runner_for_kafka = runner;
}

RunResult run(const Plan& plan, const RunOptions& options) {
    if (has_real_processes(plan) && !options.real) {
        if (runner_for_kafka) return runner_for_kafka(plan, options);
        RunResult rejected;
        rejected.errors.push_back({"this program cannot start Kafka's nodes or clients"});
        return rejected;
    }
    auto whole = std::make_unique<Run>(plan, options);
    RunResult result = whole->go();
    if (options.is_last_of_process && options.is_last_of_process())
        static_cast<void>(whole.release());
    return result;
}

}  // namespace assize::scenarios
