#pragma once

#include <string>

#include "model/wire/error_code.h"

namespace assize::model::metadata {

/// The error of a request to the controller: Kafka's code, and a message for the client.
struct Refusal {
    wire::ErrorCode code;
    std::string message = {};
};

}  // namespace assize::model::metadata
