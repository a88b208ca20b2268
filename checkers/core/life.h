#pragma once

#include <cstdint>

#include "sim/trace.h"

namespace assize::checkers {

/// A process between one start and its end. It is the key for state that a restart clears.
using Life = std::uint64_t;
/// Requires: The event has an emitter.
inline Life life_of(const sim::Event& event) {
    return Life{event.emitter->process.value()} << 32 | event.emitter->incarnation.value();
}

}  // namespace assize::checkers
