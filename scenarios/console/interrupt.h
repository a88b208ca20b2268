#pragma once

#include "sim/non_copyable.h"

namespace assize::scenarios {

/// Handles Ctrl-C (SIGINT, SIGTERM, SIGHUP) while this object exists. The first signal asks the
/// program to stop. The second signal ends the program and its ChildProcess. If guards are nested,
/// only the outermost guard has an effect.
class InterruptGuard : sim::NonCopyable {
public:
    InterruptGuard();
    ~InterruptGuard();

    static bool is_interrupt_requested();
};

/// Makes later writes to a closed pipe return an error, instead of ending the program with SIGPIPE.
void survive_closed_output();

}  // namespace assize::scenarios
