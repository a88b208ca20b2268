#pragma once

// An image is a file with the state of one process, from which any number of copies can start. It
// has the effect of fork(), but also copies the threads, and outlives this process. All copies
// share the pages that they do not change. See docs/internals/decisions.md#warm-jvms.
//
// An image has the memory, the threads with their ids, the signal handlers, and the names and
// positions of the open files. A thread that waits in a system call makes that call again.
//
// Departs: Timers, pending signals, alternative signal stacks and file locks are lost. A shared
// mapping becomes private. A descriptor that is no file, or whose file the copy does not have,
// becomes a socket whose peer has closed it.

#include <filesystem>
#include <string>
#include <vector>

#include "sim/native/supervisor/guest.h"

namespace assize::supervisor {

/// See Program::save_and_kill(). The program cannot continue afterwards.
sim::Result<void, std::string> save_image(Guest& guest, const sim::Fiber& fiber,
                                          const std::filesystem::path& file);

struct RestoredThread {
    pid_t id;
    std::string name;  // The part of Thread::label after the number.
};

/// Turns a new process into a copy of Sandbox::image. Returns its threads, which are stopped. The
/// first one is `first`.
/// Fails: The file is damaged, or the kernel rejects a step. The process must then be killed.
/// Requires: The process has just loaded the image's program, and has the clock page.
sim::Result<std::vector<RestoredThread>, std::string> restore_image(Guest& guest, Tracee& first);

}  // namespace assize::supervisor
