#include "scenarios/serve/steering/answer.h"

#include <nlohmann/json.hpp>

namespace assize::scenarios::serve {

SteeringAnswer SteeringAnswer::ok(const nlohmann::ordered_json& body) {
    // Clients choose some names, which need not be UTF-8.
    return {200, body.dump(-1, ' ', false, nlohmann::ordered_json::error_handler_t::replace)};
}

SteeringAnswer SteeringAnswer::refusal(int status, const FieldError& error) {
    nlohmann::ordered_json body{{"error", error.message}, {"field", nullptr}};
    if (error.field) body["field"] = *error.field;
    return {status, ok(body).body};
}

}  // namespace assize::scenarios::serve
