#pragma once

// Timers and signal descriptors in virtual time.
//
// A program's timerfd or signalfd is really a timerfd that is never armed, and that the supervisor
// makes readable. A real signalfd would not do, because it shows the signals of whoever polls it.
// The unused interval of that timerfd holds a tag. The supervisor can thus recognise the descriptor
// without keeping a duplicate, which would outlive the program's call of close().

#include <cstdint>
#include <optional>

#include "sim/native/supervisor/calls/call.h"

namespace assize::supervisor {

/// Returns the tag of a descriptor, or 0 if it has none.
std::int64_t tag_of(const os::OwnedDescriptor& descriptor);
/// Sets the tag, and makes the descriptor unreadable. Returns false if it is no timerfd.
bool set_tag(const os::OwnedDescriptor& descriptor, std::int64_t tag);
bool is_readable(const os::OwnedDescriptor& descriptor);
/// Makes a tagged descriptor readable. A read returns `count`.
void make_readable(const Guest& guest, const os::OwnedDescriptor& descriptor, std::uint64_t count);
/// Returns a duplicate of the descriptor, or -1 if the process has closed it. Updates its number.
os::OwnedDescriptor find_tagged(const GuestProcess& process, TaggedDescriptor& wanted);

/// Fires the timers that are due, and returns the time at which the next one is.
sim::Deadline fire_timers(Guest& guest, sim::MonotonicInstant now);

/// Makes each signalfd of the process readable if and only if the thread has one of its signals.
void update_signal_descriptors(Call& call);
/// Returns the mask if the descriptor stands for a signalfd.
std::optional<std::uint64_t> signal_mask_of(const Call& call,
                                            const os::OwnedDescriptor& descriptor);
/// Handles a read from a signalfd into a buffer of the thread. Departs: It returns only one signal.
CallResult read_signal(Call& call, std::uint64_t mask, std::int64_t buffer, std::int64_t size);

}  // namespace assize::supervisor
