#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "model/wire/api_key.h"
#include "model/wire/message.h"
#include "model/wire/reader.h"
#include "model/wire/writer.h"
#include "sim/result.h"

namespace assize::model::wire {

// Frames: four bytes with the size of the rest, a header, and a message.

inline constexpr std::size_t kFramePrefixSize = 4;

struct RequestHeader {
    ApiKey api_key;
    std::int16_t api_version;
    std::int32_t correlation_id;
    std::optional<std::string> client_id;

    bool operator==(const RequestHeader&) const = default;
};

struct ResponseHeader {
    std::int32_t correlation_id;

    bool operator==(const ResponseHeader&) const = default;
};

std::size_t encoded_size(const RequestHeader& header);
void encode(const RequestHeader& header, Writer& writer);

/// Decodes a header, but not the message. Accepts every version, even a negative one, since
/// ApiVersions has a response for them: see is_known().
/// Fails: kUnknownApiKey.
sim::Result<RequestHeader, DecodeError> decode_request_header(Reader& reader);

std::size_t encoded_size(const ResponseHeader& header, ApiKey key, std::int16_t version);
void encode(const ResponseHeader& header, ApiKey key, std::int16_t version, Writer& writer);
sim::Result<ResponseHeader, DecodeError> decode_response_header(Reader& reader, ApiKey key,
                                                                std::int16_t version);

/// Header fields of a request, read without decoding it.
struct RequestPeek {
    ApiKey api_key;
    std::int16_t api_version;
    std::int32_t correlation_id;

    bool operator==(const RequestPeek&) const = default;
};

/// Reads these fields from a frame that begins with its size. Returns none if it is too short or
/// the API key is unknown.
std::optional<RequestPeek> peek_request(std::span<const std::byte> frame);

/// Returns the correlation id in the frame of a response.
std::optional<std::int32_t> peek_correlation_id(std::span<const std::byte> frame);

/// Writes the four bytes before a frame of `size`.
void encode_frame_prefix(std::size_t size, Writer& writer);

/// Returns a frame without a header, such as that of a bare SASL token.
std::vector<std::byte> encode_frame(std::string_view content);

/// Returns a complete frame. Requires: the header has the API key of M and one of its versions.
template <class M>
std::vector<std::byte> encode_request(const RequestHeader& header, const M& message) {
    INVARIANT(header.api_key == M::kApiKey, "a header names its message");
    const std::size_t size = encoded_size(header) + encoded_size(message, header.api_version);
    Writer writer(kFramePrefixSize + size);
    encode_frame_prefix(size, writer);
    encode(header, writer);
    encode(message, header.api_version, writer);
    return writer.take();
}

template <class M>
std::vector<std::byte> encode_response(std::int32_t correlation_id, std::int16_t version,
                                       const M& message) {
    const ResponseHeader header{correlation_id};
    const std::size_t size =
        encoded_size(header, M::kApiKey, version) + encoded_size(message, version);
    Writer writer(kFramePrefixSize + size);
    encode_frame_prefix(size, writer);
    encode(header, M::kApiKey, version, writer);
    encode(message, version, writer);
    return writer.take();
}

/// Decodes the frame of a response. Returns none if its header or its message is invalid.
/// Requires: the frame begins with its size.
template <class M>
std::optional<M> decode_response_frame(const Bytes& frame, std::int16_t version) {
    Reader reader(frame.slice(kFramePrefixSize));
    if (!decode_response_header(reader, M::kApiKey, version)) return std::nullopt;
    auto message = decode<M>(reader, version);
    return message ? std::optional(std::move(*message)) : std::nullopt;
}

}  // namespace assize::model::wire
