#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>

namespace assize::model::group {

/// The client that sent a request, and the version of the request.
struct RequestOrigin {
    std::string client_id;
    std::string client_host;
    std::int16_t version;
    /// Returns true if the client may describe the topic. Empty if it may describe all. Valid only
    /// during the request.
    std::function<bool(std::string_view topic)> may_describe = {};
};

}  // namespace assize::model::group
