#pragma once

#include <algorithm>
#include <cstdint>

#include "sim/disk/page_pool.h"

namespace assize::sim {

/// The space on a disk, counted in whole pages. Directories and holes use none.
/// Invariant: used_bytes() is the space of the files that a path or an open handle refers to. It
/// may exceed the capacity after a power loss has restored deleted files.
class Space {
public:
    Space(PagePool& memory, std::int64_t capacity_bytes)
        : memory_(memory), capacity_bytes_(capacity_bytes) {}

    std::int64_t capacity_bytes() const { return capacity_bytes_; }
    std::int64_t used_bytes() const { return used_bytes_; }
    std::int64_t free_bytes() const {
        return std::max<std::int64_t>(capacity_bytes_ - used_bytes_, 0);
    }

    bool has_room_for(std::size_t pages) const { return bytes_of(pages) <= free_bytes(); }
    void take(std::size_t pages) { used_bytes_ += bytes_of(pages); }
    void give_back(std::size_t pages) { used_bytes_ -= bytes_of(pages); }
    /// Resets the count. Files that used space before must be counted again.
    void give_back_all() {
        used_bytes_ = 0;
        count_ += 1;
    }
    /// Returns the memory for pages.
    PagePool& memory() { return memory_; }

    /// Returns the number of the current count.
    std::uint64_t count() const { return count_; }

private:
    static std::int64_t bytes_of(std::size_t pages) {
        return static_cast<std::int64_t>(pages * kPageBytes);
    }

    PagePool& memory_;
    std::int64_t capacity_bytes_;
    std::int64_t used_bytes_ = 0;
    std::uint64_t count_ = 0;
};

}  // namespace assize::sim
