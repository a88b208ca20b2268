#pragma once

#include <cstdint>

#include "model/facts.h"

namespace assize::checkers {

/// Returns the broker of a fact as a number. Facts about replicas have a BrokerId, facts about the
/// controller's decisions a number.
inline std::int32_t number_of(std::int32_t broker) {
    return broker;
}
inline std::int32_t number_of(model::BrokerId broker) {
    return broker.value();
}

}  // namespace assize::checkers
