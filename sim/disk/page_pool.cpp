#include "sim/disk/page_pool.h"

#include <sys/mman.h>

#include <algorithm>
#include <cstring>
#include <new>
#include <utility>

#include <xxhash.h>

namespace assize::sim {

namespace {

constexpr std::size_t kSlabBytesMin = 64 * 1024;
constexpr std::size_t kHugePageBytes = 2 * 1024 * 1024;

}  // namespace

void PagePool::Buffer::share() {
    if (frame_->hash) return;
    const std::uint64_t hash = XXH3_64bits(bytes().data(), kPageBytes);
    const auto [offered, is_new] = frame_->pool->offered_.try_emplace(hash, frame_.get());
    if (is_new) {
        frame_->hash = hash;
    } else if (std::memcmp(offered->second->bytes.data(), bytes().data(), kPageBytes) == 0) {
        offered->second->owners += 1;
        frame_.reset(offered->second);
    }
}

void PagePool::Buffer::make_private() {
    if (frame_->owners == 1) return frame_->pool->withdraw(*frame_);
    Buffer own = frame_->pool->take();
    own.frame_->bytes = bytes();
    *this = std::move(own);
}

PagePool::Buffer PagePool::take() {
    if (free_.empty()) add_slab();
    Frame* frame = new (free_.back()) Frame;
    free_.pop_back();
    frame->pool = this;
    frame->owners = 1;
    return Buffer(frame);
}

void PagePool::Release::operator()(Frame* frame) const {
    frame->owners -= 1;
    if (frame->owners > 0) return;
    if (frame->hash) frame->pool->withdraw(*frame);
    frame->pool->free_.push_back(frame);
}

void PagePool::withdraw(Frame& frame) {
    offered_.erase(*frame.hash);
    frame.hash.reset();
}

void PagePool::Slab::operator()(void* memory) const {
    ::operator delete(memory, std::align_val_t{bytes});
}

void PagePool::add_slab() {
    const std::size_t bytes = slabs_.empty()
                                  ? kSlabBytesMin
                                  : std::min(2 * slabs_.back().get_deleter().bytes, kHugePageBytes);
    void* memory = ::operator new(bytes, std::align_val_t{bytes});
    slabs_.emplace_back(memory, Slab{bytes});
    if (bytes == kHugePageBytes) madvise(memory, bytes, MADV_HUGEPAGE);  // Only a hint.

    auto* pages = static_cast<Frame*>(memory);
    const std::size_t count = bytes / sizeof(Frame);
    pages_ += count;
    if (free_.capacity() < pages_) free_.reserve(2 * pages_);
    for (std::size_t i = count; i > 0; --i) free_.push_back(pages + i - 1);
}

}  // namespace assize::sim
