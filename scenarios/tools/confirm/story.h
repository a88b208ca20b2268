#pragma once

#include <string>

#include "reports/document/document.h"
#include "scenarios/tools/confirm/confirmation.h"
#include "sim/result.h"

namespace assize::scenarios::confirm {

inline constexpr const char* kModelPicture = "model.svg";
inline constexpr const char* kKafkaPicture = "kafka.svg";
inline constexpr const char* kStoryFiles[] = {"confirm.json", "confirm.html", "README.md",
                                              kModelPicture, kKafkaPicture};

/// Returns the result of a trial for a reader: "Anomaly shown: record 5 was written twice."
std::string trial_in_words(const Trial& trial);

/// Returns the result of a confirmation, for a reader who knows Kafka but not Assize.
reports::Document confirm_document(const Confirmation& confirmation);

/// Writes the document as README.md and confirm.html, its two pictures, and last confirm.json.
/// Fails: with the file and the error of the system.
sim::Result<void, std::string> write_story(const Confirmation& confirmation);

}  // namespace assize::scenarios::confirm
