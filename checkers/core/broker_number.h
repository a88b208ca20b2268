#pragma once

#include <cstdint>

#include "model/facts.h"

namespace assize::checkers {

/// Returns the broker id in an event as a number. There are two overloads because events about
/// replicas use a BrokerId, and events about the controller's decisions use a plain number.
inline std::int32_t number_of(std::int32_t broker) {
    return broker;
}
inline std::int32_t number_of(model::BrokerId broker) {
    return broker.value();
}

}  // namespace assize::checkers
