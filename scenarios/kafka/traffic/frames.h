#pragma once

// Decodes the frames of real clients and nodes. A frame starts with its size prefix, and may
// contain any bytes.

#include <cstdint>
#include <optional>
#include <utility>

#include "model/wire/error_code.h"
#include "model/wire/frame.h"

namespace assize::scenarios::real {

/// The message of a frame, which is decoded on demand. It shares the memory of the frame.
class FrameBody {
public:
    /// Returns std::nullopt if the message is invalid or belongs to another API.
    template <class Message>
    std::optional<Message> as() const {
        if (!body_ || api_ != Message::kApiKey) return std::nullopt;
        model::wire::Reader reader = *body_;
        auto message = model::wire::decode<Message>(reader, version_);
        return message ? std::optional(std::move(*message)) : std::nullopt;
    }
    /// Passes the message to `use`, if it is valid and its type is one of `Messages`.
    template <class... Messages>
    void visit(const auto& use) const {
        const auto use_if_valid = [&](const auto& message) {
            if (message) use(*message);
        };
        (use_if_valid(as<Messages>()), ...);
    }

protected:
    model::wire::ApiKey api_ = {};
    std::int16_t version_ = 0;
    std::optional<model::wire::Reader> body_;  // Set if the frame has a valid header.
};

class RequestFrame : public FrameBody {
public:
    explicit RequestFrame(const model::wire::Bytes& frame);

    /// Returns std::nullopt if the header is invalid.
    const std::optional<model::wire::RequestHeader>& header() const { return header_; }

private:
    std::optional<model::wire::RequestHeader> header_;
};

class ResponseFrame : public FrameBody {
public:
    /// Creates a lost response, which has no message.
    ResponseFrame() = default;
    /// The response counts as lost if its header does not belong to the request.
    ResponseFrame(const model::wire::RequestPeek& request, const model::wire::Bytes& frame);

    /// Returns the first error in the response, or kNone. Returns std::nullopt for an invalid
    /// response, for the security APIs, and for APIs that only describe or list things.
    std::optional<model::wire::ErrorCode> first_error() const;
    /// Returns true for a Fetch response with records.
    bool has_records() const;
};

}  // namespace assize::scenarios::real
