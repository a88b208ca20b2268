#include "sim/native/os/instruction_traps.h"

#include <sys/prctl.h>
#include <unistd.h>

#include <atomic>
#include <csignal>
#include <utility>

namespace assize::os {

namespace {

thread_local int scopes_of_traps = 0;
thread_local std::atomic<Trapped> own_traps = Trapped::kNothing;
thread_local bool handles_traps = false;
struct sigaction action_before_traps{};

void change_traps(Trapped wanted) {
    const Trapped before = own_traps.exchange(wanted);
    if ((before == Trapped::kNothing) != (wanted == Trapped::kNothing))
        prctl(PR_SET_TSC, wanted == Trapped::kNothing ? PR_TSC_ENABLE : PR_TSC_SIGSEGV);
#ifdef __x86_64__
    constexpr long kArchPrctl = 158, kAllowCpuid = 0x1012;
    if ((before == Trapped::kRdtscAndCpuid) != (wanted == Trapped::kRdtscAndCpuid))
        syscall(kArchPrctl, kAllowCpuid, wanted == Trapped::kRdtscAndCpuid ? 0L : 1L);
#endif
}

/// The instruction is executed again. If it fails again, the earlier handler gets the signal.
void on_trapped_instruction(int number, siginfo_t* info, void*) {
    const bool was_sent = info->si_code <= 0;
    if (own_traps == Trapped::kNothing || was_sent)
        sigaction(number, &action_before_traps, nullptr);
    change_traps(Trapped::kNothing);
    if (was_sent) raise(number);
}

}  // namespace

InstructionTraps::InstructionTraps() {
    ++scopes_of_traps;
}

InstructionTraps::~InstructionTraps() {
    if (--scopes_of_traps > 0 || !std::exchange(handles_traps, false)) return;
    change_traps(Trapped::kNothing);
    sigaction(SIGSEGV, &action_before_traps, nullptr);
}

void InstructionTraps::set(Trapped wanted) {
    if (scopes_of_traps == 0 || own_traps == wanted) return;
    if (!std::exchange(handles_traps, true)) {
        struct sigaction action{};
        action.sa_sigaction = on_trapped_instruction;
        action.sa_flags = SA_SIGINFO | SA_ONSTACK;
        sigaction(SIGSEGV, &action, &action_before_traps);
    }
    change_traps(wanted);
}

}  // namespace assize::os
