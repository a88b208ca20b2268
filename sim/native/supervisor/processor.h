#pragma once

// The instructions with which a program could learn about the real machine without a system call.

#include <cstdint>
#include <string>

#include "sim/native/supervisor/sandbox.h"
#include "sim/native/supervisor/tracee.h"
#include "sim/time.h"

namespace assize::supervisor {

/// Returns true if this machine can make the instruction cpuid fail. Most processors of Intel can,
/// unless a hypervisor hides that ability. Otherwise, Sandbox::processor has no effect.
bool can_hide_processor();

/// Returns "fixed" if can_hide_processor() is true. Otherwise returns the name of the real
/// processor, and a hash of its features.
std::string describe_visible_processor();

/// Makes cpuid stop the threads of a process until its next exec, if can_hide_processor() is true.
/// Requires: As for CallInjector.
void trap_cpuid(Tracee& tracee);

enum class Emulated : std::uint8_t { kNothing, kTimeStampCounter, kCpuid };

/// If the thread has stopped at cpuid, rdtsc or rdtscp, executes that instruction. The counter has
/// 1 GHz, and follows `clock`.
/// Requires: The last stop was Stop::kSignal.
Emulated emulate_instruction(const Tracee& tracee, Processor processor, sim::Duration clock);

/// A trapped instruction raises SIGSEGV. If the thread has blocked that signal, the kernel removes
/// the process's handler before the thread stops. This function then sets `action` again.
/// Requires: The last stop was Stop::kSignal.
void keep_handler_of_sigsegv(Tracee& tracee, const SignalAction& action);

}  // namespace assize::supervisor
