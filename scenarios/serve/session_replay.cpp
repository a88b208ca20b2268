#include "scenarios/serve/session_replay.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <cerrno>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <string_view>
#include <vector>

#include "reports/words/quoting.h"
#include "scenarios/launch/run_output.h"
#include "scenarios/plan/format/plan_file.h"
#include "scenarios/plan/permissions.h"
#include "scenarios/run/output.h"
#include "scenarios/run/run_folder.h"
#include "scenarios/serve/plan_from_session.h"
#include "scenarios/serve/plan_with_listeners.h"
#include "sim/native/os/subprocess.h"

namespace assize::scenarios {

namespace {

std::string beside_plan(const std::string& plan_path, std::string_view file) {
    return std::filesystem::path(plan_path).replace_filename(file).string();
}

/// Reads all inputs once, so that a corrupt session is rejected before it runs. Returns true if the
/// recording includes the end of the session.
sim::Result<bool, std::string> verify_session(std::ifstream& file, const std::string& plan_path) {
    if (!file) return sim::Failure(std::string(std::strerror(errno)));
    serve::SessionReader session(file);
    while (session.next()) continue;
    if (session.error()) return sim::Failure(*session.error());
    file.clear();
    std::error_code ignored;
    const bool was_finished =
        std::filesystem::exists(beside_plan(plan_path, kVerdictFile), ignored);
    if (session.is_whole() || !was_finished) return session.is_whole();
    return sim::Failure(std::string("its end is missing"));
}

std::string violations_in(const checkers::Verdict& verdict) {
    std::vector<std::string_view> names;
    for (const checkers::PropertyVerdict& property : verdict.properties) {
        if (property.has_violation()) names.push_back(property.name);
    }
    return names.empty() ? "nothing" : fmt::format("{}", fmt::join(names, ", "));
}

sim::Result<void, LoadError> write_standalone(const serve::StandalonePlan& made,
                                              const std::string& path,
                                              const checkers::Verdict& of_session,
                                              const CommonOptions& common) {
    if (made.plan.producers.empty()) {
        return sim::Failure(
            LoadError{ExitCode::kNothingRan, "--as-plan: the session has no records"});
    }
    const std::string text = to_toml(made.plan);
    const auto written = write_output(path, OutputKind::kPlan, text);
    if (!written) return sim::Failure(LoadError{ExitCode::kCannotWrite, written.error()});
    const auto plan = TRY(load_plan({.path = path}, text));
    if (common.quiet) return {};

    const LiveRun alone = run_live(
        plan, {.reproduce = "assize run " + reports::for_shell(path) + permission_options()},
        common);
    if (!alone.result.file_errors.empty())
        return sim::Failure(LoadError{ExitCode::kCannotWrite, alone.result.file_errors.front()});
    const std::string now = violations_in(alone.result.verdict);
    const std::string before = violations_in(of_session);
    for (const std::string& note : made.notes) fmt::print(stderr, "assize: {}\n", note);
    print_plan_errors(path, alone.result);
    fmt::print(stderr, "assize: wrote {}; it violates {}, {}\n", path, now,
               now == before ? "like the session" : "but the session violates " + before);
    return {};
}

}  // namespace

bool has_session(const std::string& plan_path) {
    std::error_code ignored;
    return std::filesystem::path(plan_path).filename() == kPlanFile &&
           std::filesystem::exists(beside_plan(plan_path, kSessionFile), ignored);
}

LoadError needs_command(const std::string& path) {
    return {ExitCode::kBadInput,
            path + " is about an application; name it: assize hunt SCENARIO -- COMMAND"};
}

LoadError needs_standalone_plan(const std::string& plan_path) {
    return {ExitCode::kBadInput,
            fmt::format("this run had real clients; first make a plan without them: "
                        "assize replay {} --as-plan FILE",
                        reports::for_shell(plan_path))};
}

sim::Result<LiveRun, LoadError> replay_session(const Plan& plan, const std::string& plan_path,
                                               const std::string& as_plan, LiveOptions options,
                                               const CommonOptions& common) {
    const std::string path = beside_plan(plan_path, kSessionFile);
    std::ifstream file(path, std::ios::binary);
    const auto is_whole = verify_session(file, plan_path);
    if (!is_whole) {
        return sim::Failure(
            LoadError{ExitCode::kBadInput, fmt::format("{}: {}", path, is_whole.error())});
    }
    serve::SessionReader session(file);
    const auto served = serve::with_listeners(plan, session.header());
    if (!served) return sim::Failure(LoadError{ExitCode::kBadInput, served.error()});
    serve::Recording recording([&] { return session.next(); });
    serve::RealClients clients(session.header(), recording,
                               as_plan.empty() ? serve::SendList::kNone : serve::SendList::kKept);
    options.external_clients = &clients;
    LiveRun again = run_live(*served, options, common);
    if (!*is_whole) again.result.notes.emplace_back("the recording has no end");
    if (as_plan.empty() || again.result.stopped_early || !again.result.has_verdict()) return again;
    TRY(write_standalone(standalone_plan(plan, clients), as_plan, again.result.verdict, common));
    return again;
}

}  // namespace assize::scenarios
