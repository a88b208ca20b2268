#pragma once

#include <string>

#include "checkers/app/comparison.h"
#include "checkers/verdict.h"

namespace assize::checkers::app {

/// These functions describe a case in `verdict`: they fill in the summary, the expected and
/// observed values, the witness, the subjects and the responsible party. They return a sentence
/// with the likely cause and its fix. They do not change whether the guarantee held.
std::string tell_loss(const Case& lost, const DeliveryRule& delivery, const Traffic& traffic,
                      PropertyVerdict& verdict);
std::string tell_repeat(const Case& repeated, const DeliveryRule& delivery, const Traffic& traffic,
                        PropertyVerdict& verdict);
std::string tell_aborted(const Case& aborted, const DeliveryRule& delivery, const Traffic& traffic,
                         PropertyVerdict& verdict);

}  // namespace assize::checkers::app
