#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "sim/result.h"

namespace assize::model::wire {

/// Reason why decompression failed.
enum class CompressionError : std::uint8_t {
    kMalformed,  // Invalid or truncated data, or data after its end.
    kTooLarge,   // The output exceeds the reader's limit.
};

/// Compression codec of a batch: bits 0-2 of its attributes.
enum class Compression : std::uint8_t { kNone = 0, kGzip = 1, kSnappy = 2, kLz4 = 3, kZstd = 4 };

/// Returns Kafka's name, as in `compression.type`: "none", "gzip" ...
std::string_view to_string(Compression compression);
/// Returns the codec with that name, or none.
std::optional<Compression> compression_named(std::string_view name);

/// Default limit for the decompressed size of a batch: the maximum size of a request (default of
/// socket.request.max.bytes).
inline constexpr std::size_t kUnpackedSizeMax = 104'857'600;

/// Compresses `bytes` as Kafka does; without a level, with the codec's default. The output is a
/// part of the trace, so a test checks that it is equal with all supported versions of the
/// libraries. Requires: a level that Kafka allows: 1 to 9 or -1 for gzip, 1 to 17 for lz4, -131072
/// to 22 for zstd.
std::vector<std::byte> compress(Compression compression, std::span<const std::byte> bytes,
                                std::optional<std::int32_t> level = std::nullopt);

/// Decompresses data of any client. Memory grows with the actual output, not with the size that the
/// data claims, up to about twice `limit`.
/// As in Kafka, bytes after the end of the compressed data are ignored for gzip and lz4, and
/// malformed for the other codecs.
/// Fails: kMalformed; kTooLarge if the output exceeds `limit`.
sim::Result<std::vector<std::byte>, CompressionError> decompress(Compression compression,
                                                                 std::span<const std::byte> bytes,
                                                                 std::size_t limit);

}  // namespace assize::model::wire
