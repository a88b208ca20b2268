#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string>

#include "scenarios/format/fault_json.h"

namespace assize::scenarios::serve {

/// The answer to a request of docs/control.md.
struct SteeringAnswer {
    int status;        // Of HTTP.
    std::string body;  // JSON; {"error", "field"} unless the status is 200.

    static SteeringAnswer ok(const nlohmann::ordered_json& body);
    static SteeringAnswer refusal(int status, const FieldError& error);
};

}  // namespace assize::scenarios::serve
