#pragma once

namespace assize::scenarios {

/// Handles Ctrl-C (SIGINT, SIGTERM, SIGHUP) while this object exists: the first one requests the
/// program to stop, the second one ends it and its ChildProcess. Only the outermost guard has an
/// effect.
class InterruptGuard {
public:
    InterruptGuard();
    ~InterruptGuard();
    InterruptGuard(const InterruptGuard&) = delete;
    InterruptGuard& operator=(const InterruptGuard&) = delete;

    static bool is_interrupt_requested();
};

/// Lets writes to a pipe without a reader fail from now on, instead of ending the program.
void survive_closed_output();

}  // namespace assize::scenarios
