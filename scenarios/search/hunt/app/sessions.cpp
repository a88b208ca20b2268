#include "scenarios/search/hunt/app/sessions.h"

#include <fmt/format.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <csignal>
#include <utility>

#include "checkers/caveat_list.h"
#include "checkers/core/property_table.h"
#include "reports/json/verdict_json.h"
#include "reports/story/headline.h"
#include "scenarios/launch/saved_run.h"
#include "scenarios/plan/format/plan_file.h"
#include "scenarios/plan/secured_cluster.h"
#include "scenarios/run/output.h"
#include "scenarios/run/run_folder.h"
#include "scenarios/search/batch/results/hunt_result.h"
#include "scenarios/search/batch/shrink/removal.h"
#include "scenarios/search/hunt/app/session_faults.h"
#include "sim/native/os/cores.h"
#include "sim/native/os/input_file.h"
#include "sim/native/os/output_file.h"
#include "sim/running_hash.h"

namespace assize::scenarios {
namespace {

constexpr std::string_view kSessionOutput = "output.txt";
constexpr std::string_view kCutOff = "the session was cut off at its time limit or by --budget";

void read_results(ProgramRun& session) {
    const std::filesystem::path run = latest_run_in(session.out);
    if (run.empty()) return;
    session.run = run;
    std::error_code ignored;
    std::filesystem::rename(session.out / kSessionOutput, session.run / kSessionOutput, ignored);
    const auto text = os::read_whole_file((session.run / kVerdictFile).string());
    if (!text) return;
    auto summary = reports::read_verdict_json(*text, kVerdictFile, checkers::list_caveats());
    if (summary) session.summary = std::move(*summary);
}

bool is_about_application(const std::string& property) {
    return property.starts_with("app.");
}

std::string signature_in(const ProgramRun& session, const std::string& property) {
    const Plan& plan = session.plan;
    sim::RunningHash hash;
    hash.add(std::string_view(plan.scenario));
    hash.add(std::string_view(plan.title));
    const auto* protocol =
        session.summary ? session.summary->verdict.find("client.protocol") : nullptr;
    if (protocol && protocol->has_violation()) hash.add(std::string_view(protocol->name));
    // The names of these counts say which kinds of work are stuck.
    if (session.summary && property == to_string(checkers::Property::kAppProgress)) {
        for (const auto& [name, count] : session.summary->verdict.find(property)->exposure)
            hash.add(std::string_view(name));
    }
    return fmt::format("{}-{:08x}", property, hash.value() >> 32U);
}

Outcome outcome_without_verdict(const ProgramRun& session) {
    using enum Outcome::Ending;
    if (!session.exit_status) return {kOverLimit, "the session did not end"};
    const int status = *session.exit_status;
    const std::string why = fmt::format("assize serve ended with exit code {}", status);
    const std::set<int> crashes{5, 70, 128 + SIGABRT, 128 + SIGSEGV};
    if (!crashes.contains(status))
        return {kNoVerdict, session.was_cut_off ? std::string(kCutOff) : why};
    const bool is_internal = status == static_cast<int>(ExitCode::kInternal);
    const char* property = is_internal ? kInternalErrorProperty : kCrashProperty;
    return {.ending = is_internal ? kInternalError : kCrashed,
            .failures = {{.property = property,
                          .signature = signature_in(session, property),
                          .summary = why + ": see output.txt"}}};
}

/// A library goes on fetching while its application is blocked, so only the commits show that wait.
std::optional<checkers::ClientOutage> longest_wait_of_readers(const checkers::Verdict& verdict) {
    std::optional<checkers::ClientOutage> longest = verdict.run_impact.longest_read_outage;
    if (!verdict.clients) return longest;
    for (const checkers::ClientWarning& each : verdict.clients->warnings) {
        if (each.pause > (longest ? longest->length() : sim::Duration::zero()))
            longest.emplace().span = {sim::Instant::origin(), sim::Instant::origin() + each.pause};
    }
    return longest;
}

/// Returns true if COMMAND has failed, and neither Assize nor a service or the setup has ended it.
bool has_failed_by_itself(const ProgramRun& session) {
    if (!session.summary || session.was_cut_off) return false;
    const auto& failure = session.summary->verdict.command_failure;
    return failure && !failure->was_stopped &&
           failure->exit_status != static_cast<int>(ExitCode::kUnavailable) &&
           failure->exit_status != static_cast<int>(ExitCode::kNothingRan);
}

}  // namespace

std::string end_of_output(const ProgramRun& session) {
    return os::end_of_file(session.run / kSessionOutput);
}

SessionRunner::SessionRunner(Options options, AttemptLimits limits,
                             const std::function<Session(std::uint64_t)>& make_session)
    : ProgramRunner(
          options.size, sim::Duration::milliseconds(150),
          [this, make_session](std::uint64_t job) { return command_of(make_session(job)); }),
      options_(std::move(options)),
      limits_(std::move(limits)) {
    remove_runs(options_.folder);
}

SessionRunner::~SessionRunner() {
    kill_if([](std::uint64_t) { return true; });
    std::error_code unless_empty;
    std::filesystem::remove(options_.folder, unless_empty);
}

bool SessionRunner::has_room() const {
    return running() == 0 || (ProgramRunner::has_room() && running() < fit_in_memory_ &&
                              (options_.has_virtual_time || ns_since_last_start() >= pace_ns_));
}

sim::Result<ProgramRunner::Command, std::string> SessionRunner::command_of(Session wanted) {
    const auto session = std::make_shared<ProgramRun>();
    session->plan = std::move(wanted.plan);
    // An earlier hunt may have left a folder with the user's files.
    std::error_code ignored;
    while (std::filesystem::exists(options_.folder / std::to_string(++started_), ignored)) continue;
    session->run = session->out = options_.folder / std::to_string(started_);
    const std::filesystem::path file = session->out / kPlanFile;
    TRY(write_output(file, OutputKind::kPlan, to_toml(session->plan)));
    // The output of the application may contain secrets.
    std::filesystem::permissions(session->out, std::filesystem::perms::owner_all, ignored);

    std::vector<std::string> words = options_.serve;
    if (!wanted.references.empty()) {
        TRY(os::write_whole_file(session->out / "references.json", wanted.references));
        words.push_back("--references=" + (session->out / "references.json").string());
    }
    if (!wanted.saved_setup.empty()) words.push_back("--saved-setup=" + wanted.saved_setup);
    words.insert(words.end(),
                 {file.string(), "--quiet", "--port", "0", "--out", session->out.string(), "--"});
    words.insert(words.end(), options_.command.begin(), options_.command.end());
    os::ChildOptions child{.file = (session->out / kSessionOutput).string()};
    // Put temporary files into the session's folder, because a killed session cannot remove the
    // keys or the socket files that it generated.
    if (!options_.has_virtual_time && !session->plan.app->services.empty()) {
        // A database may run as another user, who must be able to reach its folder.
        session->temporary = TRY(os::make_private_folder());
        chmod(session->temporary->c_str(), 0711);
        child.environment["TMPDIR"] = *session->temporary;
    } else if (options_.has_virtual_time ||
               is_secure(completed(session->plan.security, session->plan.cluster))) {
        child.environment["TMPDIR"] = std::filesystem::absolute(session->out).string();
    }
    return Command{words, child, session, wanted.limit_ns};
}

std::optional<Runner::Done> SessionRunner::take(const std::function<bool()>& interrupted) {
    std::optional<Done> done = ProgramRunner::take(interrupted);
    if (!done) return done;
    const std::shared_ptr<ProgramRun> session = done->outcome.program;
    session->temporary.reset();
    read_results(*session);
    if (session->summary && session->summary->completed) session->was_cut_off = false;

    // The usage includes the applications. ru_maxrss is the size of the largest process, in KiB.
    rusage used{};
    getrusage(RUSAGE_CHILDREN, &used);
    const std::int64_t cpu_us = (used.ru_utime.tv_sec + used.ru_stime.tv_sec) * 1'000'000 +
                                used.ru_utime.tv_usec + used.ru_stime.tv_usec;
    pace_ns_ = (cpu_us * 1'000 + os::own_cpu_ns()) / ++ended_ * 4 / 3 / os::number_of_cores();
    const std::int64_t bytes = (used.ru_maxrss + 1) * 1'024 * (session->plan.app->copies + 1);
    fit_in_memory_ = sysconf(_SC_PHYS_PAGES) * sysconf(_SC_PAGESIZE) / 2 / bytes;
    done->outcome = outcome_of(*session, limits_);
    done->outcome.program = session;
    return done;
}

Outcome outcome_of(const ProgramRun& session, const AttemptLimits& limits) {
    using enum Outcome::Ending;
    if (!session.summary) return outcome_without_verdict(session);
    const checkers::Verdict& verdict = session.summary->verdict;
    Outcome outcome{.ending = kUndecided, .trace_hash = session.summary->trace_hash};
    outcome.stats.events = static_cast<std::uint64_t>(session.summary->stats.events);
    outcome.stats.virtual_time = sim::Duration::nanoseconds(session.summary->stats.virtual_ns);
    outcome.run_impact.repeated = verdict.run_impact.repeated;
    outcome.run_impact.impacts = verdict.run_impact.impacts;
    outcome.run_impact.failed = verdict.run_impact.failed;
    outcome.run_impact.longest_write_outage = verdict.run_impact.longest_write_outage;
    outcome.run_impact.longest_read_outage = longest_wait_of_readers(verdict);
    for (const FaultPlan& each : effective_plan(session).faults)
        outcome.fired.push_back(kind_in_words(each.action));
    for (const std::int64_t number : session.summary->faults_fired)
        outcome.effective_faults.push_back(number - 1);
    take_verdict(outcome, verdict, limits, [&](const checkers::PropertyVerdict& each) {
        return signature_in(session, each.name);
    });
    std::erase_if(outcome.failures, [&](const Failure& each) {
        const bool is_command = each.property == kCommandProperty;
        if (is_command && !has_failed_by_itself(session)) return true;
        const bool is_stall =
            each.property == "app.progress" || each.effect == checkers::effect::kStuck;
        if (!(is_stall || is_command) || !may_have_given_up(session)) return false;
        outcome.why = "no progress after an error at which an application may give up";
        return true;
    });
    const reports::Headline headline = reports::headline_of(verdict);
    for (Failure& each : outcome.failures) {
        if (!headline.impact || headline.impact->property != each.property) continue;
        each.summary =
            fmt::format("{}: {}", reports::in_words(*headline.impact), headline.about->summary);
    }
    if (outcome.why.empty())
        outcome.undecided =
            session.was_cut_off ? std::string(kCutOff) : checkers::undecided_check(verdict);
    if (!outcome.failures.empty()) {
        outcome.ending = kViolated;
    } else if (outcome.why.empty() && session.was_cut_off) {
        outcome.why = fmt::format("{}: {}", kCutOff, checkers::why_undecided(verdict));
    } else if (outcome.why.empty() && verdict.result == checkers::Result::kUndecided) {
        outcome.why = checkers::why_undecided(verdict);
        if (session.exit_status == static_cast<int>(ExitCode::kBadInput))
            outcome.ending = kIdleFault;
    } else if (outcome.why.empty() && session.exit_status != 0) {
        outcome.why = fmt::format("exit code {} of the session", session.exit_status.value_or(-1));
    } else if (outcome.why.empty()) {
        outcome.ending = kHeld;
    }
    return outcome;
}

bool may_have_given_up(const ProgramRun& session) {
    const checkers::PropertyVerdict* progress =
        session.summary ? session.summary->verdict.find(checkers::Property::kAppProgress) : nullptr;
    return ((progress && progress->has_violation()) || has_failed_by_itself(session)) &&
           std::ranges::any_of(effective_plan(session).faults, may_stop_application);
}

Plan effective_plan(const ProgramRun& session) {
    return with_only_faults(session.plan, [&](std::size_t index) {
        return !session.summary ||
               sim::contains(session.summary->faults_fired, static_cast<std::int64_t>(index + 1));
    });
}

std::set<std::string> unchecked_in(const ProgramRun& session) {
    std::set<std::string> sentences;
    for (const checkers::PropertyVerdict& each : session.summary->verdict.properties) {
        if (!is_about_application(each.name) || each.status != checkers::Status::kUndecided)
            continue;
        sentences.insert(each.name + ": " + (each.summary.empty() ? each.reason : each.summary));
    }
    return sentences;
}

}  // namespace assize::scenarios
