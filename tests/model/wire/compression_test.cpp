#include "model/wire/compression.h"

#include <lz4frame.h>
#include <snappy.h>

#include <algorithm>
#include <array>
#include <string>

#include "model/wire/crc32c.h"
#include "sim/simulation.h"
#include "tests/model/wire/record_generators.h"

namespace assize::model::wire {
namespace {

constexpr std::size_t kLimit = 10'000'000;

constexpr Compression kCodecs[] = {Compression::kGzip, Compression::kSnappy, Compression::kLz4,
                                   Compression::kZstd};

/// Returns bytes with the best possible compression ratio.
std::vector<std::byte> zeros(std::size_t size) {
    return std::vector<std::byte>(size);
}

RC_GTEST_PROP(Compression, unpacks_what_it_packed, ()) {
    const auto bytes = *rc::gen::oneOf(any_bytes(), repeated_bytes());
    for (const Compression codec : kEveryCompression) {
        const auto unpacked = decompress(codec, compress(codec, bytes), kLimit);
        RC_ASSERT(unpacked.has_value());
        RC_ASSERT(*unpacked == bytes);
    }
}

RC_GTEST_PROP(Compression, packs_the_same_into_the_same, ()) {
    const auto bytes = *repeated_bytes();
    for (const Compression codec : kCodecs) {
        const auto packed = compress(codec, bytes);
        compress(codec, *repeated_bytes());  // The result does not depend on earlier calls.
        RC_ASSERT(compress(codec, bytes) == packed);
    }
}

RC_GTEST_PROP(Compression, survives_bytes_that_are_nothing, ()) {
    const auto bytes = *any_bytes();
    for (const Compression codec : kCodecs) {
        const auto unpacked = decompress(codec, bytes, kLimit);
        RC_ASSERT(!unpacked || unpacked->size() <= kLimit);
    }
}

RC_GTEST_PROP(Compression, survives_damage, ()) {
    const auto bytes = *repeated_bytes();
    for (const Compression codec : kCodecs) {
        auto packed = compress(codec, bytes);
        const auto at = *rc::gen::inRange<std::size_t>(0, packed.size());
        packed[at] ^= static_cast<std::byte>(1U << *rc::gen::inRange(0U, 8U));
        const auto unpacked = decompress(codec, packed, kLimit);
        RC_ASSERT(!unpacked || unpacked->size() <= kLimit);
        // It still works afterwards.
        RC_ASSERT(decompress(codec, compress(codec, bytes), kLimit) == bytes);
    }
}

TEST(Compression, rejects_what_is_cut_off) {
    const auto bytes = zeros(1000);
    for (const Compression codec : kCodecs) {
        const auto packed = compress(codec, bytes);
        // Snappy's framing does not mark the last block; an empty text is not a zstd frame.
        const std::size_t first = codec == Compression::kSnappy ? 17 : 1;
        for (std::size_t size = first; size < packed.size(); ++size) {
            const auto unpacked = decompress(codec, std::span(packed).first(size), kLimit);
            ASSERT_FALSE(unpacked) << to_string(codec) << ' ' << size;
            EXPECT_EQ(unpacked.error(), CompressionError::kMalformed);
        }
    }
}

TEST(Compression, ignores_or_rejects_what_follows_the_end_as_java_does) {
    for (const Compression codec : kCodecs) {
        auto packed = compress(codec, zeros(1000));
        packed.push_back(std::byte{0});
        const auto unpacked = decompress(codec, packed, kLimit);
        const bool ignored = codec == Compression::kGzip || codec == Compression::kLz4;
        EXPECT_EQ(unpacked.has_value(), ignored) << to_string(codec);
        if (ignored) continue;
        EXPECT_EQ(unpacked.error(), CompressionError::kMalformed);
    }
}

TEST(Compression, packs_better_at_a_higher_level) {
    std::string text;
    for (int i = 0; i < 5000; ++i) text += std::to_string(i * i % 977) + ",";
    const auto size = [&](Compression codec, std::optional<std::int32_t> level) {
        const auto packed = compress(codec, bytes_of(text), level);
        EXPECT_TRUE(std::ranges::equal(*decompress(codec, packed, kLimit), bytes_of(text)));
        return packed.size();
    };
    EXPECT_LT(size(Compression::kGzip, 9), size(Compression::kGzip, 1));
    EXPECT_EQ(size(Compression::kGzip, 6), size(Compression::kGzip, std::nullopt));
    EXPECT_LT(size(Compression::kLz4, 12), size(Compression::kLz4, 9));
    EXPECT_EQ(size(Compression::kLz4, 9), size(Compression::kLz4, std::nullopt));
    EXPECT_LT(size(Compression::kZstd, 19), size(Compression::kZstd, -5));
    EXPECT_EQ(size(Compression::kZstd, 3), size(Compression::kZstd, std::nullopt));
}

// If this test fails with a new library, runs with that codec have another trace hash there.
TEST(Compression, packs_to_the_same_bytes_on_every_system) {
    std::string text;
    for (std::int64_t i = 0; i < 60'000; ++i) text += std::to_string(i * i % (977 + i / 50)) + ",";
    const auto checksum = [&](Compression codec) {
        std::uint32_t sum = 0;
        for (std::size_t size = text.size(); size > 0; size /= 3) {
            const auto bytes = bytes_of(std::string_view(text).substr(0, size));
            const auto packed = compress(codec, bytes);
            EXPECT_TRUE(std::ranges::equal(decompress(codec, packed, kLimit).value(), bytes));
            sum += crc32c(packed);
        }
        return sum;
    };
    EXPECT_EQ(checksum(Compression::kGzip), 2178484760U);
    EXPECT_EQ(checksum(Compression::kSnappy), 633130750U);
    EXPECT_EQ(checksum(Compression::kLz4), 3040053555U);
    EXPECT_EQ(checksum(Compression::kZstd), 110235229U);
}

TEST(Compression, rejects_a_bomb_at_its_limit_and_no_earlier) {
    constexpr std::size_t kSize = 3'000'000;
    for (const Compression codec : kEveryCompression) {
        const auto packed = compress(codec, zeros(kSize));
        EXPECT_EQ(decompress(codec, packed, kSize), zeros(kSize)) << to_string(codec);
        const auto bomb = decompress(codec, packed, kSize - 1);
        ASSERT_FALSE(bomb) << to_string(codec);
        EXPECT_EQ(bomb.error(), CompressionError::kTooLarge) << to_string(codec);
    }
}

TEST(Compression, has_kafkas_names) {
    for (const Compression codec : kEveryCompression) {
        EXPECT_EQ(compression_named(to_string(codec)), codec);
    }
    EXPECT_EQ(compression_named("producer"), std::nullopt);
}

TEST(Compression, fits_the_stack_of_a_fiber) {
    sim::Simulation world({.seed = 1});
    sim::Host& host = world.add_host({.name = "h1"});
    int done = 0;
    const auto work = [&done](sim::Fiber&) {
        std::vector<std::byte> bytes(300'000);
        for (std::size_t at = 0; at < bytes.size(); ++at) {
            bytes[at] = static_cast<std::byte>(at * at >> 7);
        }
        for (const Compression codec : kEveryCompression) {
            if (decompress(codec, compress(codec, bytes), kLimit) == bytes) ++done;
        }
    };
    host.start("packer", work);
    world.run_until_idle();
    EXPECT_EQ(done, 5);
}

TEST(Snappy, writes_the_framing_of_java) {
    const auto packed = compress(Compression::kSnappy, bytes_of("abc"));
    // Magic, two versions, then one block: its length, 3 bytes to come, a literal of 3.
    EXPECT_EQ(to_hex(packed),
              "82534e4150505900"
              "00000001"
              "00000001"
              "00000005"
              "0308616263");
}

TEST(Snappy, writes_blocks_of_32_kib) {
    const auto packed = compress(Compression::kSnappy, zeros(32 * 1024 + 1));
    const std::string last_block =
        "00000003"
        "01"
        "00"
        "00";
    EXPECT_TRUE(to_hex(packed).ends_with(last_block));
}

TEST(Snappy, reads_one_raw_block) {
    std::string text(5000, 'x');
    text += "end";
    std::string packed;
    snappy::Compress(text.data(), text.size(), &packed);
    const auto unpacked = decompress(Compression::kSnappy, bytes_of(packed), kLimit);
    ASSERT_TRUE(unpacked);
    EXPECT_TRUE(std::ranges::equal(*unpacked, bytes_of(text)));
}

TEST(Snappy, rejects_a_block_that_claims_more_than_it_can_hold) {
    // A claimed size of 2^31 bytes: rejected without decompression.
    const auto unpacked =
        decompress(Compression::kSnappy, from_hex("8080808008"), std::size_t{1} << 40);
    ASSERT_FALSE(unpacked);
    EXPECT_EQ(unpacked.error(), CompressionError::kMalformed);
}

TEST(Lz4, writes_the_frame_of_java) {
    const auto packed = to_hex(compress(Compression::kLz4, bytes_of("a")));
    // Magic; version 1 with independent blocks; of 64 KiB; checksum of these; one stored block;
    // end.
    EXPECT_EQ(packed,
              "04224d18"
              "60"
              "40"
              "82"
              "01000080"
              "61"
              "00000000");
}

TEST(Lz4, rejects_blocks_that_refer_to_each_other_as_java_does) {
    const auto text = std::string(200'000, 'x');
    LZ4F_preferences_t preferences = LZ4F_INIT_PREFERENCES;
    preferences.frameInfo.blockMode = LZ4F_blockLinked;
    std::vector<std::byte> packed(LZ4F_compressFrameBound(text.size(), &preferences));
    packed.resize(
        LZ4F_compressFrame(packed.data(), packed.size(), text.data(), text.size(), &preferences));
    EXPECT_FALSE(decompress(Compression::kLz4, packed, kLimit));
}

TEST(Zstd, rejects_a_frame_that_asks_for_a_large_window) {
    // Magic, a descriptor without content size, a window of 2^27, an empty last block.
    const auto unpacked = decompress(Compression::kZstd, from_hex("28b52ffd 00 88 010000"), kLimit);
    ASSERT_FALSE(unpacked);
    EXPECT_EQ(unpacked.error(), CompressionError::kMalformed);
    // The same with a window of 2^20 is a frame of nothing.
    EXPECT_TRUE(decompress(Compression::kZstd, from_hex("28b52ffd 00 50 010000"), kLimit));
}

}  // namespace
}  // namespace assize::model::wire
