#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "sim/native/os/owned_descriptor.h"

namespace assize::os {

/// An append-only byte buffer that can be read at any position. It keeps at most 1 MiB in memory,
/// and stores the rest in an unnamed file in $TMPDIR. If that file cannot be written, all later
/// bytes stay in memory.
class ScratchFile {
public:
    void append(const void* bytes, std::size_t count);
    /// Returns `count` bytes from position `at`. The range must be within the bytes of a single
    /// append(). The result is valid until the next call. Sequential reads are fastest.
    std::string_view read(std::uint64_t at, std::size_t count) const;
    std::uint64_t size() const { return in_file_ + tail_.size(); }

private:
    void write_tail();

    OwnedDescriptor file_;
    std::uint64_t in_file_ = 0;
    std::string tail_;  // The newest bytes, which have not been written to the file.
    bool has_failed_ = false;
    mutable std::string cached_;  // A copy of the part of the file that starts at `cached_at_`.
    mutable std::uint64_t cached_at_ = 0;
};

}  // namespace assize::os
