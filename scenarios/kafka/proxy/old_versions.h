#pragma once

#include <cstddef>
#include <string>
#include <vector>

namespace assize::scenarios::real {

/// The simulated clients do not negotiate versions, and the oldest that they send are those of
/// Kafka 3.9. If `frame` is such a request and the release `version` lacks its version, rewrites it
/// in an older version whose response has the same layout. Leaves any other frame as it is.
void lower_request_version(const std::string& version, std::vector<std::byte>& frame);

}  // namespace assize::scenarios::real
