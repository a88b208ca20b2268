#pragma once

#include <string>
#include <vector>

namespace assize::scenarios::serve {

// These functions recognize the client libraries that do not always send their name (KIP-511).

/// Returns the library whose default client id is `id`, or an empty string. The result includes the
/// version if the id does.
std::string library_by_id(const std::string& id);

/// Returns the library that the Python or JavaScript files among the words of `command` import.
/// Returns an empty string if they import no such library, or more than one.
std::string library_imported_by(const std::vector<std::string>& command);

}  // namespace assize::scenarios::serve
