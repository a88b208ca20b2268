
#include <snappy.h>

#include <algorithm>
#include <array>
#include <cstdint>
#include <optional>

#include "model/wire/big_endian.h"
#include "model/wire/compression/codecs.h"

namespace assize::model::wire {

namespace {

constexpr std::array kMagic = {std::byte{0x82}, std::byte{'S'}, std::byte{'N'}, std::byte{'A'},
                               std::byte{'P'},  std::byte{'P'}, std::byte{'Y'}, std::byte{0}};
constexpr std::int32_t kVersion = 1;
constexpr std::size_t kHeaderSize = kMagic.size() + 2 * sizeof(std::int32_t);
constexpr std::size_t kLengthSize = sizeof(std::int32_t);
constexpr std::size_t kBlockSize = 32 * 1024;

const char* chars(std::span<const std::byte> bytes) {
    return reinterpret_cast<const char*>(bytes.data());
}

bool has_magic(std::span<const std::byte> bytes) {
    return bytes.size() >= kMagic.size() && std::ranges::equal(bytes.first(kMagic.size()), kMagic);
}

/// Appends one decompressed raw block. Returns an error if the block is invalid.
std::optional<CompressionError> unpack_block(std::span<const std::byte> block, std::size_t limit,
                                             std::vector<std::byte>& unpacked) {
    // A block begins with its decompressed size. Snappy produces at most 64 bytes from 3, so a size
    // of more than 32 bytes for each input byte is invalid and must not allocate memory.
    constexpr std::size_t kExpansionMax = 32;
    std::size_t size = 0;
    if (!snappy::GetUncompressedLength(chars(block), block.size(), &size)) {
        return CompressionError::kMalformed;
    }
    if (size > limit - unpacked.size()) return CompressionError::kTooLarge;
    if (size > kExpansionMax * block.size()) return CompressionError::kMalformed;
    const std::size_t begin = unpacked.size();
    unpacked.resize(begin + size);
    auto* to = reinterpret_cast<char*>(unpacked.data() + begin);
    if (!snappy::RawUncompress(chars(block), block.size(), to)) {
        return CompressionError::kMalformed;
    }
    return std::nullopt;
}

Unpacked unpack_framed(std::span<const std::byte> bytes, std::size_t limit) {
    if (bytes.size() < kHeaderSize) return sim::Failure(CompressionError::kMalformed);
    const auto version = load_big_endian<std::int32_t>(bytes.data() + kMagic.size());
    if (version < kVersion) return sim::Failure(CompressionError::kMalformed);
    bytes = bytes.subspan(kHeaderSize);

    std::vector<std::byte> unpacked;
    while (!bytes.empty()) {
        if (bytes.size() < kLengthSize) return sim::Failure(CompressionError::kMalformed);
        const auto length = load_big_endian<std::int32_t>(bytes.data());
        bytes = bytes.subspan(kLengthSize);
        if (length < 0 || static_cast<std::size_t>(length) > bytes.size()) {
            return sim::Failure(CompressionError::kMalformed);
        }
        const auto block = bytes.first(static_cast<std::size_t>(length));
        if (const auto error = unpack_block(block, limit, unpacked)) return sim::Failure(*error);
        bytes = bytes.subspan(block.size());
    }
    return unpacked;
}

/// Appends one raw block. Like the library, it copies from the last place that started with the
/// same four bytes. Source: format_description.txt of Snappy.
/// Requires: the block has at most kBlockSize bytes.
void pack_block(std::span<const std::byte> block, std::vector<std::byte>& packed) {
    constexpr std::size_t kCopyMin = 4;
    constexpr std::size_t kCopyMax = 64;
    constexpr std::size_t kShortLiteralMax = 60;
    constexpr std::size_t kLongLiteralTag = 61 << 2;
    constexpr int kHashBits = 12;
    const auto put = [&](auto... bytes) { (packed.push_back(static_cast<std::byte>(bytes)), ...); };
    const auto put_literal = [&](std::span<const std::byte> literal) {
        if (literal.size() > kShortLiteralMax) {
            put(kLongLiteralTag, literal.size() - 1, (literal.size() - 1) >> 8);
        } else if (!literal.empty()) {
            put((literal.size() - 1) << 2);
        }
        packed.insert(packed.end(), literal.begin(), literal.end());
    };
    for (std::size_t size = block.size(); size > 0; size >>= 7) put(size > 127 ? size | 128 : size);

    std::array<std::uint16_t, 1 << kHashBits> last_place{};
    std::size_t written = 0;
    for (std::size_t at = 1; at + kCopyMin <= block.size(); at = std::max(at + 1, written)) {
        const auto hash =
            load_big_endian<std::uint32_t>(&block[at]) * 0x1e35a7bd >> (32 - kHashBits);
        const std::size_t distance = at - last_place[hash];
        last_place[hash] = static_cast<std::uint16_t>(at);
        const std::size_t longest = std::min(kCopyMax, block.size() - at);
        std::size_t length = 0;
        while (length < longest && block[at + length] == block[at + length - distance]) ++length;
        if (length < kCopyMin) continue;
        put_literal(block.subspan(written, at - written));
        if (length < 12 && distance < 2048) {
            put(distance >> 8 << 5 | (length - kCopyMin) << 2 | 1, distance);
        } else {
            put((length - 1) << 2 | 2, distance, distance >> 8);
        }
        written = at + length;
    }
    put_literal(block.subspan(written));
}

}  // namespace

std::vector<std::byte> snappy_compress(std::span<const std::byte> bytes) {
    std::vector<std::byte> packed(kHeaderSize);
    std::ranges::copy(kMagic, packed.begin());
    store_big_endian(packed.data() + kMagic.size(), kVersion);
    store_big_endian(packed.data() + kMagic.size() + sizeof(kVersion), kVersion);

    while (!bytes.empty()) {
        const auto block = bytes.first(std::min(bytes.size(), kBlockSize));
        const std::size_t at = packed.size();
        packed.resize(at + kLengthSize);
        pack_block(block, packed);
        store_big_endian(&packed[at], static_cast<std::int32_t>(packed.size() - at - kLengthSize));
        bytes = bytes.subspan(block.size());
    }
    return packed;
}

Unpacked snappy_decompress(std::span<const std::byte> bytes, std::size_t limit) {
    if (has_magic(bytes)) return unpack_framed(bytes, limit);
    std::vector<std::byte> unpacked;
    if (const auto error = unpack_block(bytes, limit, unpacked)) return sim::Failure(*error);
    return unpacked;
}

}  // namespace assize::model::wire
