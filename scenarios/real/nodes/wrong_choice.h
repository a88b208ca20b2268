#pragma once

#include "scenarios/real/nodes/distribution.h"

namespace assize::scenarios::real {

/// Returns true if find_distribution() fails whatever is installed: there is no such folder, or the
/// release does not suit the cluster.
bool is_wrong_choice(const KafkaChoice& choice, const model::ClusterConfig& cluster);

}  // namespace assize::scenarios::real
