#pragma once

#include <vector>

#include "checkers/core/run_config.h"
#include "scenarios/kafka/traffic/contents.h"

namespace assize::scenarios::serve {

/// Returns the deletions and the changes of settings that a real client asks for in `frame`.
std::vector<checkers::AdminRequest> admin_requests_in(const real::RequestFrame& frame,
                                                      const real::TopicNames& topics);

}  // namespace assize::scenarios::serve
