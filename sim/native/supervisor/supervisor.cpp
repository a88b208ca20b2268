#include "sim/native/supervisor/supervisor.h"

#include <fmt/format.h>
#include <sys/socket.h>
#include <sys/un.h>

#include <utility>

#include "sim/host.h"
#include "sim/native/supervisor/calls/timers.h"
#include "sim/native/supervisor/image.h"
#include "sim/native/supervisor/thread_loop.h"
#include "sim/scope_exit.h"
#include "sim/simulation.h"

namespace assize::supervisor {

namespace {

/// Returns an allowed processor that no other supervisor on this machine uses, or the current one
/// if there is none. A supervisor claims its processor by binding an abstract socket.
std::size_t claim_processor(const os::OwnedDescriptor& claim, const cpu_set_t& allowed) {
    const auto current = static_cast<std::size_t>(sched_getcpu());
    for (std::size_t i = 0; i < CPU_SETSIZE; ++i) {
        const std::size_t processor = (current + i) % CPU_SETSIZE;
        sockaddr_un name{.sun_family = AF_UNIX, .sun_path = {}};
        fmt::format_to(name.sun_path + 1, "assize-processor-{}", processor);
        if (CPU_ISSET(processor, &allowed) &&
            bind(claim.get(), reinterpret_cast<sockaddr*>(&name), sizeof name) == 0)
            return processor;
    }
    return current;
}

}  // namespace

Supervisor::Supervisor(EventLoop& event_loop, SupervisorOptions given)
    : loop(event_loop),
      options(std::move(given)),
      calls(options.call_log),
      claim_of_processor_(socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0)) {
    sched_getaffinity(0, sizeof processors_before_, &processors_before_);
    cpu_set_t one{};
    const std::size_t processor = claim_processor(claim_of_processor_, processors_before_);
    CPU_SET(processor, &one);
    sched_setaffinity(0, sizeof one, &one);
}

Supervisor::~Supervisor() {
    sched_setaffinity(0, sizeof processors_before_, &processors_before_);
}

bool Supervisor::is_asked_to_stop() const {
    if (!options.wants_to_stop) return false;
    sim::Duration used = cpu_time + cpu_time_of(0);
    for (const pid_t process : running) used += cpu_time_of(process);
    return options.wants_to_stop(used);
}

Program::Program(Supervisor& supervisor, Sandbox sandbox, std::string disk_folder)
    : supervisor_(supervisor), sandbox_(std::move(sandbox)), disk_folder_(std::move(disk_folder)) {}

sim::Result<int, std::string> Program::run(sim::Fiber& fiber) {
    os::InstructionTraps::set(os::Trapped::kNothing);
    const pid_t first = TRY(start_sandbox(sandbox_));
    const sim::Random random = fiber.host()
                                   .simulation()
                                   .random("supervisor")
                                   .split(fiber.process().name(), fiber.incarnation().id().value());
    Guest guest{.supervisor = supervisor_,
                .name = fiber.process().name(),
                .disk_folder = disk_folder_,
                .sandbox = sandbox_,
                .costs = random.split("costs"),
                .entropy = random.split("entropy")};
    running_ = &guest;
    const sim::ScopeExit at_end([&] {
        running_ = nullptr;
        end_process(guest, guest.processes.front());
    });
    sim::TaskGroup fibers(fiber);
    start_thread(guest, fibers, add_process(guest, first), first);
    while (!guest.processes.front().has_ended)
        guest.changed.wait(fiber, fire_timers(guest, fiber.now()));
    if (guest.error) return sim::Failure(*guest.error);
    return guest.exit_status;
}

sim::Result<void, std::string> Program::save_and_kill(sim::Fiber& fiber,
                                                      const std::filesystem::path& image) {
    if (!running_) return sim::Failure(std::string("the program is not running"));
    const auto saved = save_image(*running_, fiber, image);
    running_->exit_status = 128 + SIGKILL;
    end_process(*running_, running_->processes.front());
    return saved;
}

void Program::terminate() {
    if (!running_) return;
    // The second process is the program. Before it exists, nothing can handle the signal.
    if (running_->processes.size() < 2) {
        running_->exit_status = 128 + SIGTERM;
        return end_process(*running_, running_->processes.front());
    }
    const pid_t group = running_->processes.front().id;
    for (const GuestProcess& each : running_->processes) {
        if (!each.has_ended && each.id != group && getpgid(each.id) == group)
            kill(each.id, SIGTERM);
    }
    announce_signal(*running_);
}

}  // namespace assize::supervisor
