#pragma once

#include <cstddef>
#include <vector>

#include "scenarios/audit/read/reader.h"

namespace assize::scenarios::audit {

/// A client setting under the Java client's key name, and the place in the file to edit it.
struct ClientSetting {
    Written written;
    Place place;
};

/// Adds a client and its section. A later setting overrides an earlier setting with the same key.
/// For a key that is missing from `settings`, `section` says where an edit can add the key.
Client& add_client(std::size_t source, const std::vector<ClientSetting>& settings, Section section,
                   Reading& reading);

}  // namespace assize::scenarios::audit
