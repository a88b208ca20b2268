#include "scenarios/tools/run/crash_guard.h"

#include <unistd.h>

#include <array>
#include <csignal>
#include <cstddef>
#include <cstdio>
#include <cstring>
#include <utility>

#include "scenarios/run/exit_code.h"

namespace assize::scenarios {

namespace {

// Data for the signal handler, which must not allocate memory.
std::array<char, 1024> message_text;
std::vector<std::string> half_written_paths;
std::array<std::byte, 64 * 1024> stack_of_handler;  // Used if a fiber's stack overflows.

constexpr std::array kCrashes{SIGABRT, SIGSEGV, SIGBUS, SIGFPE, SIGILL};

extern "C" void on_crash(int) {
    const std::size_t length = strnlen(message_text.data(), message_text.size());
    [[maybe_unused]] const auto written = write(STDERR_FILENO, message_text.data(), length);
    for (const std::string& path : half_written_paths) std::remove(path.c_str());
    _exit(static_cast<int>(ExitCode::kCrashed));
}

}  // namespace

CrashGuard::CrashGuard(const std::string& message, std::vector<std::string> half_written) {
    message_text.fill('\0');
    message.copy(message_text.data(), message_text.size() - 1);
    half_written_paths = std::move(half_written);
    const stack_t stack{
        .ss_sp = stack_of_handler.data(), .ss_flags = 0, .ss_size = stack_of_handler.size()};
    sigaltstack(&stack, nullptr);
    struct sigaction action = {};
    action.sa_handler = &on_crash;
    action.sa_flags = SA_ONSTACK;
    for (const int signal : kCrashes) sigaction(signal, &action, nullptr);
}

CrashGuard::~CrashGuard() {
    struct sigaction action = {};
    action.sa_handler = SIG_DFL;
    for (const int signal : kCrashes) sigaction(signal, &action, nullptr);
    const stack_t none{.ss_sp = nullptr, .ss_flags = SS_DISABLE, .ss_size = 0};
    sigaltstack(&none, nullptr);
}

}  // namespace assize::scenarios
