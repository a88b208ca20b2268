// The system calls that choose an address. The kernel's choice would depend on its release and on
// the file system, since only some of them align large mappings for huge pages.

#include <sys/mman.h>

#include <algorithm>

#include "sim/native/supervisor/calls/call.h"

namespace assize::supervisor {

namespace {

constexpr std::int64_t kFirstMapping = 0x5000'0000'0000, kEndOfMappings = 0x5400'0000'0000;
/// Stacks have their own range, because some libraries seed random numbers with such an address.
constexpr std::int64_t kFirstStack = 0x6000'0000'0000;

/// Returns an offset that was never used, and advances `used` beyond it.
std::int64_t take_range(std::int64_t& used, std::int64_t bytes) {
    constexpr std::int64_t kPage = 4096, kHugePage = 2 << 20;
    const std::int64_t unit = bytes >= kHugePage ? kHugePage : kPage;
    const std::int64_t begin = (used + unit - 1) / unit * unit;
    used = begin + bytes;
    return begin;
}

/// Returns false for a size that the kernel rejects, or if the range is used up.
bool has_room(const Guest& guest, std::int64_t bytes) {
    return bytes > 0 && bytes < kEndOfMappings - kFirstMapping - guest.bytes_mapped - (2 << 20);
}

/// Lets the program choose an address, and keeps later mappings away from that range.
CallResult leave_to_program(Guest& guest, std::int64_t address, std::int64_t bytes) {
    if (address >= 0 && address < kEndOfMappings && bytes > 0 && bytes < kEndOfMappings)
        guest.bytes_mapped = std::max(guest.bytes_mapped, address + bytes - kFirstMapping);
    return kExecute;
}

CallResult map_memory(Call& call) {
    Guest& guest = call.guest;
    if (call[0] != 0 || (call[3] & MAP_FIXED) != 0 || !has_room(guest, call[1]))
        return leave_to_program(guest, call[0], call[1]);
    return call.execute({{0, (call[3] & MAP_STACK) != 0
                                 ? kFirstStack + take_range(guest.bytes_of_stacks, call[1])
                                 : kFirstMapping + take_range(guest.bytes_mapped, call[1])}});
}

CallResult move_memory(Call& call) {
    if (call.as_int(3) != MREMAP_MAYMOVE || call[2] <= call[1] || !has_room(call.guest, call[2]))
        return leave_to_program(call.guest, call[(call[3] & MREMAP_FIXED) != 0 ? 4 : 0], call[2]);
    return call.execute({{3, MREMAP_MAYMOVE | MREMAP_FIXED},
                         {4, kFirstMapping + take_range(call.guest.bytes_mapped, call[2])}});
}

}  // namespace

std::vector<CallRow> memory_calls() {
    return {{9, "mmap", map_memory}, {25, "mremap", move_memory}};
}

}  // namespace assize::supervisor
