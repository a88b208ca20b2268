#include "sim/native/supervisor/thread_loop.h"

#include <fmt/format.h>

#include <cerrno>
#include <csignal>
#include <cstring>
#include <filesystem>

#include "sim/host.h"
#include "sim/native/os/subprocess.h"
#include "sim/native/supervisor/calls/call.h"
#include "sim/native/supervisor/clock_page.h"
#include "sim/native/supervisor/image.h"
#include "sim/native/supervisor/processor.h"
#include "sim/simulation.h"

namespace assize::supervisor {

namespace {

constexpr std::int64_t kExitOfThread = 60;   // The number of the system call exit.
constexpr std::int64_t kStartOfThread = 56;  // The number of clone.
constexpr int kStopsWithoutTime = 4096;

/// Returns true if the program still runs long after the caller has asked to stop. A busy program
/// can need any amount of real time for the virtual time in which it would be told to end.
bool is_too_slow_to_stop(Guest& guest) {
    constexpr std::int64_t kCheckEveryNs = 100'000'000, kGraceNs = 5'000'000'000;
    if (guest.since_request_to_stop) return guest.since_request_to_stop->elapsed_ns() > kGraceNs;
    if (guest.since_check.elapsed_ns() < kCheckEveryNs) return false;
    guest.since_check = os::Stopwatch(os::Stopwatch::kCoarse);
    if (guest.supervisor.is_asked_to_stop()) guest.since_request_to_stop.emplace();
    return false;
}

/// The fiber of one thread. The real thread runs only inside Tracee::resume(), so everything else
/// in the simulation stands still meanwhile.
class ThreadLoop {
public:
    ThreadLoop(sim::Fiber& fiber, Guest& guest, sim::TaskGroup& fibers, Thread& thread)
        : fiber_(fiber), guest_(guest), fibers_(fibers), thread_(thread), tracee_(thread.tracee) {}

    void run();

private:
    FreeReads reads_of_clock() const;
    void spend_time(std::int64_t call);
    void on_call();
    void on_child(Stop stop);
    void on_exec();
    void become_copy();
    int on_signal();
    void on_sleep();
    void on_busy();
    void on_failed_access(int error);
    void on_exit();

    sim::Fiber& fiber_;
    Guest& guest_;
    sim::TaskGroup& fibers_;
    Thread& thread_;
    Tracee& tracee_;
    int stops_since_call_ = 0;
    /// True after a stop that must leave no trace. An update would reset the clock page's counter.
    bool has_current_clock_ = false;
    sim::Duration busy_step_ = sim::Duration::milliseconds(1);
};

void ThreadLoop::run() {
    spend_time(kStartOfThread);
    for (int signal = 0; tracee_.id() != 0;) {
        if (is_too_slow_to_stop(guest_)) {
            guest_.supervisor.is_repeatable = false;
            guest_.exit_status = 128 + SIGKILL;
            return end_process(guest_, guest_.processes.front());
        }
        // Time must also pass for a thread that only takes signals or creates threads.
        if (++stops_since_call_ % kStopsWithoutTime == 0) on_busy();
        if (!std::exchange(has_current_clock_, false) && thread_.process.runs_program)
            update_clock_page(tracee_, fiber_, guest_.uptime, reads_of_clock());
        if (const int error = tracee_.take_error()) return on_failed_access(error);
        os::InstructionTraps::set(thread_.process.traps);
        switch (const Stop stop = tracee_.resume(std::exchange(signal, 0))) {
            case Stop::kCall: on_call(); break;
            case Stop::kChild:
            case Stop::kVfork: on_child(stop); break;
            case Stop::kSignal: signal = on_signal(); break;
            case Stop::kAsleep: on_sleep(); break;
            case Stop::kExit: on_exit(); break;
            case Stop::kExec: on_exec(); break;
            case Stop::kBusy:
                guest_.supervisor.is_repeatable = false;
                guest_.report("computed for so long without a system call that it was interrupted");
                on_busy();
                break;
            case Stop::kStep:
            case Stop::kNew: break;
        }
    }
}

/// Returns the number of readings after which a thread that makes no system call sees time pass.
/// .NET compares getcpu() with a loop that it doubles until the loop takes some time, which must be
/// so after a few readings. Other threads get many, so that a further line of logging changes
/// nothing.
FreeReads ThreadLoop::reads_of_clock() const {
    constexpr std::int32_t kUsualReads = 2000, kFewReads = 16;
    return {thread_.calibration_left > 0 ? kFewReads : kUsualReads, kUsualReads};
}

void ThreadLoop::spend_time(std::int64_t call) {
    const SupervisorOptions& options = guest_.supervisor.options;
    const sim::Duration now = fiber_.now().since_origin();
    if (now - std::exchange(guest_.called_at, now) > options.call_cost * 2)
        guest_.calls_in_a_row = 0;
    if (++guest_.calls_in_a_row <= options.free_calls) return;
    const sim::Duration half = options.call_cost / 2;
    fiber_.sleep(thread_.costs_of(call).between(half, half * 3));
}

void ThreadLoop::on_call() {
    Call call(fiber_, guest_, thread_);
    has_current_clock_ = wakes_nobody(call);
    if (has_current_clock_) return;
    const CallRow row = row_of_call(call.number());
    const bool is_free = guest_.sandbox.short_reads != ShortReads::kOrdinary &&
                         call.number() == kPread && call[2] <= kLongestShortRead;
    const sim::MonotonicInstant began = fiber_.now();
    stops_since_call_ = is_free ? stops_since_call_ - 1 : 0;
    if (!is_free) {
        busy_step_ = sim::Duration::milliseconds(1);
        spend_time(call.number());
    }
    // Nothing else runs between the end of the handler and the real call. So if the handler has
    // found that the call will not block, that is still true.
    const CallResult response = row.handler(call);
    const int error = tracee_.take_error();
    if (error != 0 && error != EFAULT) return on_failed_access(error);
    // If the kernel executes the call, it finds a bad address itself.
    if (response) call.set_result(error != 0 ? -error : *response);
    has_current_clock_ = is_free && fiber_.now() == began;
    // The arguments of a copy of the supervisor contain its randomized addresses.
    if (is_free || !thread_.process.runs_program) return;
    guest_.supervisor.calls.add(fiber_.host().simulation().now(), thread_.label, row.name, call[0],
                                call.written);
}

void ThreadLoop::on_child(Stop stop) {
    const pid_t child = tracee_.message();
    Tracee(child).await_stop();
    const bool is_thread = tgkill(thread_.process.id, child, 0) == 0;
    GuestProcess& process = is_thread ? thread_.process : add_process(guest_, child);
    process.runs_program = thread_.process.runs_program;
    process.traps = thread_.process.traps;
    process.signal_descriptors = thread_.process.signal_descriptors;
    process.action_of_sigsegv = thread_.process.action_of_sigsegv;
    start_thread(guest_, fibers_, process, child);
    if (stop != Stop::kVfork) return;
    guest_.changed.wait_until(fiber_, sim::Deadline::never(),
                              [&] { return process.has_called_exec || process.has_ended; });
}

void ThreadLoop::on_exec() {
    GuestProcess& process = thread_.process;
    for (Thread& other : process.threads) {
        if (&other == &thread_) continue;
        other.tracee.reap();
        other.woken.notify_all();
    }
    process.runs_program = process.has_called_exec = true;
    process.action_of_sigsegv = {};
    guest_.changed.notify_all();
    std::erase_if(guest_.timers, [&](const auto& each) {
        return each.second.process == &process && !each.second.descriptor &&
               each.first != process.alarm;
    });
    const auto installed = install_clock_page(tracee_, guest_.entropy);
    if (!installed)
        return installed.error() == ESRCH ? on_exit() : on_failed_access(installed.error());
    // The program of an image has already looked at the processor. Hiding it would make each stop
    // slower, because the kernel must then change a register of the processor.
    process.traps = os::Trapped::kRdtsc;
    if (!guest_.sandbox.image.empty() && guest_.processes.size() <= 2) return become_copy();
    trap_cpuid(tracee_);
    if (can_hide_processor()) process.traps = os::Trapped::kRdtscAndCpuid;
}

void ThreadLoop::become_copy() {
    const auto threads = restore_image(guest_, tracee_);
    if (!threads) {
        guest_.error = threads.error();
        return end_process(guest_, guest_.processes.front());
    }
    for (const RestoredThread& each : *threads) {
        if (each.id != tracee_.id()) start_thread(guest_, fibers_, thread_.process, each.id);
        Thread& started = thread_.process.threads.back();
        started.label = started.number + each.name;
    }
}

/// Lets more time pass at each call, so that a session can end although the thread never waits.
void ThreadLoop::on_busy() {
    fiber_.sleep(busy_step_);
    busy_step_ = std::min(busy_step_ * 2, sim::Duration::seconds(10));
}

void ThreadLoop::on_failed_access(int error) {
    std::error_code ignored;
    const std::string program =
        std::filesystem::read_symlink(tracee_.proc("exe"), ignored).filename();
    if (error != ENOEXEC) {
        guest_.report(fmt::format("was killed, because {} could not be traced: {}", program,
                                  std::strerror(error)));
    } else if (!program.starts_with("ld-")) {  // ldd tries each loader, and does without it.
        guest_.report(
            fmt::format("started the 32-bit program {}, which is not supported", program));
    }
    if (&thread_.process == &guest_.processes.front()) guest_.exit_status = 128 + SIGKILL;
    end_process(guest_, thread_.process);
}

/// Returns the signal to deliver, or 0.
int ThreadLoop::on_signal() {
    const Emulated emulated = emulate_instruction(
        tracee_, guest_.sandbox.processor, read_clock(fiber_, CLOCK_MONOTONIC, guest_.uptime));
    // A loop that watches the counter must see it advance.
    if (emulated == Emulated::kTimeStampCounter) fiber_.sleep(sim::Duration::microseconds(1));
    // Only some machines stop at cpuid, so such a stop must leave no trace.
    if (emulated == Emulated::kCpuid) {
        --stops_since_call_;
        has_current_clock_ = true;
        keep_handler_of_sigsegv(tracee_, thread_.process.action_of_sigsegv);
    }
    if (emulated != Emulated::kNothing) return 0;
    // The signal may come from a jump to a bad address, whose instruction could not be read.
    if (const int error = tracee_.take_error(); error != 0 && error != EFAULT)
        on_failed_access(error);
    const int signal = tracee_.signal();
    const bool stops_process = signal >= SIGSTOP && signal <= SIGTTOU &&
                               Call(fiber_, guest_, thread_).has_default_action(signal);
    if (!stops_process) return signal;
    guest_.report(fmt::format("got SIG{}, which was ignored", sigabbrev_np(signal)));
    return 0;
}

void ThreadLoop::on_sleep() {
    Call call(fiber_, guest_, thread_);
    guest_.report(fmt::format("waited in the system call {}, which is not supported",
                              row_of_call(call.number()).name));
    call.set_result(-ENOSYS);
    spend_time(call.number());
}

void ThreadLoop::on_exit() {
    GuestProcess& process = thread_.process;
    if (tracee_.registers().orig_rax == kExitOfThread && process.living_threads() > 1) {
        if (tracee_.id() != process.id) {
            tracee_.reap();
            return wake_changed_futexes(process);  // For pthread_join().
        }
        guest_.report("ended its first thread before its other threads, which is not supported");
    }
    if (&process == &guest_.processes.front())
        guest_.exit_status = os::shell_status_of(tracee_.message());
    end_process(guest_, process);
}

}  // namespace

void start_thread(Guest& guest, sim::TaskGroup& fibers, GuestProcess& process, pid_t id) {
    const std::string number = fmt::format("{}/{}", guest.name, ++guest.threads_started);
    const auto is_too_long = [&all = guest.supervisor](sim::Duration used) {
        const sim::Duration patience =
            all.is_asked_to_stop() ? sim::Duration::seconds(1) : all.options.patience;
        // Patience only serves to keep a run repeatable.
        return used > (all.is_repeatable ? patience : sim::Duration::zero());
    };
    process.threads.emplace_back(Tracee(id, is_too_long), process, number,
                                 guest.costs.split(number));
    fibers.spawn([&guest, &fibers, &thread = process.threads.back()](sim::Fiber& fiber) {
        ThreadLoop(fiber, guest, fibers, thread).run();
    });
}

}  // namespace assize::supervisor
