#include "scenarios/serve/app/app_stages.h"

#include <fmt/format.h>

#include <algorithm>
#include <csignal>
#include <utility>

#include "scenarios/plan/hidden_text.h"
#include "scenarios/plan/quantity_text.h"
#include "sim/native/os/input_file.h"

namespace assize::scenarios::serve {

namespace {

/// The setup is no work of the application, so its limit only serves to end a setup that hangs.
constexpr std::int64_t kTimeoutsForSetup = 10;
/// A killed process has closed its port after this time.
constexpr sim::Duration kTimeToDie = sim::Duration::milliseconds(800);

constexpr sim::Duration kBetweenProbes = sim::Duration::milliseconds(200);

/// Returns the line of a log that most probably says why a command has failed. It is the first one
/// that mentions an error, or else the last one.
std::string reason_in_log(const std::filesystem::path& log) {
    constexpr std::size_t kMaxColumns = 200;
    const CommandOutcome printed{
        .role = {}, .output = without_secrets(os::end_of_file(log), TextKind::kMessage)};
    const std::vector<std::string_view> lines = printed.lines();
    if (lines.empty()) return "";
    const auto* error =
        sim::find_where(lines, [](std::string_view each) { return each.starts_with("ERROR"); });
    std::string line((error ? *error : lines.back()).substr(0, kMaxColumns));
    std::ranges::replace_if(line, [](char each) { return each < ' ' || each > '~'; }, '?');
    return line;
}

}  // namespace

AppStages::AppStages(const AppPlan& plan, CommandRunner& runner, Programs& programs,
                     AppProcesses& processes)
    : plan_(plan), runner_(runner), programs_(programs), processes_(processes) {
    for (std::size_t i = 0; i < plan.services.size(); ++i) {
        const auto number = static_cast<std::uint8_t>(kFirstService + i);
        services_[number] = {};
        processes_.hold(number);
    }
    for (std::uint8_t copy = 1; copy <= plan.copies; ++copy) processes_.hold(copy);
    if (services_.empty() && !plan.setup) begin_test();
}

std::vector<Input> AppStages::advance(const RealClients& clients, AppWatch& watch,
                                      bool is_in_hurry) {
    const Application& app = *clients.application();
    if (app.end() && stage_ < Stage::kLastCommands) {
        has_missed_load_ =
            stage_ == Stage::kTest && !has_load_ended_ && !tasks_.contains(kLoadTask);
        kill_tasks();
        is_in_hurry = is_in_hurry || stage_ < Stage::kTest;
        stage_ = Stage::kLastCommands;
    }
    if (stage_ == Stage::kOver) return {};
    const std::optional<Input> failure = watch_services(app);
    if (stage_ == Stage::kLastCommands) {
        std::vector<Input> inputs;
        if (!is_in_hurry) inputs = run_last_commands(app);
        if (!is_in_hurry && stage_ != Stage::kOver) return inputs;
        kill_tasks();
        stage_ = Stage::kOver;
        if (!services_.empty()) inputs.push_back({Input::Kind::kStopServices});
        return inputs;
    }
    if (failure) return {*failure};
    if (stage_ == Stage::kServices) start_services();
    if (stage_ == Stage::kSetup) {
        if (const auto failed = run_setup()) return {*failed};
    }
    if (stage_ == Stage::kSeededLines) {
        if (auto all = run_listings()) {
            watch.on_seeded(std::move(*all));
            stage_ = Stage::kConnectors;
        }
    }
    if (stage_ == Stage::kConnectors) {
        if (const auto input = start_connectors(clients.evidence().connect())) return {*input};
    }
    return stage_ == Stage::kTest ? run_test(watch) : std::vector<Input>();
}

bool AppStages::is_over(const Application& app) const {
    return stage_ == Stage::kOver && std::ranges::none_of(app.services(), &AppCopy::runs);
}

// --- Services.

void AppStages::close_ports(const Application& app) {
    for (const AppCopy& service : app.services()) {
        if (processes_.running(service.number) != services_.at(service.number).incarnation)
            programs_.relay().set_open(service.number - kFirstService, false);
    }
}

std::optional<Input> AppStages::watch_services(const Application& app) {
    std::optional<Input> failure;
    for (const AppCopy& service : app.services()) {
        Readiness& state = services_.at(service.number);
        const auto running = processes_.running(service.number);
        const ServicePlan& plan = plan_.services.at(service.number - kFirstService);
        const auto probe =
            static_cast<std::uint8_t>(kReadyTask + 1 + service.number - kFirstService);
        if (running != state.incarnation) {
            state = {running, runner_.elapsed()};
            end_probe(probe);
        }
        if (running && !state.is_listening)
            state.is_listening = programs_.is_listening(service.number);
        programs_.relay().set_open(service.number - kFirstService, state.is_listening);
        if (state.is_listening && !state.is_ready) state.is_ready = passes_probe(probe, plan.ready);
        if (!running && !app.end() && runner_.elapsed() - state.since > kTimeToDie &&
            plan.own_port() && programs_.is_listening(service.number))
            survivors_.insert(programs_.name_of(service.number));
        const bool is_shut_down = service.life.is_signalled && !service.is_finished;
        state.is_paused = running && (service.process->paused() || is_shut_down);
        // A service may need another one, or the brokers, to become ready.
        if (state.is_paused || (running && app.has_active_fault())) state.since = runner_.elapsed();
        if (!running || state.is_ready || app.end() ||
            runner_.elapsed() - state.since <= plan_.timeout)
            continue;
        processes_.fail(
            {static_cast<int>(ExitCode::kUnavailable),
             fmt::format("{} was not ready after {}, which is the timeout of [app]{}",
                         programs_.name_of(service.number), to_words(plan_.timeout),
                         state.is_listening ? "; its command in 'ready' never succeeded" : "")},
            programs_.log_of(state.is_listening ? probe : service.number));
        failure = Application::input_of({model::AppEnd::kFailed, false});
    }
    return failure;
}

bool AppStages::passes_probe(std::uint8_t task, const std::optional<ReadyPlan>& ready) {
    if (!ready || !ready->command) return true;
    const auto* due = sim::lookup(next_probes_, task);
    if (due && runner_.elapsed() < *due) return false;
    const auto ended = run_task(task, *ready->command, {});
    if (ended) next_probes_.insert_or_assign(task, runner_.elapsed() + kBetweenProbes);
    return ended && ended->status == 0;
}

void AppStages::end_probe(std::uint8_t task) {
    if (tasks_.erase(task) > 0) runner_.signal(task, SIGKILL);
}

bool AppStages::probe_app() {
    if (programs_.is_app_listening()) return passes_probe(kReadyTask, plan_.ready);
    end_probe(kReadyTask);
    return false;
}

bool AppStages::are_services_ready() const {
    return std::ranges::all_of(
        services_, [](const auto& each) { return each.second.is_ready && !each.second.is_paused; });
}

void AppStages::start_services() {
    for (const auto& [number, state] : services_) {
        processes_.release(number);
        if (!state.is_ready) return;
    }
    stage_ = Stage::kSetup;
}

// --- The stages of the application.

std::optional<Input> AppStages::run_setup() {
    if (plan_.setup && !programs_.saved_setup().exists()) {
        const auto ended = run_task(kSetupTask, *plan_.setup, {});
        if (!ended) return std::nullopt;
        if (ended->status != 0) {
            processes_.fail(
                {static_cast<int>(ExitCode::kNothingRan),
                 ended->status ? fmt::format("the setup failed with exit code {}", *ended->status)
                               : "the setup did not end within ten times the timeout of [app]"},
                programs_.log_of(kSetupTask));
            return Application::input_of({model::AppEnd::kFailed, false});
        }
        programs_.copy_databases();
    }
    const auto ends_at_command = [](const DeliveryPlan& each) {
        return each.to_command.has_value();
    };
    const bool has_seeded = plan_.setup && std::ranges::any_of(plan_.deliveries, ends_at_command);
    stage_ = has_seeded ? Stage::kSeededLines : Stage::kConnectors;
    return std::nullopt;
}

std::optional<Input> AppStages::start_connectors(const ConnectStatus& status) {
    if (Registration* registration = programs_.registration()) {
        if (!connectors_since_) connectors_since_ = runner_.elapsed();
        const auto run =
            registration->advance(status, runner_.elapsed() - *connectors_since_, plan_.timeout);
        if (!run) {
            processes_.fail({static_cast<int>(ExitCode::kUnavailable), run.error()}, {});
            return Application::input_of({model::AppEnd::kFailed, false});
        }
        if (!*run) return std::nullopt;
    }
    begin_test();
    return Input{Input::Kind::kTestBegan};
}

void AppStages::begin_test() {
    for (std::uint8_t copy = 1; copy <= plan_.copies; ++copy) processes_.release(copy);
    stage_ = Stage::kTest;
    test_began_at_ = runner_.elapsed();
}

std::vector<Input> AppStages::run_test(AppWatch& watch) {
    if (!has_load_ended_ && (tasks_.contains(kLoadTask) || probe_app())) {
        const auto ended = run_task(kLoadTask, *plan_.load, model::AppCommand::kLoad);
        has_load_ended_ = ended.has_value();
        if (ended) return {ended->to_input()};
    }
    if (!listings_.empty() &&
        (watch.wants_listings() || !listed_.empty() || tasks_.contains(kListingTask))) {
        auto all = run_listings();
        if (!all) return {};
        watch.on_listed(std::move(*all));
    }
    const auto due = watch.look(are_services_ready());
    return due ? std::vector{*due} : std::vector<Input>();
}

std::vector<Input> AppStages::run_last_commands(const Application& app) {
    if (std::ranges::any_of(app.copies(), &AppCopy::runs)) return {};
    if (!ended_at_) ended_at_ = runner_.elapsed();
    // The end of the test has ended all faults, so a service may be starting again.
    const bool has_begun = has_listed_at_end_ || tasks_.contains(kListingTask) ||
                           tasks_.contains(kCheckTask) || !listed_.empty();
    const bool may_recover = app.end()->reason != model::AppEnd::kFailed;
    if (!has_begun && may_recover && !are_services_ready() &&
        runner_.elapsed() - *ended_at_ <= plan_.timeout)
        return {};
    std::vector<Input> inputs;
    if (!has_listed_at_end_) {
        const auto all = run_listings();
        has_listed_at_end_ = all.has_value();
        if (!all) return {};
        for (const std::string& each : listings_) inputs.push_back(all->at(each).to_input());
    }
    // A check that cannot reach a service would accuse the application.
    const bool can_check = are_services_ready() || tasks_.contains(kCheckTask);
    if (plan_.check && app.end()->is_complete && can_check) {
        const auto ended = run_task(kCheckTask, *plan_.check, model::AppCommand::kCheck);
        if (!ended) return inputs;
        inputs.push_back(ended->to_input());
    }
    stage_ = Stage::kOver;
    return inputs;
}

/// Runs the listings one after the other, and returns their outcomes after the last one.
std::optional<Listings> AppStages::run_listings() {
    while (listed_.size() < listings_.size()) {
        const std::size_t next = listed_.size();
        auto ended = run_task(kListingTask, listings_[next], model::AppCommand::kListing);
        if (!ended) return std::nullopt;
        ended->listing = static_cast<std::uint32_t>(next);
        listed_.emplace(listings_[next], std::move(*ended));
    }
    return std::exchange(listed_, {});
}

// --- Tasks.

std::optional<CommandOutcome> AppStages::run_task(std::uint8_t number, const std::string& command,
                                                  model::AppCommand role) {
    if (!tasks_.contains(number)) {
        const ProgramSpec spec = programs_.prepare_task(number, command);
        const auto started = runner_.start(number, spec);
        tasks_.emplace(number, Task{runner_.elapsed(),
                                    started ? std::nullopt : std::optional(started.error()), spec});
    }
    const Task& running = tasks_.at(number);
    const std::optional<int> status = running.start_error ? 127 : runner_.exit_status(number);
    // The load may run as long as the application makes progress.
    const sim::Duration age =
        (runner_.elapsed() - running.started_at) / (number == kSetupTask ? kTimeoutsForSetup : 1);
    if (!status && (number == kLoadTask || age <= plan_.timeout)) return std::nullopt;
    const Task task = std::move(tasks_.extract(number).mapped());
    CommandOutcome outcome{role};
    if (!status) {
        runner_.signal(number, SIGKILL);
        return outcome;
    }
    outcome.status = static_cast<std::uint8_t>(*status);
    if (*status != 0) outcome.message = task.start_error.value_or(reason_in_log(task.spec.log));
    if (*status != 0 || task.spec.standard_output.empty()) return outcome;
    const auto output = os::read_whole_file(task.spec.standard_output);
    if (output) outcome.output = *output;
    if (!output) outcome = {role, 0, 127, output.error()};
    return outcome;
}

void AppStages::kill_tasks() {
    for (const auto& [number, task] : std::exchange(tasks_, {})) runner_.signal(number, SIGKILL);
    listed_.clear();
}

}  // namespace assize::scenarios::serve
