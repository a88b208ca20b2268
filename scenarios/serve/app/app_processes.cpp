#include "scenarios/serve/app/app_processes.h"

#include <fmt/format.h>

#include <algorithm>
#include <csignal>
#include <utility>

#include "scenarios/plan/hidden_text.h"
#include "scenarios/plan/quantity_text.h"
#include "scenarios/run/exit_code.h"
#include "sim/native/os/input_file.h"

namespace assize::scenarios::serve {

void AppProcesses::adopt(const Application& app) {
    for (const auto* all : {&app.services(), &app.copies()}) {
        for (const AppCopy& copy : *all) {
            RealCopy& real = copies_[copy.number];
            const bool stays = real.runs && !real.signalled_at;
            real.incarnation = stays ? std::optional(copy.process->incarnation_id()) : std::nullopt;
        }
    }
    follow(app);
}

void AppProcesses::follow(const Application& app) {
    for (const auto* all : {&app.services(), &app.copies()}) {
        for (const AppCopy& copy : *all) {
            follow(copy.number,
                   {.incarnation = copy.process->incarnation_id(),
                    .runs = copy.runs(),
                    .is_paused = copy.runs() && copy.process->paused(),
                    .is_signalled = copy.life.is_signalled,
                    .is_discarded = copy.is_finished && programs_.may_be_killed(copy.number),
                    .is_last = app.end() && !is_service(copy.number)});
        }
    }
}

std::optional<sim::IncarnationId> AppProcesses::running(std::uint8_t copy) const {
    const RealCopy* real = sim::lookup(copies_, copy);
    return real && real->runs ? real->incarnation : std::nullopt;
}

void AppProcesses::follow(std::uint8_t copy, const WantedState& wanted) {
    RealCopy& real = copies_[copy];
    if (held_.contains(copy)) {
        real.is_skipped = wanted.runs && wanted.is_signalled;
        return;
    }
    const bool is_new = real.incarnation != wanted.incarnation;
    if ((is_new || !wanted.runs) && std::exchange(real.runs, false)) runner_.signal(copy, SIGKILL);
    if (is_new && wanted.runs) {
        if (real.has_run) say(programs_.name_of(copy) + " starts again");
        const auto started = runner_.start(copy, programs_.prepare_start(copy));
        real = {.incarnation = wanted.incarnation,
                .start_error = started ? "" : started.error(),
                .has_run = true,
                .runs = true};
    }
    if (!real.runs) return;
    if (wanted.is_discarded) {
        real.runs = false;
        real.is_skipped = true;
        return runner_.signal(copy, SIGKILL);
    }
    real.is_last = wanted.is_last;
    // The process continues one call late. It then finds the bytes that have arrived during the
    // pause, as on a real host, and does not take the pause for a timeout of their connection.
    const bool is_stopped = std::exchange(real.was_paused, wanted.is_paused) || wanted.is_paused;
    if (std::exchange(real.is_stopped, is_stopped) != is_stopped)
        runner_.signal(copy, is_stopped ? SIGSTOP : SIGCONT);
    if (wanted.is_signalled && !real.signalled_at) {
        real.signalled_at = runner_.elapsed();
        runner_.signal(copy, SIGTERM);
    }
}

sim::Duration AppProcesses::grace_of(std::uint8_t copy) const {
    constexpr sim::Duration kGraceOfKubernetes = sim::Duration::seconds(30);
    return programs_.stop_within(copy).value_or(
        std::clamp(programs_.plan().timeout, kCommandGrace, kGraceOfKubernetes));
}

// The exit codes of a failed start and of a forced stop are the codes that a shell would return.
std::vector<Input> AppProcesses::take_exits(sim::Duration longest_grace) {
    std::vector<Input> exits;
    for (auto& [copy, real] : copies_) {
        if (std::exchange(real.is_skipped, false))
            exits.push_back({.kind = Input::Kind::kAppExit, .copy = copy});
        if (!real.runs) continue;
        std::optional<int> status = runner_.exit_status(copy);
        const sim::Duration grace = std::min(longest_grace, grace_of(copy));
        if (!real.start_error.empty()) {
            status = 127;
            const std::string name = is_service(copy) ? name_of(copy) : programs_.program();
            fail({*status, fmt::format("cannot start {}: {}", name, real.start_error)}, {});
        } else if (status && (*status != 0 || is_service(copy)) && !real.signalled_at) {
            on_unexpected_exit(copy, *status);
        } else if (!status && real.signalled_at && runner_.elapsed() - *real.signalled_at > grace) {
            runner_.signal(copy, SIGKILL);
            status = 128 + SIGKILL;
            const std::string what = fmt::format("{} still ran {} after SIGTERM, and was killed",
                                                 name_of(copy), to_words(grace));
            say(what);
            if (real.is_last && !programs_.stop_within(copy))
                forced_stop_ = {*status,
                                what + (say_ ? "; to allow that, set app.stop_within" : ""), true};
        }
        if (!status) continue;
        real.runs = false;
        exits.push_back({.kind = Input::Kind::kAppExit,
                         .detail = static_cast<std::uint8_t>(*status),
                         .copy = copy});
    }
    return exits;
}

void AppProcesses::on_unexpected_exit(std::uint8_t copy, int status) {
    const std::string what =
        status == 0 ? name_of(copy) + " exited, but a service must stay in the foreground"
                    : fmt::format("{} failed with exit code {}", name_of(copy), status);
    if (is_service(copy)) {
        fail({static_cast<int>(ExitCode::kUnavailable), what}, programs_.log_of(copy));
    } else {
        fail({status, what}, {});
    }
    say(what);
}

void AppProcesses::fail(CommandFailure failure, const std::filesystem::path& log) {
    last_error_ = std::move(failure);
    end_of_log_ = log.empty() ? "" : without_secrets(os::end_of_file(log), TextKind::kMessage);
    if (!end_of_log_.empty())
        end_of_log_ = fmt::format("The log {} ends with:\n{}", log.string(), end_of_log_);
}

std::string AppProcesses::name_of(std::uint8_t copy) const {
    if (is_service(copy)) return programs_.name_of(copy);
    return say_ ? fmt::format("{} ({})", name_of_copy(copy), programs_.program())
                : programs_.program();
}

}  // namespace assize::scenarios::serve
