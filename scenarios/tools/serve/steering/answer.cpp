#include "scenarios/tools/serve/steering/answer.h"

#include <nlohmann/json.hpp>

#include "reports/json/json_text.h"

namespace assize::scenarios::serve {

SteeringAnswer SteeringAnswer::ok(const nlohmann::ordered_json& body) {
    return {200, reports::json_text(body)};
}

SteeringAnswer SteeringAnswer::refusal(int status, const FieldError& error) {
    nlohmann::ordered_json body{{"error", error.message}, {"field", nullptr}};
    if (error.field) body["field"] = *error.field;
    return {status, reports::json_text(body)};
}

}  // namespace assize::scenarios::serve
