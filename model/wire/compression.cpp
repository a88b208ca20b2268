#include "model/wire/compression.h"

#include <array>

#include "model/wire/compression/codecs.h"

namespace assize::model::wire {

namespace {

constexpr std::array<std::string_view, 5> kNames = {"none", "gzip", "snappy", "lz4", "zstd"};

std::vector<std::byte> copy_of(std::span<const std::byte> bytes) {
    return {bytes.begin(), bytes.end()};
}

}  // namespace

std::string_view to_string(Compression compression) {
    const auto index = static_cast<std::size_t>(compression);
    return index < kNames.size() ? kNames[index] : "unknown";
}

std::optional<Compression> compression_named(std::string_view name) {
    for (std::uint8_t index = 0; index < kNames.size(); ++index) {
        if (kNames[index] == name) return static_cast<Compression>(index);
    }
    return std::nullopt;
}

std::vector<std::byte> compress(Compression compression, std::span<const std::byte> bytes,
                                std::optional<std::int32_t> level) {
    switch (compression) {
        case Compression::kNone: break;
        case Compression::kGzip: return gzip_compress(bytes, level);
        case Compression::kSnappy: return snappy_compress(bytes);
        case Compression::kLz4: return lz4_compress(bytes, level);
        case Compression::kZstd: return zstd_compress(bytes, level);
    }
    return copy_of(bytes);
}

sim::Result<std::vector<std::byte>, CompressionError> decompress(Compression compression,
                                                                 std::span<const std::byte> bytes,
                                                                 std::size_t limit) {
    switch (compression) {
        case Compression::kNone: break;
        case Compression::kGzip: return gzip_decompress(bytes, limit);
        case Compression::kSnappy: return snappy_decompress(bytes, limit);
        case Compression::kLz4: return lz4_decompress(bytes, limit);
        case Compression::kZstd:
            if (bytes.empty()) break;  // An empty stream has no frame.
            return zstd_decompress(bytes, limit);
    }
    if (bytes.size() > limit) return sim::Failure(CompressionError::kTooLarge);
    return copy_of(bytes);
}

}  // namespace assize::model::wire
