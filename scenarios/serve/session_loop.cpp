#include "scenarios/serve/session_loop.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <string_view>
#include <utility>

#include "checkers/verdict_inputs.h"
#include "model/config/unsupported.h"
#include "reports/json/verdict_json.h"
#include "reports/story/headline.h"
#include "reports/story/run_document.h"
#include "reports/words/quoting.h"
#include "scenarios/console/interrupt.h"
#include "scenarios/console/print_error.h"
#include "scenarios/launch/limits.h"
#include "scenarios/launch/run_output.h"
#include "scenarios/plan/caveat_names.h"
#include "scenarios/plan/format/plan_file.h"
#include "scenarios/plan/format/units.h"
#include "scenarios/plan/hidden_text.h"
#include "scenarios/plan/permissions.h"
#include "scenarios/plan/secured_cluster.h"
#include "scenarios/serve/app/references.h"
#include "scenarios/serve/control/steering.h"
#include "scenarios/serve/gateway/real_clients.h"
#include "scenarios/serve/http/server.h"
#include "scenarios/serve/plan_with_listeners.h"
#include "scenarios/serve/recorder/library_names.h"
#include "scenarios/serve/session_frontend.h"
#include "scenarios/serve/sockets/live_report.h"
#include "scenarios/serve/sockets/live_source.h"
#include "sim/native/os/input_file.h"
#include "sim/native/os/output_file.h"
#include "sim/native/os/stopwatch.h"

namespace assize::scenarios {

namespace {

/// Serves the clusters of an `assize serve` session, one after the other. It holds the objects that
/// survive when a reset replaces the cluster.
class SessionLoop {
public:
    /// `plan` is the plan from the user's files. `served` is the same plan after with_listeners().
    SessionLoop(const Plan& plan, const Plan& served, ServedPorts open,
                serve::SocketSecurity security, os::PrivateFolder config, serve::Programs& programs,
                std::string references, const ServeOptions& options, const CommonOptions& common);

    ExitCode serve_all();

private:
    /// Serves one cluster, and returns the exit code of its verdict.
    /// Fails: the cluster has no verdict. A message has been printed, and the error is the exit
    /// code.
    sim::Result<ExitCode, ExitCode> serve_cluster();
    sim::Result<ExitCode, ExitCode> report(RunFolder& folder, LiveRun& live_run, StepTimer& phases);
    serve::SocketSecurity with_messages(serve::SocketSecurity security);
    serve::LiveSourceOptions source_options(serve::ServiceRelay& relay);
    std::string command_to_repeat(const std::string& plan_file) const;
    void before_verdict(RunResult& result, checkers::Requirements& required,
                        checkers::OutsideEvidence& outside);
    void save_expectations(const checkers::Verdict& verdict);
    std::string page_for_test(std::string page) const;
    bool has_run() const { return options_.traffic || requests_ > 0; }
    bool expects_loss() const {
        return steering_.reset_request().loss == serve::ResetRequest::Loss::kExpected;
    }
    ExitCode with_command(ExitCode judged) const;

    const Plan& plan_;
    const Plan& served_;
    const ServeOptions& options_;
    const CommonOptions& common_;
    const std::string path_ = options_.path.empty() ? "serve" : options_.path;
    const bool has_programs_ = plan_.app || !options_.command.empty();
    const std::string program_;  // See Programs::program().
    std::string plan_text_;      // The plan of the current cluster, as TOML.
    /// The virtual time that the cluster needs to boot. Booting takes almost no real time. The
    /// simulated clocks therefore start this far in the past, so that they show the real date when
    /// the cluster is ready.
    const sim::Duration boot_time_ = serve::boot_time_of(served_);
    serve::SessionHeader header_;
    os::PrivateFolder client_config_;
    /// Catches a signal such as Ctrl-C that arrives after one cluster has ended and before the next
    /// cluster starts.
    std::optional<InterruptGuard> interrupt_guard_;
    SessionFrontend session_;
    serve::Mailbox mailbox_;
    serve::LiveSource source_;
    serve::Steering steering_{source_};
    serve::LiveReport live_report_{
        [this](const RunResult& result) { return summary_of(plan_, path_, result, reproduce_); }};
    std::string results_;    // The content of kResultsFile for the current cluster.
    std::string reproduce_;  // The command that replays the current cluster.
    std::optional<serve::RealClients> clients_;  // The clients of the current cluster.
    std::int64_t requests_ = 0;                  // The total number of requests to all clusters.
    bool has_tested_ = false;                    // True once a cluster has had a test or a record.
    std::optional<http::Server> server_;
};

SessionLoop::SessionLoop(const Plan& plan, const Plan& served, ServedPorts open,
                         serve::SocketSecurity security, os::PrivateFolder config,
                         serve::Programs& programs, std::string references,
                         const ServeOptions& options, const CommonOptions& common)
    : plan_(plan),
      served_(served),
      options_(options),
      common_(common),
      program_(programs.program()),
      header_(open.header),
      client_config_(std::move(config)),
      session_({.bootstrap_servers = open.bootstrap_servers,
                .zookeeper_connect = open.zookeeper_connect,
                .client_config = client_config_ ? client_config_->string() : "",
                .url = open.url,
                .token = open.token,
                .opens_page = options.opens_page,
                .has_programs = has_programs_,
                .length = format::read_duration(options.length.value_or("")),
                .ends_with_input = options.ends_with_input,
                .sockets = open.sockets,
                .programs = programs,
                .references = std::move(references)},
               common),
      source_(std::move(open.ports), with_messages(std::move(security)), mailbox_,
              source_options(programs.relay())) {
    header_.library = serve::library_imported_by(options.command);
    const bool is_loopback = os::kind_of_address(options.listen) == os::AddressKind::kLoopback;
    server_.emplace(std::move(*open.http), http::Access{open.token, header_.host, is_loopback},
                    http::ApiSession{mailbox_, steering_, live_report_});
}

serve::SocketSecurity SessionLoop::with_messages(serve::SocketSecurity security) {
    security.on_rejected = [this](const std::string& line) { session_.on_rejected(line); };
    return security;
}

serve::LiveSourceOptions SessionLoop::source_options(serve::ServiceRelay& relay) {
    const auto on_ready = [this] {
        steering_.begin(plan_, *clients_);
        session_.on_ready(*clients_, source_);
    };
    // A test that has passed has done all its work, although its test suite is still running.
    const auto take_report = [this](bool is_last) {
        const serve::ResetRequest& reset = steering_.reset_request();
        const bool has_passed =
            reset.loss != serve::ResetRequest::Loss::kNotStated && !reset.wants_report;
        return session_.take_report(is_last && (!source_.is_resetting() || has_passed));
    };
    serve::RunClients run_clients;
    if (options_.virtual_time)
        run_clients = std::bind_front(&SessionFrontend::run_command, &session_);
    return {.speed = options_.speed,
            .starts_paused = options_.starts_paused,
            .on_ready = on_ready,
            .on_end = [this] { steering_.end(); },
            .is_over = [this] { return session_.is_over(); },
            .is_stopping = [this] { return session_.is_stopping(); },
            .stuck_after = format::read_duration(options_.stuck_after.value_or(""))
                               .value_or(plan_.app.value_or(AppPlan()).timeout),
            .has_command = has_programs_,
            .poll = [this] { return session_.poll(); },
            .on_turn = [this] { session_.on_turn(); },
            .copy_at = [this](int descriptor) { return session_.copy_at(descriptor); },
            .take_report = take_report,
            .record = [this](const serve::Input& input) { session_.record(input); },
            .on_jobs = &LimitGuard::set_paused,
            .run_clients = run_clients,
            .skip_clients = std::bind_front(&SessionFrontend::skip_command, &session_),
            .relay = &relay};
}

ExitCode SessionLoop::serve_all() {
    interrupt_guard_.emplace();
    ExitCode worst = ExitCode::kHeld;
    do {
        const auto judged = serve_cluster();
        if (!judged) return worse_of(worst, judged.error());
        worst = worse_of(worst, *judged);
    } while (source_.is_resetting());
    return with_command(worst);
}

sim::Result<ExitCode, ExitCode> SessionLoop::serve_cluster() {
    StepTimer phases(common_.verbose);
    // The name includes the port, so that simultaneous sessions use different folders.
    std::string name =
        fmt::format("{}-port{}", run_name(plan_.scenario, plan_.seed), header_.ports.front());
    if (options_.virtual_time) name = run_name(plan_.scenario, plan_.seed) + "-virtual";
    if (steering_.resets() > 0) name += fmt::format("-{}", steering_.resets() + 1);
    plan_text_ = to_toml(plan_);
    auto folder = open_run_folder(std::filesystem::path(options_.out) / name, plan_text_,
                                  {RunFolder::Kind::kSession}, common_);
    if (!folder) return sim::Failure(print_error(ExitCode::kCannotWrite, folder.error()));
    // Update the `latest` link now, so that it does not point to an older verdict if this session
    // is killed.
    if (steering_.resets() == 0 && !folder->become_latest() &&
        !os::is_out_of_space(*folder->error()))
        return sim::Failure(print_error(ExitCode::kCannotWrite, *folder->error()));

    reproduce_ = "assize replay " + reports::for_shell(folder->path().string()) +
                 policy_options(options_.caveats, options_.strict) + permission_options();
    if (options_.virtual_time) reproduce_ = command_to_repeat(folder->path_of(kPlanFile));
    header_.date_shift =
        options_.virtual_time ? session_.elapsed() : os::date_shift_of_now() - boot_time_;
    session_.open(folder->path_of(kSessionFile), header_);
    clients_.emplace(header_, source_, serve::SendList::kWhileShort);
    const auto is_brief = [this](const RunResult& result) {
        return source_.is_resetting() && !steering_.reset_request().wants_report &&
               exit_code_of(result) == ExitCode::kHeld &&
               std::ranges::none_of(result.verdict.properties,
                                    &checkers::PropertyVerdict::has_violation);
    };
    const auto attach_report = [this](auto&... parts) { live_report_.attach(parts...); };
    LiveRun live_run =
        run_live(served_,
                 {.reproduce = reproduce_,
                  .trace_file = folder->path_of(kTraceFile).string(),
                  .history_file = folder->path_of(kHistoryFile).string(),
                  .external_clients = &*clients_,
                  .ends_itself = true,
                  .limits = options_.limits,
                  .caveats = options_.caveats,
                  .on_trace = attach_report,
                  .on_begin = attach_report,
                  .is_brief = is_brief,
                  .nodes_folder = folder->path_of(kNodesFolder),
                  .strict = options_.strict,
                  .before_verdict = std::bind_front(&SessionLoop::before_verdict, this)},
                 common_);
    if (!source_.is_resetting()) {
        server_.reset();
        client_config_.reset();
        interrupt_guard_.reset();
    }
    phases.done("the session");
    return report(*folder, live_run, phases);
}

/// Returns the command that repeats a session in virtual time, with the application.
std::string SessionLoop::command_to_repeat(const std::string& plan_file) const {
    std::string words = "assize serve " + reports::for_shell(plan_file) + " --virtual-time" +
                        policy_options(options_.caveats, options_.strict) + permission_options();
    if (permissions().commands) words += " --allow-commands";
    if (options_.traffic) words += " --traffic";
    if (options_.length) words += " --for " + reports::for_shell(*options_.length);
    if (options_.stuck_after)
        words += " --stuck-after " + reports::for_shell(*options_.stuck_after);
    if (options_.command.empty()) return words;
    return words + " -- " + command_without_secrets(options_.command, TextKind::kShell);
}

void SessionLoop::before_verdict(RunResult& result, checkers::Requirements& required,
                                 checkers::OutsideEvidence& outside) {
    requests_ += clients_->requests();
    if (plan_.app && !plan_.app->results.empty())
        results_ = serve::to_results_json(outside.observed);
    const bool concerns_test =
        steering_.reset_request().loss != serve::ResetRequest::Loss::kNotStated;
    const bool was_used = options_.traffic || clients_->requests() > 0 || !result.steered.empty();
    // A test suite resets the cluster around each test, which leaves some clusters unused. Such a
    // cluster was not meant to test anything, so ignore its expectations.
    if (!concerns_test && !was_used && (source_.is_resetting() || steering_.resets() > 0)) {
        std::erase_if(result.errors,
                      [](auto& each) { return each.kind == RunError::Kind::kIdleFault; });
        required.expectations.clear();
        required.has_limits = false;
        outside.unknowns.clear();
    }
    // A test that sends no record is judged by its own assertions. A cluster between or after the
    // tests needs no record either, but the session as a whole must have tested something.
    const bool has_records = result.stats.records_acked > 0;
    const bool is_spare = !has_records && (source_.is_resetting() || has_tested_);
    if ((concerns_test || is_spare) && (!plan_.app || !was_used))
        required.policy.allowed.emplace(checkers::kNothingToCheck);
    has_tested_ = has_tested_ || concerns_test || has_records;
    required.expects_loss = expects_loss();
    // A test ends its faults as a matter of course, which must not hide a misspelt target.
    for (const FaultStatus& each :
         concerns_test ? clients_->faults() : std::vector<FaultStatus>()) {
        if (each.lacks_target && !each.plan.optional)
            outside.unknowns.push_back("a fault of the test never fired: " + each.reason);
    }
    // Do not report missing checks for a test. A test has its own assertions, and often has no
    // scenario file to which a check could be added.
    if (concerns_test && !plan_.app && outside.unknowns.empty()) outside.missing_checks.clear();
    for (const std::string& each : session_.obstacles()) outside.unknowns.push_back(each);
    if (source_.is_resetting() || !has_programs_) return;
    outside.command_failure = session_.command_failure();
    if (session_.was_interrupted()) outside.unknowns.emplace_back("the session was interrupted");
    if (!has_run()) outside.unknowns.push_back(program_ + " sent no request");
}

/// Adds what a test expects and allows to the plan, so that a replay has the same result.
void SessionLoop::save_expectations(const checkers::Verdict& verdict) {
    if (!source_.is_resetting() && steering_.resets() == 0) return;
    Plan plan = plan_;
    if (verdict.policy.allowed.contains(checkers::kNothingToCheck))
        plan.policy.allowed.emplace(checkers::kNothingToCheck);
    for (const checkers::Expectation& each : verdict.expectations) {
        if (each.caveat.empty()) plan.expect[each.property] = each.expected;
    }
    plan_text_ = to_toml(plan);
}

/// The report normally says "the scenario expects". If save_expectations() has added the
/// expectation, this function rewords the report to name the test instead.
std::string SessionLoop::page_for_test(std::string page) const {
    constexpr std::string_view kOfScenario = "the scenario expects";
    if (!expects_loss()) return page;
    for (std::size_t at = 0; (at = page.find(kOfScenario, at)) != page.npos;)
        page.replace(at, kOfScenario.size(), "the test expects");
    return page;
}

sim::Result<ExitCode, ExitCode> SessionLoop::report(RunFolder& folder, LiveRun& live_run,
                                                    StepTimer& phases) {
    RunResult& result = live_run.result;
    save_expectations(result.verdict);
    if (completed(plan_.security, plan_.cluster).clients().has_tls()) {
        // The runner adds notes that the keystore settings have no effect in a simulation. Remove
        // these notes, because this session has used the keystores for real TLS.
        const std::string_view unread =
            *reason_without_effect(model::config::Scope::kBroker, "ssl.keystore.location");
        std::erase_if(result.notes,
                      [&](const std::string& each) { return each.ends_with(unread); });
    }
    if (const auto behind = source_.max_behind(); behind >= sim::Duration::seconds(1)) {
        result.notes.push_back(fmt::format(
            "the cluster fell {} s behind real time, so its faults were late, and clients "
            "may have timed out",
            behind / sim::Duration::seconds(1)));
    }
    for (const std::string& each : session_.notes()) result.notes.push_back(each);
    if (session_.file_error()) result.file_errors.push_back(*session_.file_error());
    // Put the command's failure near the front, because the report shows only the first notes. A
    // note about a limit stays first.
    if (const auto& failure = session_.command_failure()) {
        result.notes.insert(result.notes.begin() + (live_run.is_at_limit ? 1 : 0), failure->what);
    }
    auto written = folder.write_plan(plan_text_);
    if (written && !results_.empty()) written = folder.write(kResultsFile, results_);
    if (written) written = folder.become_latest();
    if (!written) result.file_errors.push_back(written.error());
    if (!result.has_verdict()) {
        return sim::Failure(print_run_error(plan_, path_, result, reproduce_));
    }
    reports::RunSummary summary = summary_of(plan_, path_, result, reproduce_);
    if (session_.was_interrupted()) summary.completed = false;
    summary.stats.programs = session_.costs();
    summary.logged_errors = session_.take_logged_errors();
    // Leave the exit code out of the report, because with_command() may still change it. That
    // happens if the user's command has failed or has sent no request.
    if (session_.command_failure() || (has_programs_ && !has_run())) summary.exit_code.reset();
    const std::vector<FaultStatus> faults = clients_->faults();
    for (std::size_t i = 0; plan_.app && i < faults.size(); ++i) {
        if (faults[i].hits > 0) summary.faults_fired.push_back(static_cast<std::int64_t>(i + 1));
    }
    write_reports(folder, summary, live_run, plan_text_, phases);
    if (!result.file_errors.empty())
        print_error(ExitCode::kCannotWrite, result.file_errors.front());
    const ExitCode judged = exit_code_of(result);
    // If the run could not be saved, do not show a command to replay it.
    if (summary.folder.empty()) summary.reproduce.clear();
    if (!source_.is_resetting()) {
        print_report(summary, live_run, common_);
        return judged;
    }
    // With --json, print only the last cluster, because the output must be one JSON document.
    if (!live_run.is_brief && !common_.json) print_report(summary, live_run, common_);
    const auto code = static_cast<int>(judged);
    session_.say(fmt::format("The cluster was reset. Its run is in {} (exit code {}).",
                             summary.folder, code));
    std::error_code ignored;
    steering_.on_reset(
        {.folder = std::filesystem::absolute(folder.path(), ignored).string(),
         .exit_code = code,
         .headline = reports::headline_of(result.verdict).line(),
         .page = page_for_test(to_text(reports::run_document(summary, live_run.log))),
         .verdict = reports::to_verdict_json(summary)});
    return judged;
}

/// Returns the exit code of the session, which combines the result of the user's command with
/// `judged`, the exit code of the verdicts.
ExitCode SessionLoop::with_command(ExitCode judged) const {
    const bool is_failure = worse_of(judged, ExitCode::kCannotWrite) == judged;
    if (const auto& failure = session_.command_failure(); failure && failure->exit_status != 0) {
        const auto status = static_cast<ExitCode>(failure->exit_status);
        fmt::print(stderr, "{}", session_.end_of_failed_log());
        return print_error(is_failure ? judged : status, failure->what);
    }
    // If the user's command sent no Kafka request, the session fails even if faults were injected.
    // A test whose Kafka client never connected must not pass.
    if (is_failure || !has_programs_ || has_run()) return judged;
    return print_error(
        ExitCode::kNothingRan,
        fmt::format("nothing ran: {} sent no request to a broker; {}", program_,
                    session_.has_rejected() ? "its connections were refused"
                    : options_.command.empty()
                        ? "is -- COMMAND missing?"
                        : "does it use KAFKA_BOOTSTRAP_SERVERS? It also has to stay in the "
                          "foreground, since its descendants end with it"));
}

/// Returns the results of the runs without faults, or an empty string if the session needs none.
sim::Result<std::string, std::string> references_for(const Plan& plan, const ServeOptions& options,
                                                     const CommonOptions& common) {
    if (!plan.app || plan.app->results.empty() || options.is_reference) return "";
    if (options.references) return os::read_whole_file(*options.references);
    if (!common.quiet)
        fmt::print(stderr,
                   "assize: running the scenario twice without faults, to learn its results\n");
    std::vector<std::string> words{options.virtual_time ? "--virtual-time"
                                                        : fmt::format("--speed={}", options.speed)};
    if (options.length) words.push_back("--for=" + *options.length);
    if (options.stuck_after) words.push_back("--stuck-after=" + *options.stuck_after);
    words.push_back("--max-cpu=" + format::to_text(options.limits.cpu));
    if (options.limits.wall != sim::Duration::max())
        words.push_back("--max-wall=" + format::to_text(options.limits.wall));
    return serve::run_references(plan, words, options.command, options.virtual_time);
}

}  // namespace

ExitCode serve_session(const Plan& plan, const serve::SessionSecurity& security, ServedPorts open,
                       const ServeOptions& options, const CommonOptions& common) {
    const auto served = serve::with_listeners(plan, open.header);
    if (!served) return print_error(ExitCode::kBadInput, served.error());
    auto config = security.write_client_config(open.bootstrap_servers);
    if (!config) return print_error(ExitCode::kCannotWrite, config.error());
    if (*config && options.virtual_time) {
        return print_error(ExitCode::kUsage,
                           "--virtual-time does not support TLS or SASL, because their keys and "
                           "nonces differ in each session; use real time");
    }
    // The temporary folders of the services must be removed after a signal too.
    std::optional<InterruptGuard> interrupt_guard(std::in_place);
    auto references = references_for(plan, options, common);
    if (!references) return print_error(ExitCode::kBadInput, references.error());
    const auto say = [&](const std::string& step) {
        if (!common.quiet) fmt::print(stderr, "assize: {}\n", step);
    };
    const auto programs = serve::Programs::make(plan, options.command, open.sockets,
                                                {options.new_archive, options.saved_setup, say});
    if (!programs) return print_error_lines(programs.error().code, programs.error().why);
    if (InterruptGuard::is_interrupt_requested())
        return print_error(ExitCode::kInterrupted, "the session was interrupted before its start");
    interrupt_guard.reset();
    return SessionLoop(plan, *served, std::move(open), security.of_sockets(), std::move(*config),
                       **programs, std::move(*references), options, common)
        .serve_all();
}

}  // namespace assize::scenarios
