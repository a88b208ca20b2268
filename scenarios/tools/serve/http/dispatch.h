#pragma once

#include <optional>

#include "scenarios/tools/serve/http/access.h"
#include "scenarios/tools/serve/http/api.h"
#include "scenarios/tools/serve/http/message.h"

namespace assize::scenarios::http {

/// Returns the reply to a request that is not admitted or has no route. Does not use its body.
std::optional<Reply> refusal_of(const Request& request, const Access& access);

/// Returns the reply of the route, or one with status 400. Requires: refusal_of() returned none.
Reply answer(const Request& request, const Api& api);

}  // namespace assize::scenarios::http
