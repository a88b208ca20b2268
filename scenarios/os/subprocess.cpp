#include "scenarios/os/subprocess.h"

#include <fcntl.h>
#include <spawn.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <csignal>
#include <cstring>
#include <string_view>
#include <system_error>
#include <utility>

namespace assize::scenarios {

namespace {

/// The process group of the ChildProcess that was started last, or 0.
volatile std::sig_atomic_t latest_child = 0;

// Returns the null-terminated arguments for exec. Valid while `command` exists.
std::vector<char*> arguments_of(const std::vector<std::string>& command) {
    std::vector<char*> arguments;
    for (const std::string& argument : command) {
        arguments.push_back(const_cast<char*>(argument.c_str()));
    }
    arguments.push_back(nullptr);
    return arguments;
}

struct Pipe {
    int read_end;
    int write_end;
};

Pipe open_pipe() {
    std::array<int, 2> ends{};
    if (pipe2(ends.data(), O_CLOEXEC) != 0) throw std::system_error(errno, std::generic_category());
    return Pipe{.read_end = ends[0], .write_end = ends[1]};
}

// Reads to the end of `file`, and closes it.
std::string read_to_end(int file) {
    std::string text;
    std::array<char, 4096> buffer;
    for (;;) {
        const ssize_t count = ::read(file, buffer.data(), buffer.size());
        if (count < 0 && errno == EINTR) continue;
        if (count <= 0) break;
        text.append(buffer.data(), static_cast<std::size_t>(count));
    }
    ::close(file);
    return text;
}

int exit_status_of(pid_t child) {
    int status = 0;
    while (waitpid(child, &status, 0) < 0 && errno == EINTR) {
    }
    return WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status);
}

}  // namespace

std::optional<Finished> run_and_capture(const std::vector<std::string>& command,
                                        StandardError standard_error) {
    const Pipe output = open_pipe();
    posix_spawn_file_actions_t actions;
    posix_spawn_file_actions_init(&actions);
    posix_spawn_file_actions_adddup2(&actions, output.write_end, STDOUT_FILENO);
    if (standard_error == StandardError::kDropped) {
        posix_spawn_file_actions_addopen(&actions, STDERR_FILENO, "/dev/null", O_WRONLY, 0);
    }

    pid_t child = 0;
    const int failure = posix_spawnp(&child, command.front().c_str(), &actions, nullptr,
                                     arguments_of(command).data(), environ);
    posix_spawn_file_actions_destroy(&actions);
    ::close(output.write_end);
    if (failure != 0) {
        ::close(output.read_end);
        return std::nullopt;
    }

    Finished finished{};
    finished.standard_output = read_to_end(output.read_end);
    finished.exit_status = exit_status_of(child);
    return finished;
}

void become(const std::vector<std::string>& command) {
    execvp(command.front().c_str(), arguments_of(command).data());
}

std::string for_shell(const std::string& word) {
    constexpr std::string_view kPlain = "+-./:=@_,";
    const bool is_plain = std::ranges::all_of(word, [&](char c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
               kPlain.find(c) != std::string_view::npos;
    });
    if (is_plain && !word.empty()) return word;
    std::string quoted = "'";
    for (const char c : word) quoted += c == '\'' ? std::string("'\\''") : std::string(1, c);
    return quoted + "'";
}

ChildProcess::~ChildProcess() {
    if (id_ > 0) reap();
}

sim::Result<void, std::string> ChildProcess::start(const std::vector<std::string>& command,
                                                   StandardOutput output) {
    const Pipe errors = open_pipe();
    const pid_t child = fork();
    if (child == 0) {
        setsid();  // Unlike a background group, a new session may read from the terminal.
        prctl(PR_SET_PDEATHSIG, SIGKILL);
        if (output == StandardOutput::kToStandardError) dup2(STDERR_FILENO, STDOUT_FILENO);
        become(command);
    }
    if (child <= 0) {
        const char* why = std::strerror(errno);
        [[maybe_unused]] const ssize_t written = ::write(errors.write_end, why, std::strlen(why));
        if (child == 0) _exit(127);
    }
    if (child > 0) latest_child = id_ = child;
    ::close(errors.write_end);
    std::string error = read_to_end(errors.read_end);
    if (!error.empty()) return sim::Failure(std::move(error));
    return {};
}

std::optional<int> ChildProcess::exit_status() {
    if (id_ == 0) return exit_status_;
    siginfo_t ended{};
    waitid(P_PID, static_cast<id_t>(id_), &ended, WEXITED | WNOHANG | WNOWAIT);
    if (ended.si_pid != 0) reap();
    return exit_status_;
}

void ChildProcess::signal(int number) const {
    if (id_ > 0) kill(-id_, number);
}

void ChildProcess::kill_latest() {
    if (latest_child > 0) kill(-latest_child, SIGKILL);
}

void ChildProcess::reap() {
    signal(SIGKILL);  // Before the wait: until then no other group can get this id.
    if (latest_child == id_) latest_child = 0;
    exit_status_ = exit_status_of(std::exchange(id_, 0));
}

}  // namespace assize::scenarios
