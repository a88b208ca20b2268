#include "scenarios/audit/audit_command.h"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include <filesystem>
#include <optional>
#include <vector>

#include "checkers/caveat_list.h"
#include "reports/html/document_html.h"
#include "reports/json/json_text.h"
#include "reports/words/quoting.h"
#include "scenarios/audit/live/read_cluster.h"
#include "scenarios/audit/operation_command.h"
#include "scenarios/audit/read/read_files.h"
#include "scenarios/audit/report/audit_report.h"
#include "scenarios/audit/report/audit_words.h"
#include "scenarios/audit/report/operation_report.h"
#include "scenarios/audit/search/run_audit.h"
#include "scenarios/console/build_info.h"
#include "scenarios/console/interrupt.h"
#include "scenarios/console/print_document.h"
#include "scenarios/console/print_error.h"
#include "scenarios/console/progress.h"
#include "scenarios/plan/caveat_names.h"
#include "scenarios/plan/permissions.h"
#include "scenarios/run/output.h"
#include "scenarios/run/run_folder.h"
#include "sim/native/os/folder_lock.h"
#include "sim/native/os/input_file.h"
#include "sim/native/os/output_file.h"
#include "sim/native/os/subprocess.h"

namespace assize::scenarios {
namespace {

sim::Result<audit::Deployment, std::vector<FileError>> read_sources(const AuditSettings& settings) {
    audit::ReportedState racks = *audit::parse_racks(settings.racks);
    if (settings.bootstrap_server.empty()) {
        return audit::read_files(settings.paths,
                                 {.stated_brokers = settings.brokers, .state = std::move(racks)});
    }
    std::optional<std::string> config;
    if (!settings.command_config.empty()) config = settings.command_config;
    survive_closed_output();  // A broker may close a connection while a request is sent.
    auto live = audit::read_cluster(
        settings.bootstrap_server, config, std::move(racks),
        settings.operation.has_steps() ? audit::LiveDetails::kRead : audit::LiveDetails::kSkipped);
    if (!live) return sim::Failure(std::vector{live.error()});
    live->stated_brokers = settings.brokers;
    return audit::read_files(settings.paths, std::move(*live));
}

sim::Result<audit::AuditOptions, std::string> audit_options(AuditSettings settings) {
    TRY(audit::check_operation_options(settings));
    if (settings.paths.empty() && settings.bootstrap_server.empty()) {
        return sim::Failure("audit needs files, such as server.properties, or --bootstrap-server");
    }
    if (settings.budget.empty() && settings.runs.empty()) settings.budget = "60s";
    if (settings.seed.empty()) settings.seed = "1";
    HuntOptions hunt;
    if (const auto wrong = take_limits(settings, hunt)) return sim::Failure(wrong->why);
    // Reject --runs 0 together with the options of a CI job, which would pass without testing
    // anything.
    const bool is_check =
        !settings.fail_on.empty() || !settings.junit.empty() || !settings.caveats.denied.empty();
    if (hunt.limits.runs == 0 && (settings.emit_scenario.empty() || is_check)) {
        return sim::Failure(
            "--runs 0 requires --emit-scenario, and cannot be used with --fail-on, --deny or "
            "--junit");
    }
    audit::AuditOptions options{
        .seed = hunt.seed,
        .runs = hunt.limits.runs,
        .budget_seconds = hunt.limits.budget_seconds,
        .workers = hunt.workers,
        .folder = settings.out,
        .program = "/proc/self/exe",
        .command = "assize audit",
        .policy = {.named = settings.caveats, .has_operation = settings.operation.has_steps()}};
    for (const std::string& id : settings.caveats.denied) {
        const checkers::CaveatInfo* caveat = checkers::find_caveat(id);
        if (caveat && caveat->kind != checkers::CaveatKind::kKafkaBug)
            return sim::Failure("--deny: an audit counts only effects and bugs of Kafka, not " +
                                id);
    }
    if (!settings.fail_on.empty()) {
        const auto impacts = audit::parse_impacts(settings.fail_on);
        if (!impacts) return sim::Failure("--fail-on: " + impacts.error());
        options.policy.fail_on = *impacts;
    }
    const auto add = [&](const char* option, const std::string& value) {
        if (!value.empty()) options.command += option + reports::for_shell(value);
    };
    for (const std::string& path : settings.paths) add(" ", path);
    options.command += given_permission_options();
    if (permissions().commands) options.command += " --allow-commands";
    add(" --bootstrap-server ", settings.bootstrap_server);
    add(" --command-config ", settings.command_config);
    if (settings.brokers) add(" --brokers ", std::to_string(*settings.brokers));
    add(" --racks ", settings.racks);
    add(" --reassign ", settings.operation.reassign);
    add(" --throttle ", settings.operation.throttle);
    add(" --remove ", settings.operation.remove);
    for (const std::string& each : settings.operation.restarts) add(" --restart ", each);
    add(" --fail-on ", settings.fail_on);
    options.command += policy_options(settings.caveats, false);
    if (settings.out.empty()) {
        const std::filesystem::path first = settings.paths.empty() ? "cluster" : settings.paths[0];
        options.folder = "out/audit-" + first.stem().string();
    }
    return options;
}

/// Writes audit.json, audit.html, the picture of an operation and the JUnit file.
sim::Result<void, std::string> write_audit(const audit::AuditResult& result,
                                           const std::filesystem::path& folder,
                                           const std::string& junit) {
    audit::ExampleFiles files{.folder = folder};
    for (const audit::Row& row : result.rows) {
        for (const audit::Cell& cell : row.cells.values) {
            if (const auto picture = os::read_whole_file(cell.timeline))
                files.pictures[cell.timeline] = *picture;
        }
    }
    if (result.has_steps()) {
        const std::string& picture = files.pictures[audit::kOperationPicture] =
            audit::wording::operation_svg(result);
        TRY(write_output(folder / audit::kOperationPicture, OutputKind::kTimeline, picture));
    }
    const std::string git(build_info().git_revision);
    TRY(write_output(folder / "audit.json", OutputKind::kResult, audit_json(result, git)));
    TRY(write_output(folder / "audit.html", OutputKind::kPage,
                     to_html(audit_document(result, files), "assize audit")));
    if (junit.empty()) return {};
    return write_output(junit, OutputKind::kJunit, audit_junit(result, git));
}

ExitCode audit_and_report(const audit::Deployment& deployment, const audit::SmallCluster& cluster,
                          audit::AuditOptions options, const std::string& junit,
                          const CommonOptions& common) {
    const InterruptGuard interrupt_guard;
    const audit::AuditResult before = result_before_runs(deployment, cluster, options.policy);
    const std::string page = options.folder / "audit.html";
    if (before.has_steps() && !before.rows.empty() && !common.quiet && !common.json)
        print_exact_answer(before, page);
    // Write the result files before the runs start. The files then exist even if the audit is
    // killed, and an invalid path is reported before the long simulation.
    sim::Result<void, std::string> written;
    if (!before.has_steps() || !before.rows.empty())
        written = write_audit(before, options.folder, junit);
    if (!written && !os::is_out_of_space(written.error()))
        return print_error(ExitCode::kCannotWrite, written.error());

    std::optional<ProgressLine> progress(std::in_place, common, "auditing");
    options.interrupted = InterruptGuard::is_interrupt_requested;
    options.on_progress = [&](const std::string& step, std::size_t runs) {
        progress->show([&] { return fmt::format("{}; {} runs so far", step, runs); });
    };
    options.on_first_table = [&](const audit::AuditResult& so_far) {
        if (!options.budget_seconds || options.interrupted()) return;
        progress.emplace(common, "auditing");
        written = write_audit(so_far, options.folder, junit);
        if (!written || common.quiet || common.json) return;
        fmt::print(stderr, "{}.\nThe first results are in {}. More runs and the fixes follow.\n\n",
                   audit::wording::conclusion_of(so_far).sentence, page);
    };
    auto result = run_audit(deployment, cluster, options);
    if (result && result->has_steps())
        written = add_correction(*result, deployment, cluster, options);
    progress.reset();
    if (!result) return print_error(ExitCode::kCannotWrite, result.error());
    if (!written && result->has_steps()) result->file_error = written.error();

    written = write_audit(*result, options.folder, junit);
    reports::Document document = audit_document(*result);
    if (written && result->has_steps())
        document.code("Picture", options.folder / audit::kOperationPicture);
    if (written) document.code("Report", page);
    print_document(document, common);
    if (common.json) fmt::print("{}", audit_json(*result, std::string(build_info().git_revision)));
    if (!written) return print_error(ExitCode::kCannotWrite, written.error());
    if (result->file_error) return print_error(ExitCode::kCannotWrite, *result->file_error);
    return audit::wording::conclusion_of(*result).code;
}

/// Removes the examples that an earlier audit.json names, if they are in `folder`.
void remove_examples(const nlohmann::json& earlier, const std::filesystem::path& folder) {
    const auto values = earlier.flatten();
    for (const auto& [pointer, value] : values.items()) {
        if (!value.is_string() || (!pointer.ends_with("/plan") && !pointer.ends_with("/report")))
            continue;
        const std::filesystem::path path = value.get<std::string>();
        if (pointer.ends_with("/plan")) remove_output(folder / path.filename(), OutputKind::kPlan);
        if (path.filename() == kReportFile && path.parent_path().has_stem() &&
            path.parent_path().stem() != "..")
            remove_runs(folder / path.parent_path().filename());
    }
}

/// Removes the results of an earlier audit. Otherwise, if the new audit stopped early, the user
/// could mistake the old results for new results.
void remove_earlier_audit(const std::filesystem::path& folder, const std::string& junit) {
    const std::string text = os::read_text_file(folder / "audit.json").value_or("");
    if (!reports::exceeds_limits(text))
        remove_examples(nlohmann::json::parse(text, nullptr, false), folder);
    remove_output(junit, OutputKind::kJunit);
    remove_output(folder / "audit.json", OutputKind::kResult);
    remove_output(folder / "audit.html", OutputKind::kPage);
    remove_output(folder / audit::kOperationPicture, OutputKind::kTimeline);
}

}  // namespace

ExitCode run_audit_command(const AuditSettings& settings, const CommonOptions& common) {
    const auto options = audit_options(settings);
    if (!options) return print_error(ExitCode::kUsage, options.error());

    sim::Result<os::OwnedDescriptor, std::string> lock = os::OwnedDescriptor();
    if (std::error_code ignored;
        options->runs != 0 && std::filesystem::exists(options->folder, ignored))
        lock = os::lock_folder(options->folder);
    if (!lock) return print_error(ExitCode::kCannotWrite, lock.error());
    if (options->runs != 0) remove_earlier_audit(options->folder, settings.junit);
    auto deployment = read_sources(settings);
    if (!deployment) return print_error_lines(ExitCode::kBadInput, to_string(deployment.error()));
    for (const std::string& each : deployment->side_files) protect_input(each);
    const auto cluster = cluster_to_audit(*deployment, settings);
    if (!cluster) return print_error_lines(ExitCode::kBadInput, to_string(cluster.error()));
    if (!settings.emit_scenario.empty()) {
        const auto written =
            write_output(settings.emit_scenario, OutputKind::kScenario, cluster->file);
        if (!written) return print_error(ExitCode::kCannotWrite, written.error());
    }
    if (options->runs == 0) {
        audit::AuditResult read = result_before_runs(*deployment, *cluster);
        read.is_completed = true;
        print_document(
            input_document(read, "Wrote the cluster as a scenario to " + settings.emit_scenario),
            common);
        if (common.json) fmt::print("{}", audit_json(read, std::string(build_info().git_revision)));
        return ExitCode::kHeld;
    }
    if (lock->get() < 0) lock = os::lock_folder(options->folder);
    if (!lock) return print_error(ExitCode::kCannotWrite, lock.error());
    return audit_and_report(*deployment, *cluster, *options, settings.junit, common);
}

}  // namespace assize::scenarios
