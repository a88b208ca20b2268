#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <utility>
#include <vector>

#include "model/wire/compression.h"
#include "sim/result.h"

namespace assize::model::wire {

using Unpacked = sim::Result<std::vector<std::byte>, CompressionError>;

/// Writes one gzip member without a timestamp. The default level is 6.
std::vector<std::byte> gzip_compress(std::span<const std::byte> bytes,
                                     std::optional<std::int32_t> level);

Unpacked gzip_decompress(std::span<const std::byte> bytes, std::size_t limit);

/// Writes an LZ4 frame like Java: independent blocks of 64 KiB, no checksums, no content size. As
/// in Kafka, level 9 (the default) selects the fast mode.
/// Like Java, reads only frames with independent blocks.
std::vector<std::byte> lz4_compress(std::span<const std::byte> bytes,
                                    std::optional<std::int32_t> level);

Unpacked lz4_decompress(std::span<const std::byte> bytes, std::size_t limit);

/// Writes blocks of 32 KiB in the framing of snappy-java ("xerial"), like Java. Reads that framing
/// and a single raw block, which librdkafka and others write.
/// Departs: the encoder is our own, because the output of the library differs between its versions.
std::vector<std::byte> snappy_compress(std::span<const std::byte> bytes);

Unpacked snappy_decompress(std::span<const std::byte> bytes, std::size_t limit);

/// Writes a zstd frame. Departs: each level that is not negative works like level 1, because the
/// output of higher levels differs between versions of the library. A frame that needs a window
/// above 8 MiB is malformed, so that no header can request 128 MiB (levels 20 to 22 write such
/// frames for batches of that size).
std::vector<std::byte> zstd_compress(std::span<const std::byte> bytes,
                                     std::optional<std::int32_t> level);

Unpacked zstd_decompress(std::span<const std::byte> bytes, std::size_t limit);

/// Output buffer of a decompressor. It doubles when it is full, so memory grows with the
/// actual output. It accepts one byte more than `limit`, to distinguish "full" from "too
/// large".
class GrowingOutput {
public:
    GrowingOutput(std::size_t packed_size, std::size_t limit) : limit_(limit) {
        bytes_.resize(std::min(limit + 1, std::max<std::size_t>(4 * packed_size, 256)));
    }

    /// Returns the free space to write into; never empty unless too_large().
    std::span<std::byte> room() {
        if (size_ == bytes_.size()) bytes_.resize(std::min(limit_ + 1, 2 * bytes_.size()));
        return std::span(bytes_).subspan(size_);
    }
    /// Adds `count` bytes that were written into room().
    void advance(std::size_t count) { size_ += count; }

    bool too_large() const { return size_ > limit_; }

    std::vector<std::byte> take() {
        bytes_.resize(size_);
        return std::move(bytes_);
    }

private:
    std::vector<std::byte> bytes_;
    std::size_t size_ = 0;
    std::size_t limit_;
};

}  // namespace assize::model::wire
