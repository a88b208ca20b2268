#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <vector>

#include "sim/non_copyable.h"

namespace assize::sim {

inline constexpr std::size_t kPageBytes = 4096;

using PageBytes = std::array<std::byte, kPageBytes>;

/// Memory for the pages of all disks of a simulation. Pages with equal bytes can use the same
/// memory until one of them changes, so that the replicas of a log need it only once.
///
/// The memory comes in slabs that grow with use, up to the size of huge pages: touching new memory
/// 4 KiB at a time would cost more than all other work of a disk. Freed pages are used again.
/// Requires: outlives the buffers taken from it.
class PagePool : NonCopyable {
    struct Frame {
        PageBytes bytes;
        PagePool* pool;
        std::uint32_t owners;
        /// Set while it is in `offered_`. Then the bytes do not change.
        std::optional<std::uint64_t> hash;
    };
    struct Release {
        void operator()(Frame* frame) const;
    };

public:
    /// The bytes of a page, or null. No change of one buffer is visible in another.
    class Buffer {
    public:
        Buffer() = default;
        explicit Buffer(Frame* frame) : frame_(frame) {}

        explicit operator bool() const { return frame_ != nullptr; }
        void reset() { frame_.reset(); }

        // Requires, for the following: not null. edit() and share() invalidate earlier results.

        const PageBytes& bytes() const { return frame_->bytes; }
        /// Returns the bytes for a change. Copies them first if they are shared.
        PageBytes& edit() {
            if (frame_->hash) make_private();
            return frame_->bytes;
        }
        /// Uses the memory of an equal buffer that share() was called for. If there is none, offers
        /// its own to later ones.
        void share();

    private:
        void make_private();

        std::unique_ptr<Frame, Release> frame_;
    };

    /// Returns an uninitialized page.
    Buffer take();

    /// Returns the number of pages that buffers use now. Shared ones count once.
    std::size_t pages_used() const { return pages_ - free_.size(); }
    /// Returns the number of pages in all slabs.
    std::size_t pages_allocated() const { return pages_; }

private:
    struct Slab {
        std::size_t bytes;
        void operator()(void* memory) const;
    };

    void add_slab();
    void withdraw(Frame& frame);

    std::vector<std::unique_ptr<void, Slab>> slabs_;
    std::size_t pages_ = 0;
    std::vector<Frame*> free_;  // Has capacity for all pages: returning one allocates nothing.
    std::map<std::uint64_t, Frame*> offered_;  // By the hash of their bytes.
};

}  // namespace assize::sim
