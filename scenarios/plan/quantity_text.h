#pragma once

#include <string>

#include "sim/time.h"

namespace assize::scenarios {

/// Formats a duration for readers: "2s", "350ms", "1.5s", "20us", "8 days".
std::string to_words(sim::Duration duration);

}  // namespace assize::scenarios
