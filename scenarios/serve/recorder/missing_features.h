#pragma once

#include <optional>
#include <string>

#include "model/config/release.h"
#include "model/wire/bytes.h"
#include "model/wire/frame.h"

namespace assize::scenarios::serve {

/// Returns the feature that a request needs, such as "client quotas", if this release of Kafka has
/// that feature and its model does not. The model responds to such a request with an error.
/// Requires: `frame` is a whole request with its size prefix, and `header` is its header.
std::optional<std::string> feature_missing_in_model(model::config::Release release,
                                                    const model::wire::RequestHeader& header,
                                                    const model::wire::Bytes& frame);

}  // namespace assize::scenarios::serve
