#pragma once

#include <cstdint>

namespace assize::os {

/// The instructions that raise SIGSEGV in a thread.
enum class Trapped : std::uint8_t { kNothing, kRdtsc, kRdtscAndCpuid };

/// A scope in which the calling thread may trap the same instructions as the threads that it
/// traces.
///
/// The kernel writes two registers of the processor at each switch between threads with different
/// traps. In a virtual machine, these writes cost several times as much as the rest of the switch.
/// If the calling thread executes a trapped instruction itself, a signal handler ends the traps.
///
/// Requires: Only one thread has such a scope at a time, and it starts no other thread. A child
/// process inherits the traps, so call set(Trapped::kNothing) before its start.
class InstructionTraps {
public:
    InstructionTraps();
    ~InstructionTraps();
    InstructionTraps(const InstructionTraps&) = delete;
    InstructionTraps& operator=(const InstructionTraps&) = delete;

    /// Does nothing outside a scope.
    static void set(Trapped wanted);
};

}  // namespace assize::os
