#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <string_view>

namespace assize::sim {

/// A 64-bit hash of a growing sequence of bytes. Numbers are added as eight little-endian bytes,
/// strings with their length first, so that different sequences give different bytes. The bytes are
/// hashed in blocks with XXH3, each block seeded with the hash before it.
class RunningHash {
public:
    void add(std::uint64_t number) {
        if (used_ + sizeof number > block_.size()) flush();
        std::memcpy(block_.data() + used_, &number, sizeof number);
        used_ += sizeof number;
    }
    void add(std::string_view text);

    /// Returns the hash of all bytes added so far; more can be added afterwards.
    std::uint64_t value() const;

private:
    void flush();

    static_assert(__BYTE_ORDER__ == __ORDER_LITTLE_ENDIAN__);

    std::array<std::byte, 1024> block_{};
    std::size_t used_ = 0;
    std::uint64_t of_blocks_before_ = 0;
};

/// Returns the XXH3 of bytes. For a few short texts it is much cheaper than a RunningHash.
std::uint64_t hash_with_seed(std::string_view bytes, std::uint64_t seed);

}  // namespace assize::sim
