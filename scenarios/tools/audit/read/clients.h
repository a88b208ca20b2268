#pragma once

#include <cstddef>
#include <string_view>
#include <vector>

#include "scenarios/tools/audit/read/reader.h"

namespace assize::scenarios::audit {

/// A setting of a client under Java's key, and the place that replaces it.
struct ClientSetting {
    Written written;
    Place place;
};

/// Adds a client with the settings, of which a later one overrides an earlier one, and adds its
/// section. The places of `section` are for keys that `settings` lacks.
Client& add_client(std::size_t source, const std::vector<ClientSetting>& settings, Section section,
                   Reading& reading);

}  // namespace assize::scenarios::audit
