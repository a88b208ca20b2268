#pragma once

#include <sys/types.h>

#include "sim/native/supervisor/guest.h"
#include "sim/sync/task_group.h"

namespace assize::supervisor {

/// Adds a stopped thread to the process, and starts the fiber that runs it from stop to stop. The
/// threads that it creates get their fibers in the same group.
void start_thread(Guest& guest, sim::TaskGroup& fibers, GuestProcess& process, pid_t id);

}  // namespace assize::supervisor
