#include "scenarios/tools/serve/app/app_processes.h"

#include <fmt/format.h>

#include <csignal>
#include <utility>

#include "scenarios/os/process_table.h"
#include "scenarios/plan/quantity_text.h"

namespace assize::scenarios::serve {

// The exit codes of these two failures are the codes that a shell would return.

CommandFailure failure_to_start(const std::string& program, const std::string& error) {
    return {127, fmt::format("cannot start {}: {}", program, error)};
}

CommandFailure failure_to_stop(const std::string& program, sim::Duration grace) {
    return {128 + SIGKILL,
            fmt::format("{} still ran {} after SIGTERM, and was killed", program, to_words(grace))};
}

void AppProcesses::adopt(const Application& app) {
    copies_.resize(app.copies().size());
    for (const AppCopy& copy : app.copies()) {
        RealCopy& real = copies_[copy.number - 1u];
        const bool stays = real.runs && !real.since_signal;
        real.incarnation = stays ? std::optional(copy.process->incarnation_id()) : std::nullopt;
    }
    follow(app);
}

void AppProcesses::follow(const Application& app) {
    for (const AppCopy& copy : app.copies()) {
        RealCopy& real = copies_[copy.number - 1u];
        const bool is_new = real.incarnation != copy.process->incarnation_id();
        if ((is_new || !copy.runs()) && std::exchange(real.runs, false))
            real.child->signal(SIGKILL);
        if (is_new && copy.runs()) start(real, copy);
        if (!real.runs) continue;
        if (std::exchange(real.is_stopped, copy.process->paused()) != copy.process->paused())
            real.child->signal(real.is_stopped ? SIGSTOP : SIGCONT);
        if (copy.life.is_signalled && !real.since_signal) {
            real.since_signal.emplace();
            real.child->signal(SIGTERM);
        }
    }
}

void AppProcesses::start(RealCopy& real, const AppCopy& copy) {
    if (real.child) say_(copy.process->name() + " starts again");
    options_.environment["ASSIZE_COPY"] = std::to_string(copy.number);
    // emplace() waits until the previous child has exited, because that child may still hold a lock
    // or a port.
    const auto started = real.child.emplace().start(command_, options_);
    real.incarnation = copy.process->incarnation_id();
    real.start_error = started ? "" : started.error();
    real.runs = true;
    real.is_stopped = false;
    real.since_signal.reset();
}

std::vector<Input> AppProcesses::take_exits(const Application& app, sim::Duration grace) {
    std::vector<Input> exits;
    for (const AppCopy& copy : app.copies()) {
        RealCopy& real = copies_[copy.number - 1u];
        if (!real.runs) continue;
        const std::string name = fmt::format("{} ({})", copy.process->name(), command_.front());
        std::optional<int> status = real.child->exit_status();
        if (!real.start_error.empty()) {
            last_error_ = failure_to_start(command_.front(), real.start_error);
            status = last_error_->exit_status;
        } else if (status && *status != 0 && !real.since_signal) {
            last_error_ = {*status, fmt::format("{} failed with exit code {}", name, *status)};
            say_(last_error_->what);
        } else if (!status && real.since_signal &&
                   real.since_signal->elapsed_ns() > grace.nanoseconds()) {
            const CommandFailure killed = failure_to_stop(name, grace);
            real.child->signal(SIGKILL);
            status = killed.exit_status;
            say_(killed.what);
            if (app.end()) forced_stop_ = killed;
        }
        if (!status) continue;
        real.runs = false;
        exits.push_back({.kind = Input::Kind::kAppExit,
                         .detail = static_cast<std::uint8_t>(*status),
                         .copy = copy.number});
    }
    return exits;
}

std::uint8_t AppProcesses::copy_at(int descriptor) const {
    const auto socket = peer_socket_of(descriptor);
    for (std::size_t i = 0; socket && i < copies_.size(); ++i) {
        if (has_socket(copies_[i].last_client, *socket)) return static_cast<std::uint8_t>(i + 1);
    }
    for (std::size_t i = 0; socket && i < copies_.size(); ++i) {
        if (!copies_[i].child) continue;
        for (const pid_t process : copies_[i].child->processes()) {
            if (!has_socket(process, *socket)) continue;
            copies_[i].last_client = process;
            return static_cast<std::uint8_t>(i + 1);
        }
    }
    return 0;
}

}  // namespace assize::scenarios::serve
