#include "sim/running_hash.h"

#include <algorithm>

#include <xxhash.h>

// Replaces the functions of XXH3 by ones that use the widest vectors of this processor. The hashes
// are the same.
#if defined(__x86_64__) && __has_include(<xxh_x86dispatch.h>)
#include <xxh_x86dispatch.h>
#endif

namespace assize::sim {

void RunningHash::add(std::string_view text) {
    add(text.size());
    while (!text.empty()) {
        if (used_ == block_.size()) flush();
        const std::size_t part = std::min(text.size(), block_.size() - used_);
        std::memcpy(block_.data() + used_, text.data(), part);
        used_ += part;
        text.remove_prefix(part);
    }
}

std::uint64_t RunningHash::value() const {
    return XXH3_64bits_withSeed(block_.data(), used_, of_blocks_before_);
}

void RunningHash::flush() {
    of_blocks_before_ = value();
    used_ = 0;
}

std::uint64_t hash_with_seed(std::string_view bytes, std::uint64_t seed) {
    return XXH3_64bits_withSeed(bytes.data(), bytes.size(), seed);
}

}  // namespace assize::sim
