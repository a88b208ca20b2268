#include "model/broker/handlers/admin/config_resources.h"

#include <fmt/format.h>

#include <cstdint>
#include <utility>

#include "model/config/value.h"

namespace assize::model::broker {

std::optional<std::string> check_is_self(const BrokerServices& broker, std::string_view name) {
    const auto id = config::read_number(name);
    if (!id || !std::in_range<std::int32_t>(*id)) {
        return fmt::format("Node id must be an integer, but it is: {}", name);
    }
    if (*id == broker.broker.value()) return std::nullopt;
    return fmt::format("Unexpected broker id, expected {}, but received {}", broker.broker.value(),
                       name);
}

}  // namespace assize::model::broker
