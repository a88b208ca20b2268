#include "sim/native/os/subprocess.h"

#include <fcntl.h>
#include <grp.h>
#include <spawn.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <csignal>
#include <cstdlib>
#include <cstring>
#include <system_error>
#include <utility>

#include "sim/containers.h"
#include "sim/native/os/instruction_traps.h"
#include "sim/native/os/process_table.h"

namespace assize::os {

namespace {

/// The signal that tells a guardian (see ChildProcess) to kill all its descendants.
constexpr int kEndOfGuard = SIGUSR1;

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
    return shell_status_of(status);
}

void write_errno(int file) {
    const char* why = std::strerror(errno);
    [[maybe_unused]] const ssize_t written = ::write(file, why, std::strlen(why));
}

/// Sets up the child process, and executes the program. Returns only if the program cannot be
/// started.
void become_child(const std::vector<std::string>& command, const ChildOptions& options) {
    // Start a new session, and not only a new process group. A background process group in the same
    // session would be stopped if it read from the terminal.
    setsid();
    if (options.output == StandardOutput::kToStandardError) dup2(STDERR_FILENO, STDOUT_FILENO);
    if (!options.file.empty()) {
        const int mode = O_WRONLY | O_CREAT | O_CLOEXEC | (options.appends ? O_APPEND : O_TRUNC);
        const int file = open(options.file.c_str(), mode, 0600);
        if (file < 0) return;
        dup2(file, STDOUT_FILENO);
        dup2(file, STDERR_FILENO);
        dup2(open("/dev/null", O_RDONLY | O_CLOEXEC), STDIN_FILENO);
    }
    if (!options.output_file.empty()) {
        const int mode = O_WRONLY | O_CREAT | O_CLOEXEC | O_TRUNC;
        if (dup2(open(options.output_file.c_str(), mode, 0600), STDOUT_FILENO) < 0) return;
    }
    if (const auto user = options.user;
        user && (setgroups(0, nullptr) != 0 || setgid(*user) != 0 || setuid(*user) != 0))
        return;
    prctl(PR_SET_PDEATHSIG, SIGKILL);  // A change of the user would clear this setting.
    for (const auto& [name, value] : options.environment) setenv(name.c_str(), value.c_str(), 1);
    for (const std::string& name : options.hidden_variables) unsetenv(name.c_str());
    if (options.folder.empty() || chdir(options.folder.c_str()) == 0) become(command);
}

/// Waits for the child, and returns its exit status. If kEndOfGuard arrives first, returns the
/// status of a process that was killed by SIGKILL.
int await_child(pid_t child, pid_t parent, const sigset_t& blocked) {
    while (getppid() == parent) {
        siginfo_t got{};
        const int number = sigwaitinfo(&blocked, &got);
        if (number == kEndOfGuard) break;
        if (number == SIGTERM && got.si_pid == parent) kill(-child, SIGTERM);
        int status = 0;
        for (pid_t ended = 0; (ended = waitpid(-1, &status, WNOHANG)) > 0;) {
            if (ended == child) return shell_status_of(status);
        }
    }
    return 128 + SIGKILL;
}

/// Kills all descendants of this process, except processes of other users. It loops because a
/// process can fork while the others are being killed.
void kill_descendants() {
    for (;;) {
        pid_t ended = 0;
        while ((ended = waitpid(-1, nullptr, WNOHANG)) > 0) continue;
        if (ended < 0) return;
        int killed = 0;
        for (const pid_t each : descendants_of(getpid())) killed += kill(each, SIGKILL) == 0;
        if (killed == 0) return;
        waitpid(-1, nullptr, 0);
    }
}

[[noreturn]] void run_guardian(pid_t parent, const std::vector<std::string>& command,
                               const ChildOptions& options, int errors) {
    sigset_t all;
    sigset_t before;
    sigfillset(&all);
    sigprocmask(SIG_SETMASK, &all, &before);
    // The guardian gets its own session and name, so that a signal for the parent's process group
    // or name does not reach the guardian.
    setsid();
    prctl(PR_SET_NAME, "guardian");
    prctl(PR_SET_CHILD_SUBREAPER, 1);
    prctl(PR_SET_PDEATHSIG, kEndOfGuard);
    const pid_t child = fork();
    if (child == 0) {
        sigprocmask(SIG_SETMASK, &before, nullptr);
        become_child(command, options);
    }
    if (child <= 0) {
        write_errno(errors);
        _exit(127);
    }
    // Close the inherited descriptors, so that they do not keep the parent's sockets open.
    closefrom(STDERR_FILENO + 1);
    const int status = await_child(child, parent, all);
    kill_descendants();
    _exit(status);
}

}  // namespace

std::vector<char*> arguments_of(const std::vector<std::string>& command) {
    std::vector<char*> arguments;
    for (const std::string& argument : command) {
        arguments.push_back(const_cast<char*>(argument.c_str()));
    }
    arguments.push_back(nullptr);
    return arguments;
}

int shell_status_of(int status) {
    return WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status);
}

std::optional<Finished> run_and_capture(const std::vector<std::string>& command,
                                        StandardError standard_error,
                                        const std::vector<std::string>& hidden_variables) {
    std::vector<std::string> environment;
    for (char** each = environ; *each; ++each) {
        const std::string name(*each, std::strcspn(*each, "="));
        if (!sim::contains(hidden_variables, name)) environment.emplace_back(*each);
    }
    const Pipe output = open_pipe();
    InstructionTraps::set(Trapped::kNothing);
    posix_spawn_file_actions_t actions;
    posix_spawn_file_actions_init(&actions);
    posix_spawn_file_actions_adddup2(&actions, output.write_end, STDOUT_FILENO);
    if (standard_error == StandardError::kDropped) {
        posix_spawn_file_actions_addopen(&actions, STDERR_FILENO, "/dev/null", O_WRONLY, 0);
    }

    pid_t child = 0;
    const int failure =
        posix_spawnp(&child, command.front().c_str(), &actions, nullptr,
                     arguments_of(command).data(), arguments_of(environment).data());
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

std::vector<std::filesystem::path> programs_in(std::string_view folders, std::string_view name) {
    std::vector<std::filesystem::path> found;
    for (std::size_t begin = 0, end = 0; end != folders.npos; begin = end + 1) {
        end = folders.find(':', begin);
        const auto program = std::filesystem::path(folders.substr(begin, end - begin)) / name;
        if (program.is_absolute() && access(program.c_str(), X_OK) == 0) found.push_back(program);
    }
    return found;
}

std::string search_path() {
    const char* path = std::getenv("PATH");
    return path ? path : "";
}

void become(const std::vector<std::string>& command) {
    execvp(command.front().c_str(), arguments_of(command).data());
}

ChildProcess::~ChildProcess() {
    if (guardian_ == 0) return;
    kill(guardian_, kEndOfGuard);
    exit_status_of(guardian_);
}

sim::Result<void, std::string> ChildProcess::start(const std::vector<std::string>& command,
                                                   const ChildOptions& options) {
    const Pipe errors = open_pipe();
    const pid_t parent = getpid();
    InstructionTraps::set(Trapped::kNothing);
    const pid_t guardian = fork();
    if (guardian == 0) run_guardian(parent, command, options, errors.write_end);
    if (guardian < 0) write_errno(errors.write_end);
    if (guardian > 0) guardian_ = guardian;
    ::close(errors.write_end);
    std::string error = read_to_end(errors.read_end);
    if (!error.empty()) return sim::Failure(std::move(error));
    return {};
}

std::optional<int> ChildProcess::exit_status() {
    int status = 0;
    if (guardian_ != 0 && waitpid(guardian_, &status, WNOHANG) > 0) {
        guardian_ = 0;
        exit_status_ = shell_status_of(status);
    }
    return exit_status_;
}

int ChildProcess::wait() {
    if (guardian_ != 0) exit_status_ = exit_status_of(std::exchange(guardian_, 0));
    return *exit_status_;
}

void ChildProcess::signal(int number) const {
    if (guardian_ == 0) return;
    if (number == SIGTERM) return void(kill(guardian_, SIGTERM));
    for (const pid_t each : processes()) kill(each, number);
}

std::vector<pid_t> ChildProcess::processes() const {
    return guardian_ == 0 ? std::vector<pid_t>() : descendants_of(guardian_);
}

}  // namespace assize::os
