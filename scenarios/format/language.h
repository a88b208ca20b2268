#pragma once

#include <cstdint>

namespace assize::scenarios::format {

/// Type of a file. Scenarios can have random parts; plans list every detail.
enum class Language : std::uint8_t { kScenario, kPlan };

}  // namespace assize::scenarios::format
