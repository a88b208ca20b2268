#pragma once

#include <cstdint>
#include <string>

#include "scenarios/audit/read/reader.h"

namespace assize::scenarios::audit {

/// Returns the number of replicas of the partition that has the fewest.
/// Requires: the assignment is known.
std::int16_t fewest_replicas(const Topic& topic);

/// Adds the brokers that have replicas of topics and are not among the nodes, and notes that. They
/// get the settings of the first broker that is known, and no rack.
void add_brokers_of_replicas(const std::string& path, Reading& reading);

}  // namespace assize::scenarios::audit
