#pragma once

#include <cstddef>
#include <vector>

#include <boost/context/stack_context.hpp>

#include "sim/non_copyable.h"

namespace assize::sim::kernel {

#if defined(__SANITIZE_ADDRESS__)
#define ASSIZE_ADDRESS_SANITIZER 1
#elif defined(__has_feature)
#if __has_feature(address_sanitizer)
#define ASSIZE_ADDRESS_SANITIZER 1
#endif
#endif

/// Stacks for fibers, cut from slabs of address space. The first 24 576 have a guard page each, so
/// that an overflow ends the program instead of corrupting another stack; later ones have one for
/// each slab. Memory is committed page by page on first use: an idle fiber uses one page.
class StackSlabs : NonCopyable {
public:
#if defined(ASSIZE_ADDRESS_SANITIZER)
    static constexpr std::size_t kStackSize = 128 * 1024;
#else
    static constexpr std::size_t kStackSize = 64 * 1024;
#endif

    ~StackSlabs();

    /// Returns the end (highest address) of a new stack, which begins kStackSize below it.
    /// Fails: std::bad_alloc if the system provides no more memory or mappings.
    std::byte* allocate();

private:
    static constexpr std::size_t kGuardSize = 4096;
    static constexpr std::size_t kStride = kStackSize + kGuardSize;
    static constexpr std::size_t kStacksPerSlab = 64;

    std::vector<std::byte*> slabs_;
    std::size_t used_of_last_ = kStacksPerSlab;
};

/// Stack allocator for Boost.Context that returns an existing stack. The slabs keep the stack when
/// the fiber ends.
class StackInSlab {
public:
    StackInSlab(std::byte* top, std::size_t size) : top_(top), size_(size) {}

    boost::context::stack_context allocate() {
        boost::context::stack_context context;
        context.size = size_;
        context.sp = top_;
        return context;
    }
    void deallocate(boost::context::stack_context&) {}

private:
    std::byte* top_;
    std::size_t size_;
};

}  // namespace assize::sim::kernel
