#pragma once

#include <optional>
#include <utility>

#include "model/wire/frame.h"

namespace assize::scenarios::serve {

/// Returns the body of a request, or of its response. None if it is invalid.
template <class Message>
std::optional<Message> body_of(const model::wire::RequestHeader& header,
                               model::wire::Reader& reader) {
    if (!model::wire::has_version<Message>(header.api_version)) return std::nullopt;
    auto message = model::wire::decode<Message>(reader, header.api_version);
    if (!message) return std::nullopt;
    return std::move(*message);
}

}  // namespace assize::scenarios::serve
