#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "model/wire/record.h"
#include "scenarios/plan/app_plan.h"

namespace assize::scenarios::serve {

/// Returns any bytes as short, printable ASCII. Other bytes are escaped, and a long text is cut and
/// ends in a hash of 64 bits, so that different identities stay different.
std::string printable_identity(std::string_view bytes);

/// Returns the printable identity of a record; none if it lacks that part, or the part is null.
/// The last of several headers with the name counts. A JSON field is a string, a number or a
/// boolean, and is compared by its text: "41" equals 41, but not 41.0.
std::optional<std::string> identity_in(const model::wire::Record& record, const IdentityPlan& plan);

}  // namespace assize::scenarios::serve
