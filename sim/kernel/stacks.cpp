#include "sim/kernel/stacks.h"

#include <sys/mman.h>

#include <array>
#include <new>

#if defined(ASSIZE_ADDRESS_SANITIZER)
#include <sanitizer/asan_interface.h>
#endif

namespace assize::sim::kernel {

namespace {

/// Slabs of simulations that have ended. A hunt runs thousands in turn, and mapping their stacks
/// anew takes a tenth of its time.
struct SpareSlabs {
    std::array<std::byte*, 8> slabs;
    std::size_t count;
};
thread_local SpareSlabs spare;

/// A guard page costs two mappings, and Linux allows a process 65 530 (vm.max_map_count). Later
/// slabs have one only below their first stack.
constexpr std::size_t kFullyGuardedSlabs = 384;

void* take_slab(std::size_t bytes) {
    if (spare.count > 0) return spare.slabs[--spare.count];
    void* slab =
        mmap(nullptr, bytes, PROT_NONE, MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
    if (slab == MAP_FAILED) throw std::bad_alloc();
    return slab;
}

}  // namespace

StackSlabs::~StackSlabs() {
    for (std::byte* slab : slabs_) {
        if (spare.count < spare.slabs.size()) {
            spare.slabs[spare.count++] = slab;
        } else {
            munmap(slab, kStride * kStacksPerSlab);
        }
    }
}

std::byte* StackSlabs::allocate() {
    if (used_of_last_ == kStacksPerSlab) {
        slabs_.reserve(slabs_.size() + 1);
        void* slab = take_slab(kStride * kStacksPerSlab);
#if defined(ASSIZE_ADDRESS_SANITIZER)
        // Poison marks of earlier memory at this address survive munmap.
        ASAN_UNPOISON_MEMORY_REGION(slab, kStride * kStacksPerSlab);
#endif
        slabs_.push_back(static_cast<std::byte*>(slab));
        used_of_last_ = 0;
    }
    std::byte* guard = slabs_.back() + used_of_last_ * kStride;
    std::byte* bottom = guard + kGuardSize;
    const bool is_guarded = slabs_.size() <= kFullyGuardedSlabs || used_of_last_ == 0;
    const std::size_t usable = is_guarded ? kStackSize : kStride;
    if (mprotect(guard + kStride - usable, usable, PROT_READ | PROT_WRITE) != 0)
        throw std::bad_alloc();
    used_of_last_ += 1;
    return bottom + kStackSize;
}

}  // namespace assize::sim::kernel
