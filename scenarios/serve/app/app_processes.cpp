#include "scenarios/serve/app/app_processes.h"

#include <fmt/format.h>

#include <csignal>
#include <utility>

#include "scenarios/plan/quantity_text.h"

namespace assize::scenarios::serve {

void AppProcesses::adopt(const Application& app) {
    for (const AppCopy& copy : app.copies()) {
        RealCopy& real = copies_[copy.number];
        const bool stays = real.runs && !real.signalled_at;
        real.incarnation = stays ? std::optional(copy.process->incarnation_id()) : std::nullopt;
    }
    follow(app);
}

void AppProcesses::follow(const Application& app) {
    for (const AppCopy& copy : app.copies()) {
        follow(copy.number, {.incarnation = copy.process->incarnation_id(),
                             .runs = copy.runs(),
                             .is_paused = copy.runs() && copy.process->paused(),
                             .is_signalled = copy.life.is_signalled,
                             .is_last = app.end().has_value()});
    }
}

void AppProcesses::follow(std::uint8_t copy, const WantedState& wanted) {
    RealCopy& real = copies_[copy];
    const bool is_new = real.incarnation != wanted.incarnation;
    if ((is_new || !wanted.runs) && std::exchange(real.runs, false)) runner_.signal(copy, SIGKILL);
    if (is_new && wanted.runs) {
        if (real.has_run) say(name_of_copy(copy) + " starts again");
        const auto started = runner_.start(copy);
        real = {.incarnation = wanted.incarnation,
                .start_error = started ? "" : started.error(),
                .has_run = true,
                .runs = true};
    }
    if (!real.runs) return;
    real.is_last = wanted.is_last;
    if (std::exchange(real.is_stopped, wanted.is_paused) != wanted.is_paused)
        runner_.signal(copy, real.is_stopped ? SIGSTOP : SIGCONT);
    if (wanted.is_signalled && !real.signalled_at) {
        real.signalled_at = runner_.elapsed();
        runner_.signal(copy, SIGTERM);
    }
}

// The exit codes of a failed start and of a forced stop are the codes that a shell would return.
std::vector<Input> AppProcesses::take_exits(sim::Duration grace) {
    std::vector<Input> exits;
    for (auto& [copy, real] : copies_) {
        if (!real.runs) continue;
        const std::string name =
            say_ ? fmt::format("{} ({})", name_of_copy(copy), program_) : program_;
        std::optional<int> status = runner_.exit_status(copy);
        if (!real.start_error.empty()) {
            status = 127;
            last_error_ = {*status, fmt::format("cannot start {}: {}", program_, real.start_error)};
        } else if (status && *status != 0 && !real.signalled_at) {
            last_error_ = {*status, fmt::format("{} failed with exit code {}", name, *status)};
            say(last_error_->what);
        } else if (!status && real.signalled_at && runner_.elapsed() - *real.signalled_at > grace) {
            runner_.signal(copy, SIGKILL);
            status = 128 + SIGKILL;
            const std::string what =
                fmt::format("{} still ran {} after SIGTERM, and was killed", name, to_words(grace));
            say(what);
            if (real.is_last) forced_stop_ = {*status, what, true};
        }
        if (!status) continue;
        real.runs = false;
        exits.push_back({.kind = Input::Kind::kAppExit,
                         .detail = static_cast<std::uint8_t>(*status),
                         .copy = copy});
    }
    return exits;
}

}  // namespace assize::scenarios::serve
