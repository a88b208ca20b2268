// Linked only into a program that has gcov's counters (AssizeProfile.cmake). gcov writes them in
// exit(), but a worker of a hunt ends by _exit() or by SIGKILL from its parent. The linker's option
// --wrap sends both calls here, so that the program itself needs no code for the counters.

#include <sys/types.h>

#include <csignal>

extern "C" {

void __gcov_dump();
void __gcov_reset();
[[noreturn]] void __real__exit(int status);
int __real_kill(pid_t process, int signal);

[[noreturn]] void __wrap__exit(int status) {
    __gcov_dump();
    __real__exit(status);
}

int __wrap_kill(pid_t process, int signal) {
    return __real_kill(process, signal == SIGKILL ? SIGRTMAX : signal);
}

}  // extern "C"

namespace {

void write_counters_and_die(int /*signal*/) {
    __gcov_dump();
    std::raise(SIGKILL);
}

[[gnu::constructor]] void prepare_counters() {
    std::signal(SIGRTMAX, write_counters_and_die);
}

}  // namespace
