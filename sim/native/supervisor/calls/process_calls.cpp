// The system calls that concern other processes and threads.

#include <fmt/format.h>
#include <sys/personality.h>
#include <sys/prctl.h>
#include <sys/wait.h>

#include <algorithm>
#include <cerrno>
#include <cstdlib>

#include "sim/native/os/input_file.h"
#include "sim/native/supervisor/calls/call.h"

namespace assize::supervisor {

namespace {

/// The kernel's ERESTARTSYS. The signal's handler decides whether the call fails or is repeated.
constexpr std::int64_t kRestartAfterSignal = -512;

CallResult wait_for_child(Call& call, std::size_t flags, bool returns_id) {
    if ((call[flags] & WNOHANG) != 0) return kExecute;
    const std::int64_t result = call.execute({{flags, call[flags] | WNOHANG}});
    if (result != 0 || (!returns_id && call.memory.read<siginfo_t>(call[2]).si_pid != 0))
        return result;
    const auto ended = [&] {
        return std::ranges::count(call.guest.processes, true, &GuestProcess::has_ended);
    };
    const Waited waited =
        call.wait(sim::Deadline::never(), [&, before = ended()] { return ended() > before; });
    return waited == Waited::kReady ? call.repeat() : kRestartAfterSignal;
}

// The ids in the call belong to the program's PID namespace. It is simpler to look at all
// processes afterwards than to translate them.
CallResult send_signal(Call& call, std::size_t signal) {
    const std::int64_t result = call.execute();
    for (GuestProcess& process : call.guest.processes) {
        if (call.as_int(signal) != SIGKILL || process.has_ended) continue;
        const auto status = os::read_whole_file(process.threads.front().tracee.proc("status"));
        const auto pending =
            std::strtoull(status_field(status.value_or(""), "ShdPnd").c_str(), nullptr, 16);
        if ((pending >> (SIGKILL - 1) & 1) != 0) end_process(call.guest, process);
    }
    announce_signal(call.guest);
    return result;
}

CallResult start_other_program(Call& call) {
    if (call.thread.process.living_threads() == 1) return kExecute;
    if (call.memory.id() == call.thread.process.id) {
        call.memory.expect_exec();
        return kExecute;
    }
    call.guest.report("called exec in a thread other than its first, which is not supported");
    return -ENOSYS;
}

CallResult note_name_of_thread(Call& call) {
    if (call.as_int(0) != PR_SET_NAME) return kExecute;
    std::string name = call.memory.read_bytes(call[1], 15).c_str();
    std::ranges::replace_if(
        name, [](unsigned char each) { return each <= ' ' || each >= 0x80; }, '_');
    call.thread.label = fmt::format("{}({})", call.thread.number, name);
    return kExecute;
}

}  // namespace

std::vector<CallRow> process_calls() {
    return {
        {61, "wait4", [](Call& call) { return wait_for_child(call, 2, true); }},
        {247, "waitid", [](Call& call) { return wait_for_child(call, 3, false); }},
        {62, "kill", [](Call& call) { return send_signal(call, 1); }},
        {200, "tkill", [](Call& call) { return send_signal(call, 1); }},
        {234, "tgkill", [](Call& call) { return send_signal(call, 2); }},
        {129, "rt_sigqueueinfo", [](Call& call) { return send_signal(call, 1); }},
        {297, "rt_tgsigqueueinfo", [](Call& call) { return send_signal(call, 2); }},
        {424, "pidfd_send_signal", [](Call& call) { return send_signal(call, 1); }},
        {59, "execve", start_other_program},
        {322, "execveat", start_other_program},
        {135, "personality",
         [](Call& call) {
             return (call[0] & ADDR_NO_RANDOMIZE) != 0 ? kExecute : reject_call(call);
         }},
        {157, "prctl", note_name_of_thread},
    };
}

}  // namespace assize::supervisor
