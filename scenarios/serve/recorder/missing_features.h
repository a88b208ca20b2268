#pragma once

#include <optional>
#include <string>

#include "model/config/release.h"
#include "scenarios/kafka/traffic/frames.h"

namespace assize::scenarios::serve {

/// Returns the feature that a request needs, such as "client quotas", if this release of Kafka has
/// that feature and its model does not. The model responds to such a request with an error.
/// Requires: the header of `frame` is valid.
std::optional<std::string> feature_missing_in_model(model::config::Release release,
                                                    const real::RequestFrame& frame);

}  // namespace assize::scenarios::serve
