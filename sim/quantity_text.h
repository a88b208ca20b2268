#pragma once

#include <string>

#include "sim/random.h"
#include "sim/time.h"

namespace assize::sim {

/// Formats a duration for readers: "2s", "350ms", "1.5s", "20us", "8 days". Whole milliseconds are
/// exact. Other durations are truncated to three decimals of their largest unit: "20.159s".
std::string to_words(Duration duration);

/// Formats a probability as an exact percentage: "25%", "0.01%".
std::string to_words(Chance chance);

}  // namespace assize::sim
