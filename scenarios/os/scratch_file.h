#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "scenarios/os/owned_descriptor.h"

namespace assize::scenarios {

/// Bytes that grow at their end and can be read anywhere. At most 1 MiB is in memory; the rest is
/// in a file without a name in $TMPDIR. If that cannot be written, later bytes stay in memory.
class ScratchFile {
public:
    void append(const void* bytes, std::size_t count);
    /// Returns the bytes that one append() has added, or a part of them. They are valid until the
    /// next call. Reading in order is fastest.
    std::string_view read(std::uint64_t at, std::size_t count) const;
    std::uint64_t size() const { return in_file_ + tail_.size(); }

private:
    void write_tail();

    OwnedDescriptor file_;
    std::uint64_t in_file_ = 0;
    std::string tail_;  // The bytes after those in the file.
    bool has_failed_ = false;
    mutable std::string cached_;  // The bytes of the file from cached_at_.
    mutable std::uint64_t cached_at_ = 0;
};

}  // namespace assize::scenarios
