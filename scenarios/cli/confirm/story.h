#pragma once

#include <string>

#include "scenarios/cli/confirm/confirmation.h"
#include "sim/result.h"

namespace assize::scenarios::confirm {

inline constexpr const char* kModelPicture = "model.svg";
inline constexpr const char* kKafkaPicture = "kafka.svg";
inline constexpr const char* kStoryFiles[] = {"confirm.json", "confirm.html", "README.md",
                                              kModelPicture, kKafkaPicture};

/// Writes README.md and confirm.html with their two timelines, for a reader who knows Kafka but not
/// Assize, and last confirm.json. Fails: with the file and the error of the system.
sim::Result<void, std::string> write_story(const Confirmation& confirmation);

}  // namespace assize::scenarios::confirm
