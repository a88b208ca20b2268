#pragma once

#include <vector>

#include "model/events/guard_values.h"
#include "model/wire/frame.h"
#include "model/wire/reader.h"

namespace assize::model::rpc {

/// Returns the epochs for which the receiver must reject a request if they are stale. They are
/// decoded separately from the handler, so that the checkers do not depend on the code that they
/// check. Returns none for an invalid request, and omits negative epochs, which mean "unknown".
///
/// Produce and Fetch are too frequent to be decoded twice. The checkers judge these two, and the
/// other requests that are missing here, by their effects (docs/internals/guards.tsv).
std::vector<CarriedEpoch> carried_epochs(const wire::RequestHeader& header,
                                         const wire::Reader& body);

}  // namespace assize::model::rpc
