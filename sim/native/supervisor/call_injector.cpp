#include "sim/native/supervisor/call_injector.h"

#include <cerrno>
#include <csignal>
#include <string>

#include "sim/native/supervisor/clock_page.h"

namespace assize::supervisor {

namespace {

// The second call is sched_yield, which the filter traps. Its argument is the first one's result.
// clang-format off
constexpr unsigned char kInjectedCode[] = {
    0x0f, 0x05,                    // syscall
    0x48, 0x89, 0xc7,              // mov    %rax, %rdi
    0xb8, 0x18, 0x00, 0x00, 0x00,  // mov    $24, %eax
    0x0f, 0x05};                   // syscall
// clang-format on
constexpr std::int64_t kEndOfInjectedCode = kSpareMemory + std::int64_t{sizeof kInjectedCode};
constexpr std::int64_t kInjectorsBuffer = kSpareMemory + 16;

}  // namespace

CallInjector::CallInjector(Tracee& tracee) : registers(tracee.registers()), tracee_(tracee) {
    tracee_.write(kSpareMemory, kInjectedCode);
}

CallInjector::~CallInjector() {
    registers.orig_rax = -1;  // Makes the kernel skip the call.
    tracee_.set_registers(registers);
    for (int signal = 1; signal < NSIG && tracee_.id() != 0; ++signal) {
        if ((postponed_signals_ >> (signal - 1) & 1) != 0) kill(tracee_.id(), signal);
    }
}

std::int64_t CallInjector::call(std::int64_t number,
                                std::initializer_list<std::int64_t> arguments) {
    Registers changed = registers;
    changed.orig_rax = -1;
    changed.rip = kSpareMemory;
    changed.rax = number;
    for (std::size_t i = 0; const std::int64_t each : arguments)
        changed.*kArgumentRegisters.at(i++) = each;
    tracee_.set_registers(changed);
    for (;;) {
        const Stop stop = tracee_.resume();
        if (stop == Stop::kExit || (stop == Stop::kSignal && tracee_.signal() == SIGSEGV))
            return -ESRCH;
        if (stop == Stop::kSignal) postponed_signals_ |= std::uint64_t{1} << (tracee_.signal() - 1);
        if (stop == Stop::kChild) Tracee(child_ = tracee_.message()).await_stop();
        if (stop != Stop::kCall) continue;
        if (const Registers now = tracee_.registers(); now.rip == kEndOfInjectedCode)
            return now.rdi;
    }
}

std::int64_t CallInjector::buffer(std::string_view bytes) const {
    constexpr std::size_t kRoom = kSpareMemory + kBytesOfSpareMemory - kInjectorsBuffer - 1;
    if (!bytes.empty())
        tracee_.write_bytes(kInjectorsBuffer, std::string(bytes.substr(0, kRoom)) + '\0');
    return kInjectorsBuffer;
}

}  // namespace assize::supervisor
