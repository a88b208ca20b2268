#include "scenarios/serve/session_frontend.h"

#include <fmt/format.h>
#include <poll.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <system_error>
#include <utility>

#include "model/events/security.h"
#include "model/events/trial.h"
#include "reports/story/story.h"
#include "scenarios/console/interrupt.h"
#include "scenarios/console/print_error.h"
#include "scenarios/launch/limits.h"
#include "scenarios/plan/hidden_text.h"
#include "scenarios/run/exit_code.h"
#include "scenarios/run/run_folder.h"
#include "sim/native/os/browser.h"

namespace assize::scenarios {

namespace {

/// A warning is printed if the command has sent no request after this much time.
constexpr sim::Duration kSilenceOfCommand = sim::Duration::seconds(30);

std::string_view words_of_end(model::AppEnd end) {
    switch (end) {
        case model::AppEnd::kExited: return "has ended";
        case model::AppEnd::kCaughtUp: return "has caught up";
        case model::AppEnd::kIdle: return "is idle";
        case model::AppEnd::kNoProgress: return "has made no progress within its timeout";
        case model::AppEnd::kFailed: return "has failed";
        case model::AppEnd::kInterrupted: break;
    }
    return "is being stopped before it has finished";
}

}  // namespace

SessionFrontend::~SessionFrontend() {
    std::error_code is_in_use;
    std::filesystem::remove(app_folder_, is_in_use);
}

void SessionFrontend::open(const std::filesystem::path& file, const serve::SessionHeader& header) {
    path_ = file;
    file_error_.reset();
    file_ = std::ofstream(file, std::ios::binary);
    std::error_code ignored;
    using std::filesystem::perms;
    std::filesystem::permissions(file, perms::owner_read | perms::owner_write, ignored);
    write(to_bytes(header));
}

void SessionFrontend::on_ready(const serve::RealClients& clients, const serve::LiveSource& source) {
    clients_ = &clients;
    clients.world().simulation().trace().subscribe(*this);
    if (!clock_) {
        clock_.emplace();
        survive_closed_output();
        publish_addresses();
        start_command();
    }
    if (!processes_) return;
    if (!clients.application()) return processes_->follow(1, {.is_signalled = is_signalled_});
    watch_.emplace(clients, source);
    has_given_references_ = options_.references.empty();
    processes_->adopt(*clients.application());
}

void SessionFrontend::publish_addresses() {
    const auto publish = [this](const char* variable, const std::string& addresses) {
        if (addresses.empty()) return;
        say(fmt::format("{}={}", variable, addresses));
        setenv(variable, addresses.c_str(), 1);
    };
    publish("KAFKA_BOOTSTRAP_SERVERS", options_.bootstrap_servers);
    publish("ZOOKEEPER_CONNECT", options_.zookeeper_connect);
    publish("ASSIZE_CLIENT_CONFIG", options_.client_config);
    // The program that started this session may report as a command does. The file is not in a run
    // folder, because test fixtures delete these folders while the session continues.
    if (options_.ends_with_input && !options_.has_programs) {
        if (const auto folder = os::make_private_folder()) {
            report_folder_ = *folder;
            open_report(*report_folder_);
            publish("ASSIZE_REPORT", report_->path().string());
        } else {
            file_error_ = folder.error();
        }
    }
    publish_control();
}

void SessionFrontend::open_report(const std::filesystem::path& folder) {
    report_.emplace(folder / kAppReportFile);
    if (!report_->is_open()) file_error_ = fmt::format("cannot write {}", report_->path().string());
}

void SessionFrontend::start_command() {
    if (!options_.has_programs)
        return say("The cluster is ready. Press Ctrl-C to end the session and see the result.");
    if (clients_->application() && options_.programs.plan().copies == 0)
        say("There is no COMMAND, so the services are the application.");
    std::error_code error;
    app_folder_ = std::filesystem::absolute(path_, error).replace_filename(kAppFolder);
    if (!std::filesystem::create_directory(app_folder_, error))
        file_error_ = fmt::format("cannot make an empty folder {}", app_folder_.string());
    open_report(path_.parent_path());
    const serve::CommandSetup setup{
        app_folder_, report_->path(),
        common_.json ? os::StandardOutput::kToStandardError : os::StandardOutput::kShared};
    const World& world = clients_->world();
    if (options_.sockets) {
        auto runner = std::make_unique<serve::VirtualTimeRunner>(
            setup, options_.sockets, world.plan().seed, world.simulation().now().since_origin());
        in_virtual_time_ = runner.get();
        runner_ = std::move(runner);
    } else {
        runner_ = std::make_unique<serve::RealTimeRunner>(setup);
    }
    std::function<void(const std::string&)> tell;
    if (clients_->application()) tell = [this](const std::string& line) { say_now(line); };
    options_.programs.log_in(path_.parent_path() / kLogsFolder);
    processes_.emplace(*runner_, options_.programs, tell);
    if (clients_->application())
        stages_.emplace(options_.programs.plan(), *runner_, options_.programs, *processes_);
}

void SessionFrontend::publish_control() {
    const std::string page = fmt::format("{}/#token={}", options_.url, options_.token);
    if (!options_.has_programs)
        say(fmt::format("ASSIZE_URL={}\nASSIZE_TOKEN={}", options_.url, options_.token));
    // With a command, print the token only to a terminal. Other output is often stored, for example
    // in the log of a CI job.
    const bool shows_token =
        !options_.has_programs || isatty(common_.json ? STDERR_FILENO : STDOUT_FILENO) == 1;
    if (shows_token || !options_.sockets) {
        say("The live page: " +
            (shows_token ? page : options_.url + "/ (your command has the token in ASSIZE_TOKEN)"));
    }
    if (options_.opens_page) {
        auto link = os::open_in_browser(page);
        if (link) page_link_ = std::move(*link);
        if (!link) fmt::print(stderr, "assize: warning: {}\n", link.error());
    }
    setenv("ASSIZE_URL", options_.url.c_str(), 1);
    setenv("ASSIZE_TOKEN", options_.token.c_str(), 1);
}

void SessionFrontend::on_event(const sim::Event& event) {
    if (const auto* began = event.as<model::FaultBegan>()) {
        active_faults_[began->fault] = fmt::format("{} (id {})", began->what, began->fault + 1);
        say_now("Fault started: " + active_faults_[began->fault]);
    }
    if (const auto* ended = event.as<model::FaultEnded>()) {
        if (const auto words = active_faults_.extract(ended->fault))
            say_now("Fault ended: " + words.mapped());
    }
    if (const auto* end = event.as<model::AppEnded>()) {
        const bool has_started = !stages_ || stages_->test_began_at();
        say_now(fmt::format("The application {}", !has_started ? "will not be started"
                                                  : clients_->evidence().connect().failure()
                                                      ? "has a failed task"
                                                      : words_of_end(end->reason)));
    }
    // The gateway subscribed before this object, so rejected() already includes this event.
    if (clients_->rejected().is_latest(event.id)) {
        for (const std::string& each : clients_->rejected().in_words())
            on_rejected("rejected: " + each);
    }
    // Do not print failures of real TLS handshakes, because the class Sockets has already reported
    // them in more detail. Their events have a `peer_port` of 0.
    const auto* failed = event.as<model::LoginFailed>();
    if (failed && failed->peer_port != sim::Port(0)) {
        on_rejected(fmt::format("login failed: {} {} {}", to_string(failed->reason), failed->detail,
                                failed->name));
    }
    const auto* access = event.as<model::AccessDecided>();
    if (access && !access->allowed && access->question != model::AccessQuestion::kOptional) {
        on_rejected(fmt::format("denied: {} may not {} {} {}", access->principal,
                                to_string(access->operation), to_string(access->resource_type),
                                access->resource.empty() ? "(any)" : access->resource));
    }
}

void SessionFrontend::on_rejected(const std::string& line) {
    constexpr std::size_t kLinesMax = 100;
    constexpr std::size_t kLineBytesMax = 200;
    // Shorten and sanitize the line, because it contains names that clients chose.
    std::string shown = line.substr(0, kLineBytesMax);
    std::ranges::replace_if(shown, [](unsigned char c) { return c < ' ' || c > '~'; }, '?');
    if (rejections_.size() < kLinesMax && rejections_.insert(shown).second) say(shown);
}

// --- The command and its end.

std::vector<serve::Input> SessionFrontend::poll() {
    for (const std::string& each : obstacles()) {
        if (printed_obstacles_.insert(each).second) print_error(ExitCode::kUndecided, each);
    }
    if (!watch_) return {};
    const serve::Application& app = *clients_->application();
    const bool is_asked = is_stopping();
    std::vector<serve::Input> inputs =
        processes_->take_exits(is_asked ? serve::kCommandGrace : sim::Duration::max());
    if (!std::exchange(has_given_references_, true)) {
        inputs.push_back(
            {.kind = serve::Input::Kind::kReferences,
             .frame = model::wire::Bytes::copy_of(std::as_bytes(std::span(options_.references)))});
    }
    if (!inputs.empty()) return inputs;
    if (is_asked && !app.end()) {
        note_interruption();
        return {serve::Application::input_of({model::AppEnd::kInterrupted, false})};
    }
    return stages_->advance(*clients_, *watch_,
                            LimitGuard::is_at_limit() || InterruptGuard::is_interrupt_requested());
}

std::vector<serve::Input> SessionFrontend::take_report(bool has_ended) {
    using enum serve::ReportFile::Command;
    if (!report_) return {};
    return report_->take(!has_ended ? kRuns : command_failure_ ? kStopped : kSucceeded);
}

void SessionFrontend::collect_logged_errors(sim::Instant now) {
    constexpr std::size_t kMaxLines = 500;
    if (!in_virtual_time_) return;
    for (std::string& each : in_virtual_time_->take_error_lines()) {
        if (logged_errors_.size() < kMaxLines) logged_errors_.push_back({now, std::move(each)});
    }
}

void SessionFrontend::on_turn() {
    collect_logged_errors(clients_->world().simulation().now());
    if (!watch_) return;
    processes_->follow(*clients_->application());
    stages_->close_ports(*clients_->application());
}

bool SessionFrontend::is_over() {
    if (!options_.has_programs) return is_stopping();
    has_warned_ = has_warned_ || clients_->requests() > 0;
    const auto began = stages_ ? stages_->test_began_at() : sim::Duration::zero();
    if (began && elapsed() - *began > kSilenceOfCommand && !std::exchange(has_warned_, true)) {
        say_now(options_.programs.program() +
                " has sent no request so far; does it use KAFKA_BOOTSTRAP_SERVERS?");
    }
    return watch_ ? is_app_over() : is_command_over();
}

void SessionFrontend::note_forced_stop() {
    // After a limit, the program has no CPU time left in which it could shut down.
    if (processes_->forced_stop() && !LimitGuard::is_at_limit())
        command_failure_ = processes_->forced_stop();
}

bool SessionFrontend::is_app_over() {
    const serve::Application& app = *clients_->application();
    if (!app.end() || std::ranges::any_of(app.copies(), &serve::AppCopy::runs) ||
        !stages_->is_over(app))
        return false;
    note_forced_stop();
    if (is_setup_only_in_databases()) options_.programs.saved_setup().publish();
    if (app.end()->reason == model::AppEnd::kFailed && processes_->last_error())
        command_failure_ = processes_->last_error();
    return true;
}

/// A file that a program changes may be one that the setup has to reset for each session.
bool SessionFrontend::is_setup_only_in_databases() const {
    using enum supervisor::FileReach;
    if (!in_virtual_time_ || has_setup_used_kafka_) return false;
    return std::ranges::none_of(costs(), [&](const reports::ProgramCost& each) {
        const ServicePlan* service =
            sim::find_by(options_.programs.plan().services, each.name, &ServicePlan::process);
        const bool is_setup = each.name == options_.programs.name_of(serve::kSetupTask);
        return !(service && service->is_database()) &&
               in_virtual_time_->has_changed_files(each.name, is_setup ? kMounts : kMachine);
    });
}

bool SessionFrontend::is_command_over() {
    if (!processes_->take_exits(serve::kCommandGrace).empty()) {
        note_forced_stop();
        if (processes_->last_error()) command_failure_ = processes_->last_error();
        return true;
    }
    if (is_stopping() && !std::exchange(is_signalled_, true)) {
        note_interruption();
        processes_->follow(1, {.is_signalled = true});
    }
    return false;
}

sim::Duration SessionFrontend::elapsed() const {
    if (runner_) return runner_->elapsed();
    return sim::Duration::nanoseconds(clock_ ? clock_->elapsed_ns() : 0);
}

std::vector<std::string> SessionFrontend::obstacles() const {
    auto all = in_virtual_time_ ? in_virtual_time_->obstacles() : std::vector<std::string>();
    if (!stages_) return all;
    if (stages_->has_missed_load())
        all.emplace_back("the load never ran, because the application did not meet app.ready");
    for (const std::string& each : stages_->survivors())
        all.push_back(each +
                      " kept its port open although it was stopped; it must not run in a "
                      "container or as a daemon");
    return all;
}

void SessionFrontend::record(const serve::Input& input) {
    write(to_bytes(input));
    if (input.kind == serve::Input::Kind::kOpen && input.copy == serve::kSetupTask)
        has_setup_used_kafka_ = true;
    if (input.kind == serve::Input::Kind::kOnlyWatching)
        say_now("The session waits for late outputs, until the time `within` has passed");
}

void SessionFrontend::note_interruption() {
    was_interrupted_ = InterruptGuard::is_interrupt_requested();
    // If a limit or a signal has stopped the command, the exit code must not indicate success.
    const auto code = LimitGuard::is_at_limit() ? ExitCode::kUndecided
                      : was_interrupted_        ? ExitCode::kInterrupted
                                                : ExitCode::kHeld;
    command_failure_ = {static_cast<int>(code),
                        options_.programs.program() + " was stopped before it had finished", true};
}

bool SessionFrontend::is_stopping() const {
    pollfd input{.fd = STDIN_FILENO, .events = POLLRDHUP, .revents = 0};
    if (options_.ends_with_input && ::poll(&input, 1, 0) > 0) return true;
    // End the session if the recording cannot be written. The application's report file is on the
    // same disk, and the application cannot be judged without that file.
    if (file_error_ && watch_) return true;
    return LimitGuard::is_at_limit() || InterruptGuard::is_interrupt_requested() ||
           (options_.length && elapsed() >= *options_.length);
}

/// Writes and flushes immediately, so that the session can be replayed even if Assize crashes.
void SessionFrontend::write(const std::vector<std::byte>& bytes) {
    if (file_error_) return;
    if (file_.write(reinterpret_cast<const char*>(bytes.data()), std::ssize(bytes)).flush()) return;
    file_error_ = fmt::format("cannot write {}: {}", path_.string(), std::strerror(errno));
    print_error(ExitCode::kCannotWrite, "warning: the session is not recorded: " + *file_error_);
}

void SessionFrontend::say_now(const std::string& what) const {
    const World& world = clients_->world();
    const sim::Instant now = world.simulation().now();
    say(fmt::format(
        "{:>10}  {}",
        world.time_zero ? reports::story_time((now - *world.time_zero).nanoseconds()) : "", what));
}

void SessionFrontend::say(std::string_view line) const {
    if (common_.quiet) return;
    std::fputs(fmt::format("{}\n", line).c_str(), stream());
    std::fflush(stream());
}

}  // namespace assize::scenarios
