// The system calls that set the handlers of signals, or deliver signals through a descriptor. See
// timers.h.

#include <sys/signalfd.h>

#include <bit>
#include <cerrno>
#include <utility>

#include "sim/native/supervisor/calls/timers.h"

namespace assize::supervisor {

namespace {

// The numbers of two system calls on x86-64.
constexpr std::int64_t kTimerfdCreate = 283, kSigtimedwait = 128;

/// The flags of signalfd4() have the same values as those of timerfd_create().
CallResult open_signal_descriptor(Call& call, std::int64_t flags) {
    std::int64_t number = call.as_int(0);
    if (number == -1) {
        number = call.execute_as(kTimerfdCreate, {{0, CLOCK_MONOTONIC}, {1, flags}});
        if (number < 0) return number;
        set_tag(call.duplicate(number), ++call.guest.last_key);
        call.thread.process.signal_descriptors.push_back(
            {call.guest.last_key, static_cast<int>(number)});
    } else if (!signal_mask_of(call, call.duplicate(number))) {
        return -EINVAL;
    }
    call.guest.signal_masks[tag_of(call.duplicate(number))] =
        call.memory.read<std::uint64_t>(call[1]);
    announce_signal(call.guest);  // Another thread may be waiting with the old mask.
    return number;
}

signalfd_siginfo as_signalfd_record(const siginfo_t& info) {
    signalfd_siginfo record{};
    record.ssi_signo = static_cast<std::uint32_t>(info.si_signo);
    record.ssi_code = info.si_code;
    (info.si_code == SI_TIMER ? record.ssi_tid : record.ssi_pid) =
        static_cast<std::uint32_t>(info.si_pid);
    record.ssi_uid = info.si_uid;
    if (info.si_signo == SIGCHLD && info.si_code > 0) record.ssi_status = info.si_status;
    if (info.si_code < 0) {
        record.ssi_int = info.si_int;
        record.ssi_ptr = std::bit_cast<std::uint64_t>(info.si_value);
    }
    return record;
}

CallResult note_action(Call& call) {
    if (call.as_int(0) == SIGSEGV && call[1] != 0)
        call.thread.process.action_of_sigsegv = call.memory.read<SignalAction>(call[1]);
    return kExecute;
}

}  // namespace

void update_signal_descriptors(Call& call) {
    GuestProcess& process = call.thread.process;
    for (TaggedDescriptor& each : std::exchange(process.signal_descriptors, {})) {
        const os::OwnedDescriptor descriptor = find_tagged(process, each);
        if (descriptor.get() < 0) continue;
        process.signal_descriptors.push_back(each);
        if ((call.pending_signals() & call.guest.signal_masks[each.tag]) == 0) {
            set_tag(descriptor, each.tag);
        } else if (!is_readable(descriptor)) {
            make_readable(call.guest, descriptor, 1);
        }
    }
}

std::optional<std::uint64_t> signal_mask_of(const Call& call,
                                            const os::OwnedDescriptor& descriptor) {
    if (call.thread.process.signal_descriptors.empty()) return std::nullopt;
    return sim::optional_at(call.guest.signal_masks, tag_of(descriptor));
}

CallResult read_signal(Call& call, std::uint64_t mask, std::int64_t buffer, std::int64_t size) {
    if (size < std::int64_t{sizeof(signalfd_siginfo)}) return -EINVAL;
    call.await_descriptor(call.duplicate(call[0]), POLLIN);
    update_signal_descriptors(call);
    // The real read then fails at once, because it is non-blocking or another signal is pending.
    if ((call.pending_signals() & mask) == 0) return kExecute;
    // The buffer first holds the mask, and then the kernel's description of the signal.
    call.memory.write(buffer, mask);
    const std::int64_t taken =
        call.execute_as(kSigtimedwait, {{0, buffer}, {1, buffer}, {2, 0}, {3, sizeof mask}});
    if (taken < 0) return taken;
    call.memory.write(buffer, as_signalfd_record(call.memory.read<siginfo_t>(buffer)));
    update_signal_descriptors(call);
    return sizeof(signalfd_siginfo);
}

std::vector<CallRow> signal_calls() {
    return {
        {13, "rt_sigaction", note_action},
        {282, "signalfd", [](Call& call) { return open_signal_descriptor(call, 0); }},
        {289, "signalfd4", [](Call& call) { return open_signal_descriptor(call, call[3]); }},
    };
}

}  // namespace assize::supervisor
