#pragma once

#include <span>

#include "scenarios/tools/serve/http/route.h"

namespace assize::scenarios::http {

/// Returns the routes of docs/control.md. Their handlers run on the threads of connections.
std::span<const Route> all_routes();

}  // namespace assize::scenarios::http
