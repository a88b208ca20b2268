#pragma once

#include <string>
#include <utility>

#include "model/wire/error_code.h"
#include "sim/result.h"

namespace assize::model::metadata {

/// The error of a request to the controller: Kafka's code, and a message for the client.
struct Rejection {
    wire::ErrorCode code;
    std::string message = {};
};

template <class T>
using Decision = sim::Result<T, Rejection>;

inline auto reject(wire::ErrorCode code, std::string message = {}) {
    return sim::Failure(Rejection{code, std::move(message)});
}

}  // namespace assize::model::metadata
