// Linked only into a program that counts what it executes (AssizeProfile.cmake and
// AssizeCounts.cmake). The counters are written in exit(), but a worker of a hunt ends by _exit()
// or by SIGKILL from its parent. The linker's option --wrap sends both calls here, so that the
// program itself needs no code for the counters.

#include <pthread.h>
#include <sys/resource.h>
#include <sys/types.h>

#include <csignal>

extern "C" {
void __gcov_dump();
int __llvm_profile_write_file();
void __llvm_profile_reset_counters();
}

namespace {

void write_counters() {
    // A worker limits the size of its files.
    rlimit size{};
    getrlimit(RLIMIT_FSIZE, &size);
    size.rlim_cur = size.rlim_max;
    setrlimit(RLIMIT_FSIZE, &size);
#ifdef __clang__
    // The parent's signal must not end this process in the middle of the file.
    std::signal(SIGRTMAX, SIG_IGN);
    __llvm_profile_write_file();
#else
    __gcov_dump();
#endif
}

void write_counters_and_die(int /*signal*/) {
    write_counters();
    std::raise(SIGKILL);
}

[[gnu::constructor]] void prepare_counters() {
    std::signal(SIGRTMAX, write_counters_and_die);
#ifdef __clang__  // gcov itself keeps a child from counting the work of its parent again.
    pthread_atfork(nullptr, nullptr, __llvm_profile_reset_counters);
#endif
}

}  // namespace

extern "C" {

[[noreturn]] void __real__exit(int status);
int __real_kill(pid_t process, int signal);

[[noreturn]] void __wrap__exit(int status) {
    write_counters();
    __real__exit(status);
}

int __wrap_kill(pid_t process, int signal) {
    return __real_kill(process, signal == SIGKILL ? SIGRTMAX : signal);
}

}  // extern "C"
