#include "model/wire/reader.h"

#include <fmt/format.h>

#include <limits>
#include <string_view>

namespace assize::model::wire {
namespace {

std::string_view name(DecodeError::What what) {
    using enum DecodeError::What;
    switch (what) {
        case kTruncated: return "truncated";
        case kBadVarint: return "bad varint";
        case kBadLength: return "bad length";
        case kTooManyElements: return "too many elements";
        case kUnexpectedNull: return "unexpected null";
        case kBadTag: return "bad tag";
        case kTrailingBytes: return "trailing bytes";
        case kUnknownApiKey: return "unknown api key";
        case kUnsupportedVersion: return "unsupported version";
    }
    return "?";
}

using What = DecodeError::What;

/// Kafka rejects longer strings, even if the format allows them.
constexpr std::size_t kStringLengthMax = std::numeric_limits<std::int16_t>::max();

}  // namespace

std::string to_string(const DecodeError& error) {
    return fmt::format("{} at byte {}", name(error.what), error.offset);
}

void Reader::fail(What what) {
    if (failure_) return;
    failure_ = DecodeError{what, position()};
    at_ = end_;
}

template <class Number>
Number Reader::unsigned_varint() {
    constexpr unsigned kBits = std::numeric_limits<Number>::digits;
    Number value = 0;
    for (unsigned shift = 0; shift < kBits; shift += 7) {
        if (at_ == end_) {
            fail(What::kTruncated);
            return 0;
        }
        const auto byte = std::to_integer<Number>(*at_);
        // The last byte has room for fewer than seven bits.
        if (kBits - shift < 7 && byte >> (kBits - shift) != 0) break;
        ++at_;
        value |= (byte & 0x7f) << shift;
        if (byte < 0x80) return value;
    }
    fail(What::kBadVarint);
    return 0;
}

std::uint32_t Reader::long_uvarint() {
    return unsigned_varint<std::uint32_t>();
}

std::uint64_t Reader::uvarlong() {
    return unsigned_varint<std::uint64_t>();
}

std::string Reader::string(Format format) {
    return take_string(not_null(string_length(format)));
}

std::optional<std::string> Reader::nullable_string(Format format) {
    const std::size_t size = string_length(format);
    if (size == kNull) return std::nullopt;
    return take_string(size);
}

Bytes Reader::bytes(Format format) {
    return raw(not_null(length(format)));
}

std::optional<Bytes> Reader::nullable_bytes(Format format) {
    const std::size_t size = length(format);
    if (size == kNull) return std::nullopt;
    return raw(size);
}

std::size_t Reader::array_size(Format format, std::size_t min_element_size) {
    return possible(not_null(length(format)), min_element_size);
}

std::optional<std::size_t> Reader::nullable_array_size(Format format,
                                                       std::size_t min_element_size) {
    const std::size_t count = length(format);
    if (count == kNull) return std::nullopt;
    return possible(count, min_element_size);
}

bool Reader::presence() {
    const std::int8_t mark = int8();
    if (mark != -1 && mark != 1) fail(What::kBadLength);
    return mark == 1;
}

Bytes Reader::raw(std::size_t size) {
    if (!has(size)) return {};
    Bytes taken = bytes_.slice(position(), size);
    at_ += size;
    return taken;
}

void Reader::skip(std::size_t size) {
    if (has(size)) at_ += size;
}

std::size_t Reader::string_length(Format format) {
    std::size_t size = kNull;
    if (format == Format::kFlexible) {
        size = length(format);
    } else if (const std::int16_t plain = int16(); plain >= 0) {
        size = static_cast<std::size_t>(plain);
    } else if (plain < -1) {
        fail(What::kBadLength);
    }
    if (size != kNull && size > kStringLengthMax) {
        fail(What::kBadLength);
        return 0;
    }
    return size;
}

std::size_t Reader::length(Format format) {
    if (format == Format::kFlexible) {
        const std::uint32_t size_and_one = uvarint();
        return size_and_one == 0 ? kNull : size_and_one - 1;
    }
    const std::int32_t size = int32();
    if (size < -1) fail(What::kBadLength);
    return size < 0 ? kNull : static_cast<std::size_t>(size);
}

std::size_t Reader::not_null(std::size_t length) {
    if (length != kNull) return length;
    fail(What::kUnexpectedNull);
    return 0;
}

std::size_t Reader::possible(std::size_t count, std::size_t min_element_size) {
    // A count has 32 bits, so the product does not overflow.
    if (std::uint64_t{count} * min_element_size <= remaining()) return count;
    fail(What::kTooManyElements);
    return 0;
}

bool Reader::has(std::size_t size) {
    if (size > remaining()) fail(What::kTruncated);
    return ok();
}

std::string Reader::take_string(std::size_t size) {
    if (!has(size)) return {};
    std::string taken(reinterpret_cast<const char*>(at_), size);
    at_ += size;
    return taken;
}

bool TaggedFields::advance() {
    if (end_ && reader_.position() != *end_) reader_.fail(What::kBadTag);
    if (!reader_.ok() || left_ == 0) return false;
    --left_;
    tag_ = reader_.uvarint();
    const std::size_t size = reader_.uvarint();
    if (size > reader_.remaining()) reader_.fail(What::kTruncated);
    end_ = reader_.position() + size;
    return reader_.ok();
}

}  // namespace assize::model::wire
