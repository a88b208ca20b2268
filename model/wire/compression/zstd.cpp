
#include <zstd.h>

#include <algorithm>
#include <memory>

#include "model/wire/compression/codecs.h"
#include "sim/invariant.h"

namespace assize::model::wire {

namespace {

std::shared_ptr<ZSTD_DCtx> make_unpacker() {
    constexpr int kWindowLogMax = 23;
    std::shared_ptr<ZSTD_DCtx> unpacker(ZSTD_createDCtx(), ZSTD_freeDCtx);
    INVARIANT(unpacker != nullptr, "zstd has memory for an unpacker");
    ZSTD_DCtx_setParameter(unpacker.get(), ZSTD_d_windowLogMax, kWindowLogMax);
    return unpacker;
}

}  // namespace

std::vector<std::byte> zstd_compress(std::span<const std::byte> bytes,
                                     std::optional<std::int32_t> level) {
    constexpr int kLevelMax = 1;
    constexpr std::size_t kPieceSize = 64 * 1024;  // Newer versions split a block of 128 KiB.
    static thread_local const std::shared_ptr<ZSTD_CCtx> packer(ZSTD_createCCtx(), ZSTD_freeCCtx);
    INVARIANT(packer != nullptr, "zstd has memory for a packer");
    std::vector<std::byte> packed(ZSTD_compressBound(bytes.size()));
    ZSTD_CCtx_setParameter(packer.get(), ZSTD_c_compressionLevel,
                           level && *level < 0 ? *level : kLevelMax);
    ZSTD_CCtx_setPledgedSrcSize(packer.get(), bytes.size());
    ZSTD_outBuffer out{packed.data(), packed.size(), 0};
    do {
        ZSTD_inBuffer piece{bytes.data(), std::min(bytes.size(), kPieceSize), 0};
        bytes = bytes.subspan(piece.size);
        const std::size_t left = ZSTD_compressStream2(packer.get(), &out, &piece,
                                                      bytes.empty() ? ZSTD_e_end : ZSTD_e_flush);
        INVARIANT(left == 0, "ZSTD_compressBound() leaves room for all");
    } while (!bytes.empty());
    packed.resize(out.pos);
    return packed;
}

Unpacked zstd_decompress(std::span<const std::byte> bytes, std::size_t limit) {
    static thread_local const auto unpacker = make_unpacker();
    ZSTD_DCtx_reset(unpacker.get(), ZSTD_reset_session_only);
    GrowingOutput output(bytes.size(), limit);
    ZSTD_inBuffer input{bytes.data(), bytes.size(), 0};
    for (std::size_t expected = 1; expected != 0;) {  // 0 at the end of the frame.
        const auto room = output.room();
        const std::size_t read_before = input.pos;
        ZSTD_outBuffer out{room.data(), room.size(), 0};
        expected = ZSTD_decompressStream(unpacker.get(), &out, &input);
        if (ZSTD_isError(expected)) return sim::Failure(CompressionError::kMalformed);
        output.advance(out.pos);
        if (output.too_large()) return sim::Failure(CompressionError::kTooLarge);
        const bool stuck = out.pos == 0 && input.pos == read_before;
        if (expected != 0 && stuck) return sim::Failure(CompressionError::kMalformed);
    }
    if (input.pos != input.size) return sim::Failure(CompressionError::kMalformed);
    return output.take();
}

}  // namespace assize::model::wire
