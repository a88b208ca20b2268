#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>

#include "model/types.h"
#include "model/wire/big_endian.h"
#include "model/wire/bytes.h"
#include "model/wire/float64.h"
#include "model/wire/format.h"

namespace assize::model::wire {

/// Reason why bytes are not a valid message, and the position of the error.
struct DecodeError {
    enum class What : std::uint8_t {
        kTruncated,           // A field extends beyond the last byte.
        kBadVarint,           // A varint is too long for its type.
        kBadLength,           // A negative length, or a string above Kafka's limit.
        kTooManyElements,     // An array is larger than the remaining bytes.
        kUnexpectedNull,      // Null in a version that does not allow it.
        kBadTag,              // A tagged field does not have its stated length.
        kTrailingBytes,       // Bytes after the end of the message.
        kUnknownApiKey,       // Not an API of Kafka.
        kUnsupportedVersion,  // The schema does not have this version.
    };

    What what;
    std::size_t offset = 0;  // From the first byte of the Reader.

    bool operator==(const DecodeError&) const = default;
};

/// Formats an error as "truncated at byte 17".
std::string to_string(const DecodeError& error);

/// Reads Kafka's primitive types from untrusted bytes.
/// After the first error, every read returns zero or nothing and no bytes remain, so a caller can
/// read a whole struct and check ok() once.
/// Values of type Bytes share the buffer.
class Reader {
public:
    explicit Reader(Bytes bytes)
        : bytes_(std::move(bytes)), at_(bytes_.data()), end_(bytes_.data() + bytes_.size()) {}

    bool ok() const { return !failure_; }
    /// Returns the first error. Requires: !ok().
    DecodeError error() const { return *failure_; }
    /// Records an error at this position, unless there is an earlier one.
    void fail(DecodeError::What what);

    /// Returns the number of bytes read, or the position of the error.
    std::size_t position() const {
        return failure_ ? failure_->offset : static_cast<std::size_t>(at_ - bytes_.data());
    }
    std::size_t remaining() const { return static_cast<std::size_t>(end_ - at_); }
    bool at_end() const { return at_ == end_; }

    std::int8_t int8() { return fixed<std::int8_t>(); }
    std::int16_t int16() { return fixed<std::int16_t>(); }
    std::int32_t int32() { return fixed<std::int32_t>(); }
    std::int64_t int64() { return fixed<std::int64_t>(); }
    std::uint16_t uint16() { return fixed<std::uint16_t>(); }
    std::uint32_t uint32() { return fixed<std::uint32_t>(); }
    /// Returns true for any value except zero.
    bool boolean() { return int8() != 0; }
    Float64 float64() { return float64_of_bits(fixed<std::uint64_t>()); }
    Uuid uuid() {
        const auto most_significant = fixed<std::uint64_t>();
        return Uuid(most_significant, fixed<std::uint64_t>());
    }

    /// Seven bits per byte, least significant first.
    std::uint32_t uvarint() {
        const bool is_one_byte = at_ != end_ && *at_ < std::byte{0x80};
        return is_one_byte ? std::to_integer<std::uint32_t>(*at_++) : long_uvarint();
    }
    std::uint64_t uvarlong();
    /// Zigzag encoding: small positive and negative numbers are short.
    std::int32_t varint() {
        const std::uint32_t zigzag = uvarint();
        return static_cast<std::int32_t>((zigzag >> 1) ^ (~(zigzag & 1) + 1));
    }
    std::int64_t varlong() {
        const std::uint64_t zigzag = uvarlong();
        return static_cast<std::int64_t>((zigzag >> 1) ^ (~(zigzag & 1) + 1));
    }

    std::string string(Format format);
    std::optional<std::string> nullable_string(Format format);
    Bytes bytes(Format format);
    std::optional<Bytes> nullable_bytes(Format format);

    /// Reads the size of an array. Fails if the remaining bytes cannot hold so many elements of
    /// `min_element_size` (> 0) bytes, so that a caller can reserve memory for them.
    std::size_t array_size(Format format, std::size_t min_element_size);
    std::optional<std::size_t> nullable_array_size(Format format, std::size_t min_element_size);
    /// Returns true if a nullable struct is present.
    bool presence();

    /// Reads the next `size` bytes.
    Bytes raw(std::size_t size);
    void skip(std::size_t size);
    /// Returns the remaining bytes without reading them.
    Bytes rest() const { return failure_ ? Bytes() : bytes_.slice(position()); }

private:
    template <class T>
    T fixed() {
        if (remaining() < sizeof(T)) {
            fail(DecodeError::What::kTruncated);
            return T{};
        }
        const T value = load_big_endian<T>(at_);
        at_ += sizeof(T);
        return value;
    }

    template <class Number>
    Number unsigned_varint();
    std::uint32_t long_uvarint();

    /// The length of null. To return std::optional here costs 2 % of a whole simulation.
    static constexpr std::size_t kNull = ~std::size_t{0};
    /// Reads a length, or kNull. Fails below -1.
    std::size_t string_length(Format format);
    std::size_t length(Format format);
    /// Returns the length. Fails for kNull, and returns 0.
    std::size_t not_null(std::size_t length);
    /// Returns the count if so many elements can remain. Otherwise fails, and returns 0.
    std::size_t possible(std::size_t count, std::size_t min_element_size);
    /// Returns true if `size` bytes remain; otherwise fails.
    bool has(std::size_t size);
    std::string take_string(std::size_t size);

    Bytes bytes_;
    const std::byte* at_;
    const std::byte* end_;
    std::optional<DecodeError> failure_;
};

/// Iterates over the tagged fields after a struct:
///
///     for (TaggedFields fields(reader); fields.next();) {
///         if (fields.tag() == 0) value = reader.int32(); else fields.skip();
///     }
///
/// Fails if a field was not read or skipped completely.
class TaggedFields {
public:
    explicit TaggedFields(Reader& reader) : reader_(reader), left_(reader.uvarint()) {}

    /// Returns true if there is another field, which must then be read or skipped.
    bool next() { return (left_ > 0 || end_) && advance(); }
    std::uint32_t tag() const { return tag_; }
    void skip() { reader_.skip(*end_ - reader_.position()); }

private:
    bool advance();

    Reader& reader_;
    std::uint32_t left_;
    std::uint32_t tag_ = 0;
    std::optional<std::size_t> end_;  // End of the current field.
};

}  // namespace assize::model::wire
