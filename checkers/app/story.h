#pragma once

#include <string>

#include "checkers/app/comparison.h"
#include "checkers/verdict.h"

namespace assize::checkers::app {

/// Fill in the summary, expected, observed, witness and subjects of a case. Return its likely cause
/// with the remedy, as a sentence. They decide nothing.
std::string tell_loss(const Case& lost, const Delivery& delivery, const Traffic& traffic,
                      PropertyVerdict& verdict);
std::string tell_repeat(const Case& repeated, const Delivery& delivery, const Traffic& traffic,
                        PropertyVerdict& verdict);
std::string tell_aborted(const Case& aborted, const Delivery& delivery, const Traffic& traffic,
                         PropertyVerdict& verdict);

}  // namespace assize::checkers::app
