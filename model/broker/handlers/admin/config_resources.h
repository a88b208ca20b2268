#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "model/broker/services.h"

namespace assize::model::broker {

/// Checks that a resource is this broker: a broker cannot describe or check the settings of
/// another.
/// Returns an error message, or none if `name` is this broker's id.
std::optional<std::string> check_is_self(const BrokerServices& broker, std::string_view name);

}  // namespace assize::model::broker
